/**
 * The interfaces of a server on the owner's premises, and what each NIC is cabled to.
 *
 * Each subnet has its own VLAN, unless the switch is unmanaged. Linux answers ARP on any NIC, so in one broadcast domain they would
 * share NICs at random. Management stays in VLAN 1, where a new switch has all its ports.
 */
import type {CableSpec, InterfaceSpec} from '../design/design.types.ts';
import {type Answers, hasOneSwitch} from './answers.types.ts';
import {
	type DraftMachine,
	hasNetworkStorage,
	isTunnelOnly,
	isUnmanaged,
	hasMirror,
} from './machines.ts';
import {type PlannedNic, type PortPlan, portPlanOf} from './port-plan.ts';
import {fastRate, SLOW_RATE} from './rates.ts';

type Plug = {
	readonly nic: string;
	/** The end of its cable's name. */
	readonly use: string;
	/** Which of the server's two switches. */
	readonly side: number;
	readonly settings: Omit<CableSpec, 'ends'>;
};

type Nics = {readonly interfaces: Record<string, InterfaceSpec>; readonly plugs: readonly Plug[]};

/** Network n has the subnet 10.n.0.0/24 and the VLAN 10 + n. Corosync and storage each take a second one for a second link or path. */
const NETS = {corosync: 1, storage: 3} as const;

const vlanOf = (net: number): number => 10 + net;

/** iSCSI and NVMe/TCP have a subnet on each switch and multipath over them, where other storage has a bond. */
export const hasTwoPaths = ({storage, protocol, network}: Answers): boolean =>
	storage === 'san' && protocol !== 'nfs' && protocol !== 'fc' && network !== 'single';

/** Storage has its own subnet wherever there are two switches, and on one switch if the nodes have a port for it. */
const hasStorageSubnet = (answers: Answers): boolean =>
	!hasOneSwitch(answers) || portPlanOf(answers).storage.length > 0;

/** The interfaces over which a node reaches shared storage, one for each path. */
export function storageInterfaces(answers: Answers): readonly [string, ...string[]] {
	if (answers.network === 'mesh') {
		return ['lo'];
	}
	const [first, second] = portPlanOf(answers).storage;
	if (first === undefined) {
		const [tag, ...others] = sharedStorageNets(answers).map(vlanOf);
		return tag === undefined ? ['vmbr0'] : [onBond(tag), ...others.map(onBond)];
	}
	if (second === undefined) {
		return [first.name];
	}
	return hasTwoPaths(answers) ? [first.name, second.name] : ['bond0'];
}

/** The interface over which a backup server reaches the other monitors, if it has one. */
export function backupsStorageInterface(answers: Answers): string {
	if (!hasStorageSubnet(answers)) {
		return 'eth0';
	}
	return hasOneSwitch(answers) ? 'eth2' : 'bond0';
}

/** The storage networks that are VLANs on the guests' bond, because a node has no ports left for them. */
function sharedStorageNets(answers: Answers): readonly number[] {
	const isShared =
		hasNetworkStorage(answers) &&
		!hasOneSwitch(answers) &&
		portPlanOf(answers).storage.length === 0;
	return isShared ? [NETS.storage, ...(hasTwoPaths(answers) ? [NETS.storage + 1] : [])] : [];
}

const onBond = (tag: number): string => `bond1.${tag}`;

export function draftNics(machine: DraftMachine, answers: Answers): Nics {
	const plan = machine.kind === 'node' ? portPlanOf(answers) : otherServersPorts(machine, answers);
	const groups = [
		corosyncNics(machine, plan.corosync),
		storageNics(machine, plan.storage, answers),
		lanNics(machine, plan.guests, answers),
		{interfaces: Object.fromEntries(plan.spare.map(({name}) => [name, {}])), plugs: []},
	];
	const plugs = groups.flatMap(group => group.plugs);
	const hasVlans = hasStorageSubnet(answers) || portPlanOf(answers).corosync.length > 0;
	return {
		interfaces: Object.fromEntries(groups.flatMap(({interfaces}) => Object.entries(interfaces))),
		plugs: hasVlans && !isUnmanaged(answers) ? plugs : plugs.map(withoutVlans),
	};
}

const withoutVlans = ({settings: {vlans: _, ...settings}, ...plug}: Plug): Plug => ({
	...plug,
	settings,
});

function otherServersPorts(machine: DraftMachine, answers: Answers): PortPlan {
	const {kind, usesStorageNetwork} = machine;
	const hasStoragePorts = usesStorageNetwork && hasStorageSubnet(answers);
	const names = kind === 'controller' ? ['p1', 'p2'] : ['eth2', 'eth3'];
	const storage = atRate(names.slice(0, hasOneSwitch(answers) ? 1 : 2), fastRate(answers));
	// An array needs the management network only for storage, or to reach the witness of its mirror.
	const needsLan =
		kind !== 'controller' || hasMirror(answers) || (usesStorageNetwork && !hasStoragePorts);
	return {
		corosync: [],
		storage: hasStoragePorts ? storage : [],
		guests: needsLan ? lanPorts(machine, answers) : [],
		spare: [],
	};
}

