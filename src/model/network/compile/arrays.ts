/** The arrays that a design declares. Their controllers are servers by now (array-parts.ts). */
import type {DocumentPath} from '../../../core/places.ts';
import {parseDurationMs, parseSizeBytes} from '../../../core/units.ts';
import {arrayWithController, controllersNamed, findArray} from '../../design/arrays.ts';
import type {ArraySpec} from '../../design/design.types.ts';
import {ASSUMPTIONS} from '../assumptions.ts';
import {isInSubnet, subnetOf} from '../subnet.ts';
import type {Mirror, StackEnd, StorageArray} from '../workload.types.ts';
import {type Compilation, isKnown, reportKey, reportMistake} from './compilation.ts';
import type {DraftDevices, DraftServer} from './draft.types.ts';
import {addressedEnds, resolveEnds, findEnd, resolveServers} from './ends.ts';

type MirrorSpec = NonNullable<ArraySpec['mirror']>;

export function compileArrays(
	compilation: Compilation,
	devices: DraftDevices,
): readonly StorageArray[] {
	const arrays = Object.entries(compilation.spec.arrays ?? {});
	const mirrors = new Map<string, Mirror>();
	for (const [name, {mirror: spec}] of arrays) {
		if (spec !== undefined && isPair(compilation, mirrors, {name, spec})) {
			const mirror = mirrorOf(compilation, devices, {name, spec});
			mirrors.set(name, mirror);
			mirrors.set(spec.with, {...mirror, partner: name, isPreferred: false});
		}
	}
	return arrays.map(([name, spec]) => {
		const controllers = controllersOf(compilation, devices, name);
		return {
			name,
			title: spec.title ?? name,
			site: controllers[0]?.site ?? null,
			controllers: controllers.map(({id}) => id),
			capacityBytes: parseSizeBytes(spec.capacity ?? '') ?? null,
			takeoverMs: controllers.length > 1 ? takeoverMs(spec) : 0,
			isDeclared: true,
			mirror: mirrors.get(name) ?? null,
		};
	});
}

const takeoverMs = ({takeover = ''}: Pick<ArraySpec, 'takeover'>): number =>
	parseDurationMs(takeover) ?? ASSUMPTIONS.takeover.typical;

function controllersOf({spec}: Compilation, devices: DraftDevices, array: string): DraftServer[] {
	return controllersNamed(spec, array)
		.map(name => devices.get(name))
		.filter(device => device?.kind === 'server');
}

type Written = {readonly name: string; readonly spec: MirrorSpec};

function isPair(
	compilation: Compilation,
	mirrors: ReadonlyMap<string, Mirror>,
	{name, spec}: Written,
): boolean {
	const path = ['arrays', name, 'mirror', 'with'];
	const candidates = Object.keys(compilation.spec.arrays ?? {}).filter(other => other !== name);
	if (!isKnown(compilation, {name: spec.with, path, what: 'another array', candidates})) {
		return false;
	}
	const taken = [name, spec.with].find(array => mirrors.has(array));
	if (taken !== undefined) {
		reportMistake(compilation, path, {
			code: 'mirrored-twice',
			message: `\`${taken}\` is already mirrored with \`${mirrors.get(taken)?.partner ?? ''}\`.`,
			remedy: 'Write `mirror` once for each pair, on the preferred array.',
		});
	}
	return taken === undefined;
}

function mirrorOf(compilation: Compilation, devices: DraftDevices, {name, spec}: Written): Mirror {
	const path = ['arrays', name, 'mirror'];
	const sides = [name, spec.with].map(array => controllersOf(compilation, devices, array));
	const syncNetworks = [spec.over].flat().map((over, index) => {
		const overPath = [...path, 'over', ...(Array.isArray(spec.over) ? [index] : [])];
		return sides.flatMap(controllers => {
			const ends = controllers.flatMap(controller => findEnd(controller, over) ?? []);
			// One controller of each array has to be on the link; `resolveEnds` reports that none is.

			return ends.length > 0
				? ends
				: resolveEnds(compilation, controllers.slice(0, 1), {over, path: overPath});
		});
	});
	const witnessNetwork = witnessEnds(compilation, devices, {spec, path, controllers: sides.flat()});
	return {
		partner: spec.with,
		isPreferred: true,
		takeoverMs: takeoverMs(spec),
		syncNetworks,
		witness: witnessNetwork[0]?.device ?? null,
		witnessNetwork,
	};
}

type Witnessed = {
	readonly spec: MirrorSpec;
	readonly path: DocumentPath;
	readonly controllers: readonly DraftServer[];
};

/** Returns the addresses over which a mirror's witness and its controllers talk, the witness's first. The list is empty without a valid witness. */
function witnessEnds(
	compilation: Compilation,
	devices: DraftDevices,
	{spec: {witness: name, witnessOver: over}, path, controllers}: Witnessed,
): readonly StackEnd[] {
	const overPath = [...path, 'witnessOver'];
	if (name === undefined) {
		if (over !== undefined) {
			reportKey(compilation, overPath, {
				code: 'key-out-of-place',
				message: 'The mirror has no `witness` to speak to.',
				remedy: 'Name a server under `witness`, or remove the key.',
			});
		}
		return [];
	}
	const named = {names: name, path: [...path, 'witness']};
	const {spec} = compilation;
	if (findArray(spec, name) !== undefined || arrayWithController(spec, name) !== undefined) {
		reportMistake(compilation, named.path, {
			code: 'witness-is-an-array',
			message: `\`${name}\` is an array or a controller, and cannot be a witness.`,
			remedy: 'Name a server, best one at a third site.',
		});
		return [];
	}
	const [witness] = resolveServers(compilation, devices, named);
	if (witness === undefined) {
		return [];
	}
	if (over !== undefined) {
		return resolveEnds(compilation, [witness, ...controllers], {over, path: overPath});
	}
	const ends = firstSharedSubnet([witness, ...controllers]);
	if (ends === undefined) {
		reportMistake(compilation, named.path, {
			code: 'witness-without-path',
			message: `\`${name}\` shares no subnet with all controllers of both arrays.`,
			remedy: 'Name the interfaces that they communicate over under `witnessOver`.',
		});
	}
	return ends ?? [];
}

function firstSharedSubnet(machines: readonly DraftServer[]): readonly StackEnd[] | undefined {
	const subnets = machines[0]?.ports.flatMap(({addresses}) => addresses.map(subnetOf)) ?? [];
	return subnets
		.map(subnet =>
			machines.flatMap(
				machine => addressedEnds(machine).find(({address}) => isInSubnet(address, subnet)) ?? [],
			),
		)
		.find(ends => ends.length === machines.length);
}
