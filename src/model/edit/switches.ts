/** Edits that add switches, pair them, or add a corosync link on dedicated switches. */
import {uniq} from 'es-toolkit/array';
import {
	chooseInterfaces,
	type InterfaceChoice,
	interfaceNames,
	portOn,
} from '../network/interface-choice.ts';
import type {Network} from '../network/network.types.ts';
import type {DesignSpec, InterfaceSpec, SwitchSpec} from '../design/design.types.ts';
import {memberIds} from '../network/queries/lookup.ts';
import {freshSubnet} from './addresses.ts';
import {freeInterface, freeLag, spareNics, writeLine} from './cables.ts';
import {routeBetween} from './routes.ts';
import {switchRate} from './speeds.ts';
import {
	type CableOrUplink,
	copyOf,
	drop,
	endsFrom,
	entryOf,
	freeName,
	linesAt,
	matesOf,
	nextName,
	refuseEdit,
	writtenDevices,
} from './spec.ts';

/** Adds a switch and returns its name. */
export function addSwitch(spec: DesignSpec, settings: SwitchSpec): string {
	const name = nextName('switch1', writtenDevices(spec));
	(spec.switches ??= {})[name] = settings;
	return name;
}

type Pairing = {
	readonly id: string;
	readonly partner: {readonly id: string; readonly as: 'mlag' | 'stack'} | null;
};

/** Joins two switches as an MLAG pair or a stack, or only unpairs `id` if `partner` is `null`. Returns a message about new cables, or an empty one. */
export function pair(spec: DesignSpec, {id, partner}: Pairing): string {
	unpair(spec, id);
	if (partner === null) {
		return '';
	}
	unpair(spec, partner.id);
	const taken = Object.values(spec.switches ?? {}).map(({mlag, stack}) => mlag ?? stack ?? '');
	const name = freeName(partner.as === 'mlag' ? 'pair' : 'stack', taken);
	for (const member of [id, partner.id]) {
		const settings = entryOf(spec.switches, member);
		Object.assign(settings, {[partner.as]: name}, partner.as === 'mlag' && {keepalive: true});
	}
	return joinSwitches(spec, id, partner.id);
}

export function unpair(spec: DesignSpec, id: string): void {
	const mates = matesOf(spec, id);
	for (const name of [id, ...(mates.length === 1 ? mates : [])]) {
		['mlag', 'stack', 'keepalive', 'initDelay', 'reloadTimer', 'lacpIdFallback'].forEach(key =>
			drop(spec.switches?.[name], key),
		);
	}
}

/** Joins two switches with a LAG of two cables, at the speed of the servers' ports on `first`. Does nothing if a cable already joins them. */
export function joinSwitches(spec: DesignSpec, first: string, second: string): string {
	if (linesAt(spec, first).some(line => endsFrom(line, first)[1] === second)) {
		return '';
	}
	const lag = freeLag(spec, 'peer');
	const rate = switchRate(spec, [first]);
	for (const number of [1, 2]) {
		writeLine(spec, {
			ends: [first, second],
			settings: copyOf({rate, lag}),
			name: `${lag}-${number}`,
		});
	}
	return `Two cables join ${first} and ${second}.`;
}

type NewNetwork = {
	readonly servers: readonly string[];
	/** The wanted name of a new NIC. */
	readonly nic: string;
	/** The switch or provider that a server is plugged into. Without it, the two servers are cabled directly to each other. */
	readonly to?: (server: string) => string;
	readonly settings?: CableOrUplink['settings'];
	/** The kind and MTU of the NICs. An HBA gets no address. */
	readonly like?: Pick<InterfaceSpec, 'kind' | 'mtu'>;
};

/** Adds a new subnet, on spare NICs if all the servers have one, or else on new ones. Returns their names. */
export function addNetwork(spec: DesignSpec, wanted: NewNetwork): InterfaceChoice {
	const {servers, to, settings = {}, like = {}} = wanted;
	const over = nicFor(spec, wanted);
	const nicOn = (name = ''): string => portOn(over, name) ?? '';
	const subnet = freshSubnet(spec);
	for (const [index, name] of servers.entries()) {
		const {interfaces} = entryOf(spec.servers, name);
		const nic = nicOn(name);
		interfaces[nic] = {
			...interfaces[nic],
			...like,
			...(like.kind !== 'hba' && {address: `${subnet}.${index + 1}/24`}),
		};
		const far =
			to?.(name) ?? (index === 0 ? `${servers[1] ?? ''}.${nicOn(servers[1])}` : undefined);
		if (far !== undefined) {
			writeLine(spec, {ends: [`${name}.${nic}`, far], settings: copyOf(settings)});
		}
	}
	return over;
}

function nicFor(spec: DesignSpec, {servers, nic, like}: NewNetwork): InterfaceChoice {
	const taken = servers.flatMap(name => Object.keys(entryOf(spec.servers, name).interfaces));
	const spare = like?.kind === 'hba' ? undefined : commonSpareNic(spec, servers);
	return spare ?? freeName(nic, [...taken, ...Object.keys(spec.overlays ?? {})]);
}

/** Returns a spare NIC of each server, with one name if there is such, or `undefined` if a server has none. */
export function commonSpareNic(
	spec: DesignSpec,
	servers: readonly string[],
): InterfaceChoice | undefined {
	const [first = [], ...others] = servers.map(name => spareNics(spec, name));
	const ends = servers.flatMap(device =>
		spareNics(spec, device)
			.slice(0, 1)
			.map(port => ({device, port})),
	);
	return (
		first.find(nic => others.every(spare => spare.includes(nic))) ??
		(ends.length === servers.length ? chooseInterfaces(ends) : undefined)
	);
}

/** Adds a corosync link with a new switch at each site. The lines between them take the routes of those that are there. */
export function addLink(spec: DesignSpec, network: Network): string {
	const {cluster} = network;
	if (cluster === null) {
		refuseEdit(`The stack \`${spec.stack.preset}\` runs no corosync.`);
	}
	const servers: readonly string[] = memberIds({cluster});
	const siteOf = (name: string): string | undefined => spec.servers[name]?.site;
	const switches = new Map(
		uniq(servers.map(siteOf)).map(site => [site, addSwitch(spec, copyOf({site}))]),
	);
	const nic = addNetwork(spec, {
		servers,
		nic: freeInterface(spec, servers, 'eth0'),
		to: name => switches.get(siteOf(name)) ?? '',
	});
	const [first = '', ...others] = switches.values();
	for (const other of others) {
		writeLine(spec, {ends: [first, other], settings: routeBetween(spec, [first, other])});
	}
	editableLinks(spec, network).push({over: nic});
	return `Added a corosync link over ${interfaceNames(nic)} and ${[first, ...others].join(', ')}.`;
}

type Links = NonNullable<NonNullable<DesignSpec['stack']['corosync']>['links']>;

/** The design's list of corosync links. One that lists none gets the link that it has implicitly. */
export function editableLinks({stack}: DesignSpec, {cluster}: Network): Links {
	return ((stack.corosync ??= {}).links ??= (cluster?.rings ?? []).map(({over, addresses}) => ({
		over: over.includes('/')
			? Object.fromEntries(addresses.map(({device, port}) => [device, port]))
			: over,
	})));
}