/** Returns the management ports of a server that is no node. A firewall of a pair has only one, because it may be lost with its switch. */
function lanPorts(
	{kind, usesStorageNetwork}: DraftMachine,
	answers: Answers,
): readonly PlannedNic[] {
	if (hasOneSwitch(answers)) {
		const carriesStorage = usesStorageNetwork && !hasStorageSubnet(answers);
		const isFast = carriesStorage || answers.rate !== undefined;
		return atRate(['eth0'], isFast ? fastRate(answers) : SLOW_RATE);
	}
	if (kind !== 'firewall') {
		return atRate(['eth4', 'eth5'], fastRate(answers));
	}
	return atRate(answers.firewall === 'pair' ? ['eth0'] : ['eth4', 'eth5'], SLOW_RATE);
}

const atRate = (names: readonly string[], rate: string): readonly PlannedNic[] =>
	names.map(name => ({name, rate}));

const addressIn = (net: number, {host}: DraftMachine): InterfaceSpec => ({
	address: `10.${net}.0.${host}/24`,
});

/** Cables one NIC to the switch `side`, or a pair to both. */
function plugsOf(
	nics: readonly PlannedNic[],
	{use, side}: Pick<Plug, 'use' | 'side'>,
	vlansAt: (index: number) => NonNullable<CableSpec['vlans']>,
): readonly Plug[] {
	return nics.map(({name, rate}, index) => ({
		nic: name,
		...(nics.length === 1 ? {use, side} : {use: `${use}${index + 1}`, side: index}),
		settings: {rate, vlans: vlansAt(index)},
	}));
}

/** Gives each NIC a network of its own, from `firstNet` on. A lone one is on the second switch, because bonds send over the first. */
function separateNics(
	machine: DraftMachine,
	nics: readonly PlannedNic[],
	{use, firstNet}: {readonly use: string; readonly firstNet: number},
): Nics {
	return {
		interfaces: Object.fromEntries(
			nics.map(({name}, index) => [name, addressIn(firstNet + index, machine)]),
		),
		plugs: plugsOf(nics, {use, side: 1}, index => ({untagged: vlanOf(firstNet + index)})),
	};
}

const corosyncNics = (machine: DraftMachine, nics: readonly PlannedNic[]): Nics =>
	separateNics(machine, nics, {use: 'ring', firstNet: NETS.corosync});

function storageNics(machine: DraftMachine, nics: readonly PlannedNic[], answers: Answers): Nics {
	if (answers.network === 'mesh') {
		return {interfaces: bare(nics), plugs: []};
	}
	if (nics.length < 2 || hasTwoPaths(answers)) {
		return separateNics(machine, nics, {use: 'storage', firstNet: NETS.storage});
	}
	const bond0 = {...bondOf(nics, answers), ...addressIn(NETS.storage, machine)};
	return {
		interfaces: {...bare(nics), bond0},
		plugs: plugsOf(nics, {use: 'storage', side: 0}, () => ({untagged: vlanOf(NETS.storage)})),
	};
}

const bare = (nics: readonly PlannedNic[]): Nics['interfaces'] =>
	Object.fromEntries(nics.map(({name}) => [name, {}]));

function lanNics(machine: DraftMachine, nics: readonly PlannedNic[], answers: Answers): Nics {
	const isNode = machine.kind === 'node';
	const isBonded = nics.length > 1;
	const lower = isBonded ? 'bond1' : nics[0]?.name;
	if (lower === undefined) {
		return {interfaces: {}, plugs: []};
	}
	const management = managementOf(machine, answers);
	const nets = isNode ? sharedStorageNets(answers) : [];
	const interfaces: Nics['interfaces'] = {
		...bare(nics),
		[lower]: {...(isBonded && bondOf(nics, answers)), ...(!isNode && management)},
		...(isNode && {vmbr0: {kind: 'bridge', ports: [lower], ...management}}),
	};
	for (const net of nets) {
		const tag = vlanOf(net);
		interfaces[onBond(tag)] = {kind: 'vlan', of: lower, tag, ...addressIn(net, machine)};
	}
	const use = isNode && isBonded ? 'guests' : 'lan';
	const plugs = plugsOf(nics, {use, side: machine.side}, () => ({
		untagged: 1,
		...(nets.length > 0 && {tagged: nets.map(vlanOf)}),
	}));
	return {interfaces, plugs};
}

/** Sites that only a tunnel joins each have a public subnet. A firewall's own gateway is on its line. */
function managementOf({kind, host, place}: DraftMachine, answers: Answers): InterfaceSpec {
	const net = isTunnelOnly(answers) ? `198.18.${place + 1}` : '10.0.0';
	return {address: `${net}.${host}/24`, ...(kind !== 'firewall' && {gateway: `${net}.1`})};
}

/** Active-backup needs nothing of the switches. LACP over two of them needs MLAG, and ports of one speed. */
function bondOf(nics: readonly PlannedNic[], {network}: Answers): InterfaceSpec {
	const ports = nics.map(({name}) => name);
	if (nics[0]?.rate !== nics[1]?.rate) {
		return {kind: 'bond', ports, mode: 'active-backup', extraLines: [`bond-primary ${ports[0]}`]};
	}
	const mode: InterfaceSpec =
		network === 'mlag' ? {mode: '802.3ad', lacpRate: 'fast'} : {mode: 'active-backup'};
	return {kind: 'bond', ports, ...mode};
}
