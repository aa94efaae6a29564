/**
 * The NICs of bonds. Without LACP a NIC is used while it has a link, which says nothing about who is behind it; with
 * LACP while both ends of its cable have heard each other say so.
 */
import {uniq} from 'es-toolkit/array';
import {noteChangeAt} from '../net/route-versions.ts';
import {
	beginSlowPeriod,
	createLacpEnd,
	expireLacp,
	isCarrying,
	lacpDeadlineMs,
	receiveLacpdu,
	setCarrier,
	type Lacpdu,
	type LacpEnd,
} from '../../../model/cluster/layer2/lacp.ts';
import {LACP_TIMES} from '../../../model/cluster/layer2/times.ts';
import {carrierDelayMs, slowerLacpRate} from '../../../model/network/bond-timing.ts';
import type {BondPort} from '../../../model/network/layer2.types.ts';
import {chooseActive, type FabricBond, type BondNic} from '../net/bond.ts';
import {endAt, isLinked} from '../net/fabric.ts';
import type {FabricPlug} from '../net/fabric.types.ts';
import {BARE, launch, type Packet, type RouteNode} from '../net/frames.ts';
import type {World} from '../world.ts';
import {switchesWithOwnLacpId} from './mlag.ts';
import {recordBond} from './record-ports.ts';
import type {BondNode, LacpLink} from './switching.types.ts';
import {wakeAt} from './wake.ts';

/** IEEE 802.1AX-2014, 6.4.2.3: 110 bytes behind the Ethernet header. */
const LACPDU_BYTES = 110;

/** Every bond of the network, without power as yet; `changed` is called when NICs have gone or come. */
export function createBonding(world: World, changed: () => void): readonly BondNode[] {
	return uniq([...world.fabric.bonds.values()]).map((bond): BondNode => {
		const review = (): void => {
			if (updateUsedNics(world, node)) {
				changed();
			} else if (bond.nics.some(({up}) => !up)) {
				recordBond(world, node);
			}
		};
		const node: BondNode = {
			bond,
			review,
			nics: bond.nics.map(nic => ({
				nic,
				downAtMs: null,
				lacp:
					nic.plug === null || bond.stack.lacpRate === null
						? null
						: createLink(world, {bond, plug: nic.plug, changed: review}),
			})),
		};
		return node;
	});
}

/** Updates LACP and the NICs in use of every bond, after cables or power have changed. */
export function noticeNics(world: World): void {
	const withOwnId = switchesWithOwnLacpId(world);
	for (const node of world.switching.bonds) {
		for (const {nic, lacp} of node.nics) {
			if (lacp !== null) {
				const linked = hasLink(world, node.bond, nic);
				notePartner(
					world,
					lacp,
					withOwnId.some(id => id === nic.plug?.far.device.device.id),
				);
				act(world, {link: lacp, atMs: world.nowMs}, () => {
					setCarrier(lacp.near, linked, world.nowMs);
					setCarrier(lacp.far, linked, world.nowMs);
				});
			}
		}
		startDownDelays(world, node);
		updateUsedNics(world, node);
	}
}

/**
 * Slow LACP keeps a silent cable longest if its last message came right before the fault. A run's faults always meet about the same
 * part of its period, so with even seeds both ends of each working cable have just spoken. So have those of a bond with a favourite
 * NIC, which only one seed tries.
 */
export function speakBeforeChange(world: World): void {
	const links = world.switching.bonds
		.filter(({bond}) => world.seed % 2 === 0 || bond.favourite !== null)
		.flatMap(({nics}) => nics.flatMap(({lacp}) => lacp ?? []));
	for (const link of links) {
		const {near, far, there, back} = link;
		const isOpen = [there, back].every(({state}) => !state.cut && state.lossRatio < 1);
		if (isOpen && isCarrying(near) && isCarrying(far)) {
			act(world, {link, atMs: world.nowMs}, () => {
				beginSlowPeriod(near, far, world.nowMs);
				beginSlowPeriod(far, near, world.nowMs);
			});
		}
	}
}

/** A port whose partner has another system id is detached, and selected anew (IEEE 802.1AX, 6.4.9, update_Selected). */
function notePartner(world: World, link: LacpLink, hasOtherPartner: boolean): void {
	if (link.hasOtherPartner !== hasOtherPartner) {
		link.hasOtherPartner = hasOtherPartner;
		setCarrier(link.near, false, world.nowMs);
		setCarrier(link.far, false, world.nowMs);
	}
}

/** Keeps a NIC that has lost its carrier in use until `downAtMs`. Without link monitoring, that is `Infinity`. */
function startDownDelays(world: World, {bond, nics, review}: BondNode): void {
	const delayMs = bond.device.powered ? carrierDelayMs(bond.stack) : 0;
	for (const member of nics) {
		if (delayMs === 0 || hasLink(world, bond, member.nic)) {
			member.downAtMs = null;
		} else if (member.downAtMs === null && (member.nic.up || delayMs === Infinity)) {
			member.downAtMs = world.nowMs + delayMs;
			if (delayMs < Infinity) {
				const dueMs = member.downAtMs;
				const call = (): void => {
					if (member.downAtMs === dueMs) {
						member.downAtMs = null;
						review();
					}
				};
				world.queue.push(dueMs, {kind: 'call', call});
			}
		}
	}
}

