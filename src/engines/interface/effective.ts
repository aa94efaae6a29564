/**
 * What is in force when effects overlap: a pure function of the design and of the active effects, oldest first, so that
 * healing one of them leaves exactly what the others say, in whatever order they heal.
 *
 *   cut, blocked multicast   add up: one active effect is enough
 *   impairment               a setting that several effects name is the youngest one's; one that none names is the design's
 *   extra delay              adds up, on top of the impairments
 *   full queue               drains at the rate in force; its wait and its loss come on top of the impairments
 *   power supply             the second one that is lost kills the device
 *   device, daemon           down outranks frozen, frozen outranks running
 */
import {difference, uniq} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import type {CableId, DeviceId} from '../../core/ids.ts';
import type {
	Cable,
	Device,
	Impairment,
	Network,
	Port,
	PortRef,
	OverlayMember,
} from '../../model/network/network.types.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {
	mlagState,
	suspendedBy,
	switchGroups,
	type MlagState,
} from '../../model/network/queries/mlag.ts';
import type {Flow} from '../../model/network/traffic.types.ts';
import {queueMs} from '../../model/workload/traffic/share.ts';
import type {ContainerOnNode} from './containers.ts';
import type {DaemonName, EffectDirection, Effect} from './effect.types.ts';
import {ofKind} from '../../core/of-kind.ts';
import {devicesJoinedBy, endDevices} from '../../model/network/queries/cable-ends.ts';
import {listCutCables} from './effect-lists.ts';

/** What one direction of a cable does to frames now. `cut` frames vanish without a trace, except those of LACP and the spanning tree with `passesLinkLocal`. */
export type WireState = Impairment & {readonly cut: boolean; readonly passesLinkLocal: boolean};

export type CableState = {
	/** Whether the link is up, as both ends see it. */
	readonly carrier: boolean;
	readonly aToB: WireState;
	readonly bToA: WireState;
};

/** The state of a device or daemon. `killed` ended abruptly and `stopped` in order, and both need a new start. */
export type RunState = 'running' | 'killed' | 'stopped' | 'frozen';

/** The cable's state under the active effects, oldest first. */
export function effectiveCable(
	network: Network,
	cable: Cable,
	active: readonly Effect[],
): CableState {
	const cableEffects = active.filter(effect => 'cable' in effect && effect.cable === cable.id);
	const ends = endDevices(cable);
	const blocksMulticast =
		ends.some(device => neverCarriesMulticast(deviceOf(network, device))) ||
		active.some(
			effect =>
				effect.kind === 'block-multicast' &&
				effect.overlay === undefined &&
				ends.includes(effect.device),
		);
	return {
		carrier:
			!cableEffects.some(effect => effect.kind === 'cut' && effect.mode === 'no-carrier') &&
			!isSuspended(network, cable, active),
		aToB: wire(cable.impairment.aToB, {cableEffects, direction: 'aToB', blocksMulticast}),
		bToA: wire(cable.impairment.bToA, {cableEffects, direction: 'bToA', blocksMulticast}),
	};
}

/** Returns the state of MLAG pairs and stacks under the active effects. */
export function effectiveMlag(network: Network, active: readonly Effect[]): MlagState {
	const cut = new Set(listCutCables(active));
	return mlagState(network, {
		isDown: device => ['killed', 'stopped'].includes(effectiveDevice(device, active)),
		isCut: cable => cut.has(cable),
	});
}

function isSuspended(network: Network, {id}: Cable, active: readonly Effect[]): boolean {
	return (
		active.length > 0 &&
		switchGroups(network).some(({keepalive}) => keepalive) &&
		effectiveMlag(network, active).suspended.has(id)
	);
}

/** The cables that a group with a keepalive may shut or open because of these effects. */
function suspendable(network: Network, effects: readonly Effect[]): readonly CableId[] {
	const hit = new Set([
		...devicesWithPowerEffects(effects),
		...listCutCables(effects).flatMap(id => devicesJoinedBy(network, id)),
	]);
	return switchGroups(network)
		.filter(({keepalive, members}) => keepalive && members.some(member => hit.has(member)))
		.flatMap(group => suspendedBy(network, group, group.members));
}

