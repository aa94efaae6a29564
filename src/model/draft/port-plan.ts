/**
 * Which of a node's ports serve what. Management and guests come first, with a port on each switch. Then corosync gets the slowest
 * ports, and storage the fastest. What has no port of its own shares those of the guests.
 */
import {groupBy} from '../../core/group-by.ts';
import {formatRateBps} from '../../core/quantity-text.ts';
import {joined} from '../../core/text.ts';
import {type Answers, hasOneSwitch} from './answers.types.ts';
import {hasHomeHardware, hasNetworkStorage, isTunnelOnly} from './machines.ts';
import {bpsOf, readPorts} from './ports.ts';
import {guestRate, meshRate, SLOW_RATE} from './rates.ts';

export type PlannedNic = {readonly name: string; readonly rate: string};

export type PortPlan = Readonly<
	Record<'corosync' | 'storage' | 'guests' | 'spare', readonly PlannedNic[]>
>;

/** From this speed, storage and guests share ports so that slower ones are left for corosync. This is chosen, not measured. */
const SHARED_BPS_MIN = 10e9;

export function portPlanOf(answers: Answers): PortPlan {
	const switches = hasOneSwitch(answers) ? 1 : 2;
	if (answers.network === 'mesh') {
		return meshPorts(answers, switches);
	}
	if (answers.ports === undefined && switches === 2 && !hasHomeHardware(answers)) {
		return serverPorts(answers);
	}
	return givenPorts(answers, switches);
}

/** Plans the ports that the answers give, or else one for each switch. `nics` has the slowest first, and each use takes its ports out of it. */
function givenPorts(answers: Answers, switches: number): PortPlan {
	const {count = switches, rates} = readPorts(answers.ports) ?? {};
	const nics = Array.from({length: count}, (_, index) => ({
		name: `eth${index}`,
		rate: rates?.[index] ?? guestRate(answers),
	}));
	// No second network reaches the other site through the internet.
	const free = isTunnelOnly(answers) ? 0 : count - switches;
	const hasStoragePorts =
		free > 0 && hasNetworkStorage(answers) && hasPortsForStorage(nics, switches);
	const corosync = nics.splice(0, Math.min(switches, free - (hasStoragePorts ? switches : 0)));
	const takeFastest = (wanted: number): readonly PlannedNic[] =>
		nics.splice(Math.max(0, nics.length - wanted)).toSorted(fastestFirst);
	const storage = hasStoragePorts ? takeFastest(Math.min(2, nics.length - switches)) : [];
	return {corosync, storage, guests: takeFastest(2), spare: nics};
}

/** Where the ports suffice for either storage or corosync, storage gets them, unless they are the slow ones beside fast ones. */
function hasPortsForStorage(slowestFirst: readonly PlannedNic[], switches: number): boolean {
	const free = slowestFirst.length - switches;
	const [slowBps, fastBps] = [bpsAt(slowestFirst, 0), bpsAt(slowestFirst, -switches)];
	return free === switches ? fastBps === slowBps || fastBps < SHARED_BPS_MIN : free > switches;
}

const bpsAt = (nics: readonly PlannedNic[], index: number): number =>
	bpsOf(nics.at(index)?.rate ?? '');

const fastestFirst = (a: PlannedNic, b: PlannedNic): number => bpsOf(b.rate) - bpsOf(a.rate);

/** What a company orders for two switches: a pair of ports for each use. They have two speeds, so that one model of switch fits. */
function serverPorts(answers: Answers): PortPlan {
	const pair = (first: number, rate: string): readonly PlannedNic[] =>
		[first, first + 1].map(number => ({name: `eth${number}`, rate}));
	return {
		corosync: pair(0, SLOW_RATE),
		storage: hasNetworkStorage(answers) ? pair(2, guestRate(answers)) : [],
		guests: pair(4, guestRate(answers)),
		spare: [],
	};
}

/** The fastest ports lead to the other nodes. A company's nodes have a pair for corosync beside the pair for guests. */
function meshPorts(answers: Answers, switches: number): PortPlan {
	const direct = answers.nodes - 1;
	const {count = direct + (switches === 1 ? 1 : 4), rates} = readPorts(answers.ports) ?? {};
	const nics = Array.from({length: count}, (_, index) => ({
		name: `eth${index}`,
		rate: rates?.[index] ?? (index < count - direct ? SLOW_RATE : meshRate(answers)),
	}));
	const storage = nics.splice(-direct);
	const corosync = nics.splice(0, Math.min(switches, nics.length - switches));
	return {corosync, storage, guests: nics.splice(-2).toSorted(fastestFirst), spare: nics};
}

export const portCountOf = (answers: Answers): number =>
	Object.values(portPlanOf(answers)).flat().length;

/** Says what the ports are for, such as `1 × 1 Gbit/s for corosync; 2 × 10 Gbit/s for guests and storage`. */
export function portUsesText(answers: Answers): string {
	const {corosync, storage, guests, spare} = portPlanOf(answers);
	const shared = [
		'guests',
		...(storage.length === 0 && hasNetworkStorage(answers) ? ['storage'] : []),
		...(corosync.length === 0 ? ['corosync'] : []),
	];
	const uses = [
		[corosync, 'for corosync'],
		[storage, answers.network === 'mesh' ? 'for Ceph, straight to the other nodes' : 'for storage'],
		[guests, `for ${joined(shared)}`],
		[spare, 'spare'],
	] as const;
	return uses
		.flatMap(([nics, use]) => (nics.length === 0 ? [] : `${speedsText(nics)} ${use}`))
		.join('; ');
}

export const speedsText = (nics: readonly Pick<PlannedNic, 'rate'>[]): string =>
	joined(
		[...groupBy(nics, ({rate}) => bpsOf(rate))].map(
			([bps, {length}]) => `${length} × ${formatRateBps(bps)}`,
		),
	);