/** Whether every NIC with a link is used, so that there is nothing to wait for. */
export function areBondsSettled(world: World): boolean {
	return world.switching.bonds.every(({bond, nics}) =>
		nics.every(({nic}) => nic.up || !hasLink(world, bond, nic)),
	);
}

function hasLink({fabric}: World, {device}: FabricBond, {name}: BondNic): boolean {
	return isLinked(fabric, endAt(device, name));
}

/** Updates which NICs the bond uses, from their links and LACP. Returns whether anything changed. */
function updateUsedNics(world: World, {bond, nics}: BondNode): boolean {
	const isUsable = ({nic, lacp, downAtMs}: BondNode['nics'][number]): boolean =>
		lacp === null
			? downAtMs !== null || hasLink(world, bond, nic)
			: isCarrying(lacp.near) && isCarrying(lacp.far);
	const hasSlowerSwitch = slowerLacpRate(bond.stack) !== bond.stack.lacpRate;
	const isStale = (node: BondNode['nics'][number]): boolean =>
		hasSlowerSwitch && node.lacp !== null && isCarrying(node.lacp.far) && !isUsable(node);
	if (
		nics.every(node => node.nic.up === isUsable(node) && node.nic.isStaleAtSwitch === isStale(node))
	) {
		return false;
	}
	for (const node of nics) {
		node.nic.up = isUsable(node);
		node.nic.isStaleAtSwitch = isStale(node);
	}
	chooseActive(bond);
	noteChangeAt(world.fabric, [bond.device]);
	return true;
}

type Cabling = {readonly bond: FabricBond; readonly plug: FabricPlug; readonly changed: () => void};

function createLink(world: World, {bond, plug, changed}: Cabling): LacpLink {
	const {line, wire: there, far} = plug;
	const outbox: LacpLink['outbox'] = [];
	const peer = world.fabric.bonds.get(far.key)?.stack;
	const end = (stack: BondPort, hasAggregateWait: boolean, from: 'near' | 'far'): LacpEnd =>
		createLacpEnd({
			fast: stack.lacpRate === 'fast',
			waitMs: hasAggregateWait ? LACP_TIMES.aggregateWaitMs : 0,
			send: message => {
				outbox.push({from, message});
			},
		});
	return {
		near: end(bond.stack, isLinuxBond(bond.stack), 'near'),
		// What a design says of a bond is what the other end of its cables is set to, unless that says otherwise.
		far: end(
			peer ?? {...bond.stack, lacpRate: bond.stack.switchLacpRate ?? bond.stack.lacpRate},
			peer === undefined || isLinuxBond(peer),
			'far',
		),
		there,
		back: there === line.aToB ? line.bToA : line.aToB,
		outbox,
		hasOtherPartner: false,
		changed,
		wakeMs: Infinity,
	};
}

function isLinuxBond({mode}: BondPort): boolean {
	return mode === '802.3ad';
}

/** Runs `doing` on the state machines at a link's ends, and then sends the messages that they have produced. */
function act(world: World, {link, atMs}: Moment, doing: () => void): void {
	doing();
	for (const {from, message} of link.outbox.splice(0)) {
		send(world, {link, from, message}, atMs);
	}
	link.changed();
	wake(world, link);
}

type Moment = {readonly link: LacpLink; readonly atMs: number};

type Outgoing = {
	readonly link: LacpLink;
	readonly from: 'near' | 'far';
	readonly message: Lacpdu;
};

/** Sends an LACPDU to the other end of the NIC's cable. */
function send(world: World, {link, from, message}: Outgoing, startMs: number): void {
	const to = from === 'near' ? link.far : link.near;
	const packet: Packet<Lacpdu> = {
		sender: 'LACP',
		packetBytes: LACPDU_BYTES,
		multicast: false,
		isLinkLocal: true,
		body: message,
		arrive: (_place, body, atMs) => {
			act(world, {link, atMs}, () => {
				receiveLacpdu(to, body, atMs);
			});
		},
	};
	const wire = from === 'near' ? link.there : link.back;
	const route: RouteNode = {kind: 'wire', wire, ...BARE, next: NEIGHBOUR};
	launch(world.queue, packet, {route, startMs});
}

/** The end of an LACPDU's route. Its place is never read, because the cable has only one receiver. */
const NEIGHBOUR: RouteNode = {kind: 'arrival', place: -1};

function wake(world: World, link: LacpLink): void {
	wakeAt(world, link, {
		dueMs: Math.min(lacpDeadlineMs(link.near), lacpDeadlineMs(link.far)),
		wake: atMs => act(world, {link, atMs}, () => expireEnds(link, atMs)),
	});
}

function expireEnds({near, far}: LacpLink, atMs: number): void {
	for (const end of [near, far]) {
		if (lacpDeadlineMs(end) <= atMs) {
			expireLacp(end, atMs);
		}
	}
}