/** The cables whose state these effects can change, in the network's order. */
export function touchedCables(network: Network, effects: readonly Effect[]): readonly Cable[] {
	const cables = new Set(suspendable(network, effects));
	const devices = new Set<DeviceId>();
	for (const effect of effects) {
		if (effect.kind === 'cut' || effect.kind === 'impair') {
			cables.add(effect.cable);
		} else if (effect.kind === 'block-multicast') {
			devices.add(effect.device);
		}
	}
	return network.cables.filter(
		({id, a, b}) => cables.has(id) || devices.has(a.device) || devices.has(b.device),
	);
}

/** The ends of tunnels at which these effects drop multicast. */
export function mutedTaps({overlays}: Network, effects: readonly Effect[]): readonly PortRef[] {
	const blocks = ofKind(effects, 'block-multicast');
	return overlays.flatMap(({id, members, carriesMulticast}) =>
		members
			.filter(({device}) =>
				blocks.some(
					block => carriesMulticast && block.device === device && (block.overlay ?? id) === id,
				),
			)
			.map(({device, port}) => ({device, port})),
	);
}

/** Whether the interface that a tunnel's member sends through was taken down, so that its kernel refuses to send. */
export const hasNoRoute = (
	{device, underlayPort}: OverlayMember,
	active: readonly Effect[],
): boolean =>
	active.some(
		effect =>
			effect.kind === 'cut' &&
			effect.takenDown?.device === device &&
			effect.takenDown.port === underlayPort,
	);

/** Returns the servers that a `part` effect separates from this one. */
export function partedPeers(device: DeviceId, active: readonly Effect[]): readonly DeviceId[] {
	const peers = active.flatMap(effect =>
		effect.kind === 'part' && effect.servers.includes(device)
			? effect.servers.filter(server => server !== device)
			: [],
	);
	return uniq(peers);
}

/** The addresses with which a server exchanges no packets. Its own are left out. */
export function droppedAddresses(
	network: Network,
	device: DeviceId,
	active: readonly Effect[],
): readonly string[] {
	const deviceAddresses = new Set(deviceAddressesOf(network, device));
	return active
		.flatMap(effect =>
			effect.kind === 'drop' && effect.servers.includes(device) ? effect.addresses : [],
		)
		.filter(address => !deviceAddresses.has(address));
}

export const deviceAddressesOf = (network: Network, device: DeviceId): readonly string[] =>
	deviceOf(network, device).ports.flatMap(({addresses}) => addresses.map(({address}) => address));

/** The ports that a server's firewall blocks, oldest first. */
export const blockedPorts = (device: DeviceId, active: readonly Effect[]) =>
	ofKind(active, 'block-port').filter(effect => effect.device === device);

/** The MTU of a server's interface: the youngest effect's, or the design's. */
export function effectiveMtuBytes(device: DeviceId, port: Port, active: readonly Effect[]): number {
	const youngest = ofKind(active, 'mtu').findLast(
		effect => effect.device === device && effect.port === port.name,
	);
	return youngest?.mtuBytes ?? port.mtuBytes;
}

/** The bulk flows that run; one that several effects name runs once. */
export function activeFlows(active: readonly Effect[]): readonly Flow[] {
	const flows = active.flatMap(effect => (effect.kind === 'load' ? effect.flows : []));
	return [...new Map(flows.map(flow => [flow.id, flow])).values()];
}

/** Whether the device runs under the active effects. */
export function effectiveDevice(device: DeviceId, active: readonly Effect[]): RunState {
	const powerEffects = active.filter(isOfPower).filter(effect => effect.device === device);
	const [firstFeed] = powerEffects.flatMap(effect => (effect.kind === 'supply' ? effect.feed : []));
	return worst(
		powerEffects.flatMap(effect =>
			effect.kind === 'device' ? effect.action : effect.feed === firstFeed ? [] : 'kill',
		),
	);
}

/** Whether the daemon would run under the active effects if its device runs. */
export function effectiveDaemon(
	{device, daemon}: {readonly device: DeviceId; readonly daemon: DaemonName},
	active: readonly Effect[],
): RunState {
	return worst(
		ofKind(active, 'daemon')
			.filter(effect => effect.device === device && effect.daemon === daemon)
			.map(effect => effect.action),
	);
}

/** Whether one of the user's containers would run under the active effects if its node runs. */
export function effectiveContainer(
	{name, node}: ContainerOnNode,
	active: readonly Effect[],
): RunState {
	return worst(
		ofKind(active, 'container')
			.filter(effect => effect.device === node && effect.name === name)
			.map(effect => effect.action),
	);
}

type WireOptions = {
	readonly cableEffects: readonly Effect[];
	readonly direction: Exclude<EffectDirection, 'both'>;
	readonly blocksMulticast: boolean;
};

