/** The ways to make room for all guests: the static scheduler, another spread, node rules, and the least memory that these leave to buy. */
import {difference, uniqBy} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {freeMemoryBytes} from '../../../model/workload/capacity.ts';
import {largestFirst, togetherSets} from '../../../model/workload/ha-rules.ts';
import {pilesUpInRollingReboot, withGuestsAt} from '../../../model/workload/maintenance.ts';
import {overflowsInAnyOrder} from '../../../model/workload/other-orders.ts';
import {fatesWithout, lacksMemory, loadsAfter} from '../../../model/workload/placement.ts';
import {isStatic, withStaticScheduler} from '../../../model/workload/scheduler.ts';
import {forecastResetNodes} from '../../../outcome/forecast/guests.ts';
import {listRestartLosses} from '../../impact/memory-left.ts';
import {buildImpactTable} from '../../impact/table.ts';
import {type CausedLoss, findCausedLosses} from '../_caused-losses.ts';
import {hostMemoryMargins} from './_few-replicas.ts';
import {
	createPacker,
	findLayout,
	GUESTS_CHANGED_MAX,
	type Layout,
	type Lost,
	pack,
} from './_packing.ts';
import {withMemory} from './_loads.ts';
import {withStatus} from '../../../core/named-items.ts';

export type Arrangement = Layout & {
	readonly isStatic: boolean;
	/** The guests that get a node rule, as they are with it. */
	readonly ruled: readonly Guest[];
};

const knownArrangements = memoize<Network, Map<string, readonly Arrangement[]>>(() => new Map());

/** Lists the arrangements in which the HA manager's own placement overfills no node, in these failures and in all that it survives so far. */
export function listArrangements(
	network: Network,
	causedLosses: readonly CausedLoss[],
): readonly Arrangement[] {
	// Memory that is overcommitted before anything fails is planned together with the failures.
	const rows = buildImpactTable(network, []) ?? [];
	const violated = withStatus(rows, 'violated');
	const wanted =
		causedLosses.length > 0
			? causedLosses
			: findCausedLosses(network, violated, true).filter(({cause}) => cause === 'memory');
	const failing = wanted
		.flatMap(({after}) => after ?? [])
		.map(after => {
			const reset = forecastResetNodes(network, after);
			return memberIds(network).filter(node => after.dead.has(node) || reset.has(node));
		});
	const known = knownArrangements(network);
	const key = failing.join(';');
	if (!known.has(key)) {
		const surviving = listRestartLosses(network, rows).filter(
			lost => !lacksMemory(fatesWithout(network, lost)),
		);
		known.set(key, arrange(network, uniqBy([...failing, ...surviving], String)));
	}
	return known.get(key) ?? [];
}

function arrange(design: Network, losses: readonly Lost[]): readonly Arrangement[] {
	const packer = createPacker(design, losses);
	const layout = findLayout(packer);
	if (layout === null) {
		return [];
	}
	// If it can, it leaves room for the most that a host may keep for itself, so that no question about that remains.
	const margins = hostMemoryMargins(design);
	const roomy = pack(packer, layout, margins);
	const isRoomy = roomy.lackingBytes === 0;
	const {targets} = isRoomy ? roomy : pack(packer, layout);

	const fitsSafely: Test = (network, lost) =>
		leavesFree(network, lost, isRoomy ? margins : undefined) &&
		(isStatic(network) || fitsWhereverSent(network, lost, targets)) &&
		overflowsInAnyOrder(network, lost).length === 0;
	const laidOut = withMemory(
		withGuestsAt(design, layout.moves),
		(node, bytes) => layout.sizes.get(node) ?? bytes,
	);
	const listBy = (test: Test): readonly Arrangement[] =>
		[laidOut, withStaticScheduler(laidOut), addRules(laidOut, {losses, targets, test})]
			.filter(network => network !== null)
			.filter(network => losses.every(lost => test(network, lost)) && !pilesUp(network))
			.map(network => ({
				...layout,
				isStatic: isStatic(network) && !isStatic(design),
				ruled: network.workload.services.filter(
					guest => !laidOut.workload.services.includes(guest),
				),
			}))
			.filter(({moves, ruled}) => moves.size + ruled.length <= GUESTS_CHANGED_MAX);
	const safe = listBy(fitsSafely);
	return safe.length > 0 ? safe : listBy(leavesFree);
}

type Test = (network: Network, lost: Lost) => boolean;

const leavesFree = (
	network: Network,
	lost: Lost,
	margins?: ReadonlyMap<DeviceId, number>,
): boolean =>
	[...loadsAfter(network, fatesWithout(network, lost))].every(
		([node, {freeBytes}]) => lost.includes(node) || freeBytes >= (margins?.get(node) ?? 0),
	);

/** One more guest anywhere can send a guest to another of its equal nodes, so each of them has to have room for it. */
const fitsWhereverSent = (network: Network, lost: Lost, targets: Goal['targets']): boolean =>
	network.workload.services
		.filter(({name, server}) => lost.includes(server) && targets.has(name))
		.every(({tiers, memoryBytes}) =>
			(tiers.map(tier => difference(tier, lost)).find(tier => tier.length > 0) ?? []).every(
				node => freeMemoryBytes(network, node) >= memoryBytes,
			),
		);

/** Only a guest without failback stays away after its node's reboot. */
const pilesUp = (network: Network): boolean =>
	network.workload.services.some(guest => guest.isFailbackOff) && pilesUpInRollingReboot(network);

type Goal = {
	readonly losses: readonly Lost[];
	readonly targets: ReadonlyMap<string, DeviceId>;
	readonly test: Test;
};

/** Gives the largest guests of each failure a rule for their target, until the scheduler finds room for the others. Returns `null` if none needs one. */
function addRules(laidOut: Network, {losses, targets, test}: Goal): Network | null {
	const sets = togetherSets(laidOut);
	let network = laidOut;
	for (const lost of losses) {
		const waiting = laidOut.workload.services
			.filter(({name, server}) => lost.includes(server) && targets.has(name))
			.sort(largestFirst);
		// Each round adds more rules, so that many guests take few rounds.
		for (let round = 0; waiting.length > 0 && !test(network, lost); round++) {
			const next = waiting.splice(0, Math.max(1, round - 1));
			const services = network.workload.services.map(guest =>
				next.some(one => one === guest || (sets.get(one.name) ?? []).includes(guest))
					? withRule(
							guest,
							targets.get(guest.name) ?? guest.server,
							sets.get(guest.name)?.length === 1,
						)
					: guest,
			);
			network = {...network, workload: {...network.workload, services}};
		}
	}
	return network === laidOut ? null : network;
}

/** The guest prefers its own node, then the target, and then the others as before. Proxmox VE refuses priorities for guests that stay together. */
function withRule(guest: Guest, target: DeviceId, isAlone: boolean): Guest {
	const named = [guest.server, target];
	const rest = guest.tiers.map(tier => difference(tier, named)).filter(tier => tier.length > 0);
	return isAlone
		? {...guest, tiers: [[guest.server], [target], ...rest], failback: true, nodeRule: 'ranked'}
		: {...guest, tiers: [named, ...rest], nodeRule: 'flat'};
}
