/** The paths to a disk or share: each network that its hosts use, to each port that a controller has there. */
import {uniq} from 'es-toolkit/array';
import type {DocumentPath} from '../../../core/places.ts';
import {listed} from '../../../core/text.ts';
import {arrayWithController, findArray, servingMachines} from '../../design/arrays.ts';
import {isInSubnet, parseAddress, subnetOf} from '../subnet.ts';
import type {DiskPath, StackEnd} from '../workload.types.ts';
import {
	isKnown,
	isAlreadyReported,
	entryAt,
	reportMistake,
	type Compilation,
} from './compilation.ts';
import type {DraftDevices, DraftServer} from './draft.types.ts';
import {
	addressedEnds,
	hbaEnd,
	listedNames,
	type OverSpec,
	portOver,
	resolveEnds,
	resolveServers,
	type WrittenOver,
} from './ends.ts';
import {zoned} from './zoning.ts';
import {portOn} from '../interface-choice.ts';
import {draftPortAt} from './drafts.ts';

type WrittenPaths = {
	/** The path of the disk or share. */
	readonly path: DocumentPath;
	readonly target: string | readonly string[];
	readonly targetKey: string;
	/** The target's address, if the design names it. Then `over` only names the hosts' interfaces. */
	readonly address?: string | undefined;
	readonly hosts: readonly string[];
	readonly hostsKey: string;
	readonly over: OverSpec | OverSpec[];
	readonly zoning?: Readonly<Record<string, readonly string[]>> | undefined;
	/** Whether `over` names HBAs instead of interfaces with an address. */
	readonly usesHbas: boolean;
};

/** One entry of `over`. `isOnly` says that `over` is no list, so that this entry has to fit every host. */
type Fabric = WrittenOver & {readonly isOnly: boolean};

type Context = {
	readonly compilation: Compilation;
	readonly devices: DraftDevices;
	readonly written: WrittenPaths;
};

/** Returns a disk's paths. All those to the first controller come first: an array prefers the controller that owns the disk (SPC-4, ALUA). */
export function compilePaths(
	compilation: Compilation,
	devices: DraftDevices,
	written: WrittenPaths,
): readonly DiskPath[] {
	const {path, over, address} = written;
	const context = {compilation, devices, written};
	const controllers = controllersOf(context);
	const hosts = resolveServers(compilation, devices, {
		names: written.hosts,
		path: [...path, written.hostsKey],
	});
	const fabrics: readonly Fabric[] = Array.isArray(over)
		? over.map((entry, index) => ({over: entry, path: [...path, 'over', index], isOnly: false}))
		: [{over, path: [...path, 'over'], isOnly: true}];
	const used = fabrics.map(fabric => {
		const named = hosts.filter(({id}) => fabric.isOnly || portOn(fabric.over, id) !== undefined);
		return {...fabric, hosts: endsOn(context, fabric, named)};
	});
	const paths = controllers.flatMap(controller =>
		used.flatMap(fabric =>
			address === undefined
				? pathsTo(context, controller, fabric)
				: endAt(context, controller, address).map(target => ({target, initiators: fabric.hosts})),
		),
	);
	checkEverybodyOnAPath(context, paths, {controllers, hosts});
	return zoned(compilation, paths, written);
}

function controllersOf({compilation, devices, written}: Context): readonly DraftServer[] {
	const {spec} = compilation;
	const path = [...written.path, written.targetKey];
	const targets = {names: written.target, path};
	if (spec.arrays === undefined) {
		return resolveServers(compilation, devices, targets);
	}
	const candidates = [...Object.keys(spec.arrays), ...Object.keys(spec.servers)];
	const known = listedNames(targets)
		.filter(target => isKnown(compilation, {...target, what: 'an array or a server', candidates}))
		.map(({name}) => name);
	const machines = servingMachines(spec, known);
	const arrays = uniq(machines.map(name => arrayWithController(spec, name) ?? ''));
	const isPair = arrays.some(name => {
		const partner = findArray(spec, name)?.mirror?.with;
		return partner !== undefined && arrays.includes(partner);
	});
	if (arrays.length > (isPair ? 2 : 1)) {
		reportMistake(compilation, path, {
			code: 'targets-not-mirrored',
			message:
				'These targets do not hold the same data: they are neither one array nor a mirrored pair.',
			remedy: 'Name one array, or give the preferred one a `mirror` with the other.',
		});
	}
	return machines.map(name => devices.get(name)).filter(device => device?.kind === 'server');
}

function endsOn(
	{compilation, written}: Context,
	fabric: Fabric,
	machines: readonly DraftServer[],
): readonly StackEnd[] {
	return written.usesHbas
		? machines.flatMap(machine => hbaEnd(compilation, machine, fabric) ?? [])
		: resolveEnds(compilation, machines, fabric);
}