function wire(
	design: Impairment,
	{cableEffects, direction, blocksMulticast}: WireOptions,
): WireState {
	const here = cableEffects.filter(
		effect =>
			'direction' in effect && (effect.direction === 'both' || effect.direction === direction),
	);
	const impairments = ofKind(here, 'impair');
	const cuts = ofKind(here, 'cut');
	const settings: Impairment = Object.assign(
		{},
		design,
		...impairments.filter(({fills}) => fills === undefined).map(effect => effect.settings),
	) as Impairment;
	const {oneWayDelayMs, lossRatio} = behindFullQueue(settings, impairments);
	return changedWireState(settings, {
		oneWayDelayMs: oneWayDelayMs + extraDelayMs(impairments),
		lossRatio,
		blocksMulticast:
			blocksMulticast ||
			design.blocksMulticast ||
			impairments.some(effect => effect.settings.blocksMulticast === true),
		cut: cuts.length > 0,
		passesLinkLocal: cuts.length > 0 && cuts.every(({passesLinkLocal}) => passesLinkLocal),
	});
}

function extraDelayMs(impairments: readonly (Effect & {readonly kind: 'impair'})[]): number {
	const extras = impairments.flatMap(({extraDelay}) => extraDelay ?? []);
	return sum([...new Map(extras.map(({ms, ramp}, index) => [ramp ?? index, ms])).values()]);
}

/** The delay and the loss of a wire with the effects that fill its queue. They share one queue, so the longest wait counts. */
function behindFullQueue(
	{oneWayDelayMs, lossRatio, rateBps, queueBytes}: Impairment,
	impairments: readonly (Effect & {readonly kind: 'impair'})[],
): Pick<Impairment, 'oneWayDelayMs' | 'lossRatio'> {
	const filling = impairments.filter(({fills}) => fills !== undefined);
	const waitsMs = filling.map(({fills}) =>
		rateBps === null ? 0 : queueMs(fills?.queueBytes ?? queueBytes, rateBps),
	);
	return {
		oneWayDelayMs: oneWayDelayMs + Math.max(0, ...waitsMs),
		lossRatio: filling.reduce(
			(lost, {settings}) => lost + (1 - lost) * (settings.lossRatio ?? 0),
			lossRatio,
		),
	};
}

/** Copies a state with changes. A spread would give each copy its own shape in V8, and the simulator reads these for every packet. */
export function changedWireState(
	settings: Impairment & Partial<WireState>,
	changes: Partial<WireState>,
): WireState {
	const copy: WireState = {
		oneWayDelayMs: settings.oneWayDelayMs,
		jitterMs: settings.jitterMs,
		lossRatio: settings.lossRatio,
		burstLoss: settings.burstLoss,
		duplicateRatio: settings.duplicateRatio,
		reorderRatio: settings.reorderRatio,
		corruptRatio: settings.corruptRatio,
		rateBps: settings.rateBps,
		queueBytes: settings.queueBytes,
		mtuBytes: settings.mtuBytes,
		blocksMulticast: settings.blocksMulticast,
		cut: settings.cut ?? false,
		passesLinkLocal: settings.passesLinkLocal ?? false,
	};
	return Object.assign(copy, changes);
}

/** Whether a switch is set to drop multicast. A router needs no such setting, because it works on layer 3. */
function neverCarriesMulticast(device: Device): boolean {
	return device.kind === 'switch' && !device.carriesMulticast;
}

function worst(actions: readonly ('kill' | 'stop' | 'reboot' | 'freeze')[]): RunState {
	// The first effect decides whether it was killed or stopped.
	const end = actions.find(action => action !== 'freeze');
	if (end !== undefined) {
		return end === 'kill' ? 'killed' : 'stopped';
	}
	return actions.length > 0 ? 'frozen' : 'running';
}

/** The devices whose power these effects touch, each once. */
export function devicesWithPowerEffects(effects: readonly Effect[]): readonly DeviceId[] {
	return uniq(effects.filter(isOfPower).map(effect => effect.device));
}

const isOfPower = (effect: Effect) => effect.kind === 'device' || effect.kind === 'supply';

/** The effects that only one of the two lists holds. */
export function touchedBy({
	before,
	after,
}: Readonly<Record<'before' | 'after', readonly Effect[]>>): readonly Effect[] {
	return [...difference(before, after), ...difference(after, before)];
}
