/** Finds the settings that the logs show to be wrong or different from the design. */
import {compact} from 'es-toolkit/array';
import {memberVotes} from '../../../model/network/queries/votes.ts';
import {quorumFor} from '../../../model/cluster/votequorum/forecast.ts';
import {quorumConfigOf} from '../../../model/cluster/votequorum/section.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import {isKind} from '../reading/lines.ts';
import {sentenceOf} from '../wording/describe.ts';
import {findCauseRemedies} from '../wording/remedies.ts';

export function findWrongSettings({cluster}: Network, log: ClusterLog): readonly string[] {
	const {observations} = log;
	const complaints = [
		log.ofKind('settings-refused')[0],
		log.ofKind('key-differs')[0],
		log.ofKind('mtu-differs').find(({size}) => size !== undefined),
	];
	return [
		...compact(complaints).map(line =>
			[sentenceOf(log, line), ...findCauseRemedies({cause: line.kind, atMs: line.atMs}, log)].join(
				' ',
			),
		),
		...(cluster === null
			? []
			: [
					...tokenLine(cluster.totem.effectiveTokenMs, observations),
					...votesLine(cluster, observations),
				]),
	];
}

function tokenLine(designMs: number, observations: readonly Observation[]): readonly string[] {
	const lost = observations.find(
		({kind, ms}) => kind === 'token-lost' && ms !== undefined && Math.abs(ms - designMs) > 1,
	);
	return lost?.ms === undefined
		? []
		: [
				`corosync waited ${formatDurationMs(lost.ms)} for the token, and by the design it waits ${formatDurationMs(designMs)}: ` +
					`${lost.ms < designMs ? 'shorter pauses are enough to lose it' : 'failures take longer to be noticed'}. ` +
					'Compare token and token_coefficient.',
			];
}

type Cluster = NonNullable<Network['cluster']>;

/** Whether quorum is a plain majority of votes, without a QDevice or one of votequorum's special options. */
const isPlain = ({quorum, qdevice}: Cluster): boolean =>
	qdevice === null &&
	!quorum.twoNode &&
	!quorum.autoTieBreaker &&
	!quorum.lastManStanding &&
	!quorum.allowDownscale;

function votesLine(cluster: Cluster, observations: readonly Observation[]): readonly string[] {
	const config = quorumConfigOf(cluster);
	if (!config.ok || !isPlain(cluster)) {
		return [];
	}
	const {members} = cluster;
	const all = memberVotes(members);
	const needed = quorumFor(config.config).quorumVotes;
	const mismatches = observations.flatMap(({kind, node, nodes = []}, index) => {
		const hasQuorum = kind === 'membership' ? quorumAfter(observations, index) : null;
		const votes = memberVotes(members.filter(({nodeid}) => nodes.includes(nodeid)));
		return hasQuorum === null || votes === 0 || hasQuorum === votes >= needed
			? []
			: [
					hasQuorum
						? `${node} kept quorum with ${votes} of ${all} votes, which the design does not give it: two_node or a lower expected_votes is set.`
						: `${node} lost quorum with ${votes} votes, of which ${needed} are enough by the design: expected_votes is higher.`,
				];
	});
	return mismatches.slice(0, 1);
}

/** A line about quorum belongs to a membership if it follows within this time. */
const COUNTED_WITHIN_MS = 2500;

/** Whether a node had quorum in a membership, or `null` if its log does not say. */
function quorumAfter(observations: readonly Observation[], index: number): boolean | null {
	const {node, atMs = 0} = observations[index] ?? {};
	const nodeLines = observations
		.slice(index + 1)
		.filter(line => line.node === node && line.atMs - atMs <= COUNTED_WITHIN_MS);
	const quorumLine = nodeLines.find(isKind('quorum', 'quorum-lost'));
	return quorumLine === undefined ? null : quorumLine.kind === 'quorum';
}