/**
 * An array offers every port that lies in a host's subnet. A server, or a controller that `over` names, offers that interface. A
 * server without an interface of that name offers its only address in the hosts' subnet.
 */
function pathsTo(
	context: Context,
	controller: DraftServer,
	fabric: Fabric & {readonly hosts: readonly StackEnd[]},
): readonly DiskPath[] {
	const {compilation, devices, written} = context;
	const {over, isOnly, hosts} = fabric;
	const findsPorts =
		written.usesHbas || arrayWithController(compilation.spec, controller.id) !== undefined;
	if (findsPorts && (typeof over === 'string' || entryAt(over, controller.id) === undefined)) {
		return addressedEnds(controller, {hbas: written.usesHbas})
			.map(target => ({
				target,
				initiators: hosts.filter(host => sharesSubnet(devices, host, target)),
			}))
			.filter(({initiators}) => initiators.length > 0);
	}
	const hasNamedPort = portOver(controller, portOn(over, controller.id)) !== undefined;
	const [beside, ...others] = addressedEnds(controller).filter(target =>
		hosts.every(host => sharesSubnet(devices, host, target)),
	);
	if (typeof over === 'string' && isOnly && !hasNamedPort && beside && others.length === 0) {
		return [{target: beside, initiators: hosts}];
	}
	const targets = isOnly || hasNamedPort ? endsOn(context, fabric, [controller]) : [];
	return targets.map(target => ({target, initiators: hosts}));
}

/** Returns the server's end that has this address, or reports that it has none. */
function endAt(
	{compilation, written}: Context,
	{id, ports}: DraftServer,
	text: string,
): readonly StackEnd[] {
	const ends = ports.flatMap(({name, addresses}) =>
		addresses.map(({address}) => ({device: id, port: name, address})),
	);
	const isOfArray = arrayWithController(compilation.spec, id) !== undefined;
	const end = ends.find(({address}) => address === parseAddress(text, 'host')?.address);
	if (end !== undefined && !isOfArray) return [end];
	const path = [...written.path, 'address'];
	if (![path, ['servers', id]].some(part => isAlreadyReported(compilation, part))) {
		reportMistake(compilation, path, {
			code: 'no-address-for-stack',
			message: isOfArray
				? 'An array’s share has the address of its first port in the clients’ subnet.'
				: `\`${id}\` does not have the address ${text}.`,
			remedy: isOfArray
				? 'Remove `address`.'
				: `Add it to the \`moreAddresses\` of an interface of \`${id}\`, or write one that it has: ${listed(ends.map(({address}) => address))}.`,
		});
	}
	return [];
}

function sharesSubnet(devices: DraftDevices, host: StackEnd, target: StackEnd): boolean {
	const port = draftPortAt(devices, host);
	const first = port?.fabricAddress ?? port?.addresses[0];
	return first !== undefined && isInSubnet(target.address, subnetOf(first));
}

function checkEverybodyOnAPath(
	{compilation, written}: Context,
	paths: readonly DiskPath[],
	{controllers, hosts}: Record<'controllers' | 'hosts', readonly DraftServer[]>,
): void {
	const {path, targetKey, usesHbas} = written;
	const causes = [path, ['servers'], ['arrays'], ...(usesHbas ? [['cables']] : [])];
	if (causes.some(part => isAlreadyReported(compilation, part))) {
		return;
	}
	const ends = paths.flatMap(({target, initiators}) => [target, ...initiators]);
	const isLeftOut = ({id}: DraftServer): boolean => !ends.some(({device}) => device === id);
	const unused = controllers.filter(isLeftOut);
	for (const {id} of unused) {
		const isOfArray = arrayWithController(compilation.spec, id) !== undefined;
		reportMistake(compilation, [...path, targetKey], {
			code: 'controller-without-path',
			message: `\`${id}\` is on none of the disk’s paths.`,
			remedy: usesHbas
				? `Cable an HBA of \`${id}\` to an HBA that \`over\` names, or to its switch.`
				: isOfArray
					? `Give a port of \`${id}\` an address in a subnet of the hosts’ \`over\`. If a router is in between, name its port under \`over\`.`
					: `Name an interface of \`${id}\` with an address under \`over\`.`,
		});
	}
	for (const {id} of unused.length > 0 ? [] : hosts.filter(isLeftOut)) {
		reportMistake(compilation, [...path, 'over'], {
			code: 'host-without-path',
			message: `\`${id}\` is on none of the disk’s paths.`,
			remedy: `Under \`over\`, name an interface of \`${id}\` that ${usesHbas ? 'is cabled to the target or its switch' : 'shares a subnet with the target'}.`,
		});
	}
}
