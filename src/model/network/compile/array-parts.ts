/**
 * An array is made of parts that the other passes know: each controller is a server, and the chassis is a risk that they share.
 * Mistakes in those parts are still reported where the array is written.
 */
import type {DocumentPath} from '../../../core/places.ts';
import {chassisName, controllersNamed, machinePath} from '../../design/arrays.ts';
import type {ArraySpec, DesignSpec, ServerSpec} from '../../design/design.types.ts';
import {type Compilation, entryAt, reportKey, reportMistake} from './compilation.ts';

type SharedRisks = NonNullable<DesignSpec['sharedRisks']>;

export function withArrayParts(written: Compilation): Compilation {
	const {spec} = written;
	if (spec.arrays === undefined) {
		return written;
	}
	const isFree = nameChecker(written);
	const controllers = Object.entries(spec.arrays).flatMap(([name, array]) => {
		isFree(name, ['arrays', name]);
		if (Object.keys(array.controllers).length === 0) {
			reportMistake(written, ['arrays', name, 'controllers'], {
				code: 'array-without-controller',
				message: `The array \`${name}\` has no controller.`,
				remedy: `Add one with its ports, such as \`${name}1: {interfaces: {p1: {address: 10.20.1.101/24}}}\`.`,
			});
		}
		return Object.entries(array.controllers)
			.filter(([id]) => isFree(id, ['arrays', name, 'controllers', id]))
			.map(([id, controller]) => [id, asServer(array, controller)] as const);
	});
	const servers = {...spec.servers, ...Object.fromEntries(controllers)};
	return {
		...written,
		spec: {...spec, servers, sharedRisks: sharedRisksOf(written)},
		placeOf: (path, part) => written.placeOf(writtenPath(spec, path), part),
		refused: written.refused.flatMap(path =>
			path[0] === 'arrays' && path[2] === 'controllers' && path.length > 3
				? [path, ['servers', ...path.slice(3)]]
				: [path],
		),
	};
}

/** The only controller of an array is the whole of it, and fails as often as the chassis. */
function asServer(array: ArraySpec, controller: ArraySpec['controllers'][string]): ServerSpec {
	const {site, power, capacity, controllers, reliability} = array;
	return {
		role: 'bystander',
		...(site !== undefined && {site}),
		...(power !== undefined && {power}),
		...(capacity !== undefined && {resources: {disk: capacity}}),
		...(reliability !== undefined && Object.keys(controllers).length === 1 && {reliability}),
		...controller,
	};
}

function nameChecker(compilation: Compilation): (name: string, path: DocumentPath) => boolean {
	const {servers, switches, providers} = compilation.spec;
	const taken = new Set([servers, switches, providers].flatMap(part => Object.keys(part ?? {})));
	return (name, path) => {
		if (taken.has(name)) {
			reportKey(compilation, path, {
				code: 'duplicate-name',
				message: `\`${name}\` is already the name of another server, switch, provider, array or controller.`,
				remedy: 'Give each of them a name of its own.',
			});
			return false;
		}
		taken.add(name);
		return true;
	};
}

function sharedRisksOf(compilation: Compilation): SharedRisks {
	const {spec} = compilation;
	const risks = Object.entries(spec.sharedRisks ?? {}).map(([name, risk]) => {
		const named = (risk.devices ?? []).map(device => controllersNamed(spec, device));
		// Each name keeps its index, by which a mistake in it is found.
		const devices = [
			...named.flatMap(ids => ids.slice(0, 1)),
			...named.flatMap(ids => ids.slice(1)),
		];
		return [name, {...risk, devices}] as const;
	});
	const chassis = Object.entries(spec.arrays ?? {}).flatMap(
		([name, {controllers, reliability}]) => {
			const devices = Object.keys(controllers);
			if (entryAt(spec.sharedRisks, chassisName(name)) !== undefined) {
				reportKey(compilation, ['sharedRisks', chassisName(name)], {
					code: 'duplicate-name',
					message: `\`${chassisName(name)}\` is already the name of the chassis of the array \`${name}\`.`,
					remedy: 'Remove this risk, or give it another name.',
				});
			}
			const risk = {
				kind: 'chassis' as const,
				title: `the whole storage array “${name}”`,
				devices,
				...(reliability && {reliability}),
			};
			return devices.length > 1 ? [[chassisName(name), risk] as const] : [];
		},
	);
	return Object.fromEntries<SharedRisks[string]>([...risks, ...chassis]);
}

function writtenPath(spec: DesignSpec, path: DocumentPath): DocumentPath {
	const [part, key, ...rest] = path;
	const name = String(key);
	if (part === 'servers' && key !== undefined && entryAt(spec.servers, name) === undefined) {
		const controller = machinePath(spec, name);
		const isOfArray = rest[0] === 'site' || rest[0] === 'power';
		return [...(isOfArray ? controller.slice(0, 2) : controller), ...rest];
	}
	const array = Object.keys(spec.arrays ?? {}).find(arrayName => chassisName(arrayName) === name);
	return part === 'sharedRisks' && array !== undefined ? ['arrays', array, ...rest] : path;
}
