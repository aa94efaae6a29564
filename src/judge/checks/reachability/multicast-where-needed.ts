import {uniq} from 'es-toolkit/array';
import {counted, listed, joined, oneOrMany} from '../../../core/text.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {forgetfulBridges} from '../../../model/network/queries/multicast-groups.ts';
import {multicastHearers} from '../../../model/network/queries/reach.ts';
import type {Check, CheckOutcome, Cost} from '../check.types.ts';
import {evidenceOfReadings, failed, forCluster, notApplicable, passed} from '../_outcome.ts';
import {listLinkProbes, type ProbeReading} from '../_probes.ts';
import {findReachCause} from '../_reach-causes.ts';
import {failsFor, pairName} from '../_costs.ts';
import {corosyncLinks, endsOfLinks} from '../_network.ts';
import {bug} from '../../../core/errors.ts';

const TEXT = {
	reaches: (networks: readonly string[]) => `Multicast reaches every node on ${listed(networks)}.`,
	forgotten: (bridges: readonly string[]) =>
		`Multicast stops 260 s after a node starts: ${listed(bridges)} ${oneOrMany(bridges, 'snoops', 'snoop')} on IGMP, and the network has no querier.`,
};

type UnheardPair = {readonly from: DeviceId; readonly to: DeviceId; readonly linkNumber: number};

export const multicastWhereNeeded: Check = {
	id: 'multicast-where-needed',
	titles: {
		pass: 'Multicast reaches every node',
		fail: 'Multicast does not reach every node',
	},
	category: 'reachability',
	source:
		'corosync.conf(5), transport udp: joins and messages go to a multicast group. Proxmox VE until 6 asked for multicast.',
	gate: true,
	costs: listCosts,
	judge: forCluster(({network, runs}, cluster) => {
		if (cluster.transport !== 'udp') {
			return notApplicable(`The transport ${cluster.transport} needs no multicast.`);
		}
		const answers = listLinkProbes(runs, 'multicast');
		const pairCount = answers.flatMap(({result}) => result.pairs).length;
		const found = pairCount === 0 ? judgeDesign(network) : judgeProbes(network, answers, pairCount);
		return found.status === 'pass' ? failIfMulticastStops(network, found) : found;
	}),
};

function judgeDesign(network: Network): CheckOutcome {
	const rings = corosyncLinks(network);
	const unheard = forecastUnheardPairs(network);
	const reason = TEXT.reaches(rings.map(({over}) => over));
	return unheard.length === 0
		? passed(reason, {deafPairs: 0})
		: failed(explain(network, unheard), {deafPairs: unheard.length});
}

/** Fails the check if multicast works at first but will stop, because of storm control or a missing IGMP querier. */
function failIfMulticastStops(network: Network, found: CheckOutcome): CheckOutcome {
	const rings = corosyncLinks(network);
	const throttling = listThrottlingSwitches(network);
	if (throttling.length > 0) {
		return failed({
			reason: `Storm control on ${listed(throttling)} drops corosync multicast: each joining node alone sends ${JOINS_PER_S} packets per second.`,
			remedy: `Raise the multicast limit on ${listed(throttling)} to several hundred packets per second.`,
		});
	}
	const forgetful = uniq(rings.flatMap(ring => forgetfulBridges(network, ring)));
	return forgetful.length === 0
		? found
		: failed({
				reason: TEXT.forgotten(forgetful),
				remedy: `Enable the IGMP querier on ${listed(forgetful)}, or disable snooping.`,
			});
}

/** The join messages that a node sends each second. corosync's join timer is 50 ms (exec/totemconfig.c). */
const JOINS_PER_S = 20;

/** Lists the switches on corosync's networks whose multicast limit is below what one node sends. */
function listThrottlingSwitches(network: Network): readonly DeviceId[] {
	const ends = endsOfLinks(corosyncLinks(network));
	const switches = network.segments
		.filter(({ports}) =>
			ports.some(({device, port}) => ends.some(end => end.device === device && end.port === port)),
		)
		.flatMap(segment => segment.switches);
	return uniq(switches).filter(id => {
		const device = deviceOf(network, id);
		const limit = device.kind === 'switch' ? device.stormControl?.multicastPacketsPerSecond : null;
		return typeof limit === 'number' && limit < JOINS_PER_S;
	});
}

function judgeProbes(
	network: Network,
	answers: readonly ProbeReading<'multicast'>[],
	pairCount: number,
): CheckOutcome {
	const evidence = evidenceOfReadings(answers);
	const unheard = answers.flatMap(({result}) =>
		result.pairs
			.filter(({heard}) => !heard)
			.map(({from, to}) => ({from, to, linkNumber: Number(result.path.slice('ring:'.length))})),
	);
	const beneath = describeTunnelRole(network);
	const values = {pairsAsked: pairCount, deafPairs: unheard.length};
	return unheard.length === 0
		? passed(
				`Multicast passed between all ${pairCount} ordered pairs of nodes${beneath}.`,
				values,
				evidence,
			)
		: failed(explain(network, unheard), values, evidence);
}

/** Adds that multicast passed through the tunnel, if the design has one and a provider forwards no multicast itself. */
function describeTunnelRole(network: Network): string {
	const isTunnelled = network.overlays.length > 0;
	const providers = network.devices.filter(
		device => device.kind === 'router' && !device.carriesMulticast,
	);
	return isTunnelled && providers.length > 0
		? `, through the tunnel; ${joined(providers.map(({id}) => id))} forwards none`
		: '';
}

function explain(
	network: Network,
	unheard: readonly UnheardPair[],
): {readonly reason: string; readonly remedy: string} {
	const [first] = unheard;
	const ring = corosyncLinks(network).find(({linkNumber}) => linkNumber === first?.linkNumber);
	if (first === undefined || ring === undefined) {
		bug('A pair that does not hear each other belongs to a ring.');
	}
	const cause = findReachCause(network, ring, [first.from, first.to]) ?? {
		sentence: `${first.to} does not receive it from ${first.from}, though nothing in the design blocks it`,
		remedy: 'Trace where the frames are dropped, with the multicast probe on the underlay.',
	};

	return {
		reason: `Multicast fails between ${counted(unheard.length, 'ordered pair')} of nodes: ${cause.sentence}.`,
		remedy: cause.remedy,
	};
}

function forecastUnheardPairs(network: Network): readonly UnheardPair[] {
	const {members = [], rings = []} = network.cluster ?? {};
	return rings.flatMap(ring =>
		members.flatMap(({device: from}) => {
			const hearers = multicastHearers(network, {ring, from});
			return members
				.filter(({device: to}) => to !== from && !hearers.has(to))
				.map(({device: to}) => ({from, to, linkNumber: ring.linkNumber}));
		}),
	);
}

function listCosts(network: Network): readonly Cost[] {
	return failsFor([
		...forecastUnheardPairs(network).map(({from, to}) => pairName(from, to)),
		...listThrottlingSwitches(network),
		...corosyncLinks(network).flatMap(ring => forgetfulBridges(network, ring)),
	]);
}
