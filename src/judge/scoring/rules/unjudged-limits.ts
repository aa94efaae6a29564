/** Reports each limit of the owner's that no check has used. Like a limit whose answer is unknown, it keeps the verdict open. */
import type {CheckResult} from '../result.types.ts';
import {FAILURES_JUDGED_MAX, failuresDemanded} from '../../impact/combinations.ts';
import type {Facts, Rule} from './rule.types.ts';
import {type Flaw, question} from '../findings/flaw.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {findById} from '../../../core/named-items.ts';
import {formatCommand} from '../../../core/design-commands.ts';
import {groupBy} from '../../../core/group-by.ts';
import {isOwnersLimit, isRttGate} from '../../../model/network/rtt-gate.ts';
import {joined, oneOrMany} from '../../../core/text.ts';
import type {CheckId} from '../../../model/network/check-id.types.ts';

/** Why a limit was not used, and what to do instead of removing it. */
type Obstacle = {readonly why: string; readonly instead: string};

const NO_COROSYNC: Obstacle = {why: 'the design has no corosync', instead: 'Add `stack.corosync`'};

const DESCRIBE_STORAGE = 'Describe the shared storage under `stack`';

/** The check that judges each metric, and what a design lacks if that check does not apply. */
const JUDGES: Readonly<
	Record<Exclude<Requirement['metric'], 'failures-survived'>, Obstacle & {readonly check: CheckId}>
> = {
	rtt: {check: 'ring-latency', ...NO_COROSYNC},
	jitter: {check: 'ring-jitter', ...NO_COROSYNC},
	loss: {check: 'packet-loss', ...NO_COROSYNC},
	'multicast-loss': {check: 'multicast-loss', ...NO_COROSYNC},
	outage: {check: 'outage-after-fault', ...NO_COROSYNC},
	'service-away': {
		check: 'service-away-after-fault',
		why: 'no guest is restarted on another node',
		instead: 'Mark the guests `highlyAvailable`',
	},
	'storage-rtt': {
		check: 'storage-latency',
		why: 'no write waits for the network',
		instead: DESCRIBE_STORAGE,
	},
};

const GATE_WITHOUT_COROSYNC = {
	check: 'storage-latency',
	why: 'the design has no corosync, and no write waits for the network',
	instead: DESCRIBE_STORAGE,
} as const;

export const limitsJudged: Rule = {
	id: 'unjudged',
	titles: {pass: 'Each limit of the owner’s is judged'},
	category: 'configuration',
	source: 'The design’s `requirements.lines` and `maxRtt`, and `--max-rtt`.',
	gate: true,
	find: findUnjudged,
};

function findUnjudged({network, checks: results}: Facts): readonly Flaw[] {
	const unjudged = network.requirements.lines.filter(isOwnersLimit).flatMap(limit => {
		const obstacle = findObstacle(limit, network, results);
		return obstacle === null ? [] : {limit, ...obstacle};
	});
	return [...groupBy(unjudged, ({why}) => why).values()].map(group => {
		const [{limit, why, instead}] = group;
		const names = group.map(entry => `\`${asWritten(entry.limit)}\``);
		return question({
			id: `unjudged:${isRttGate(limit) ? 'max-rtt' : limit.metric}`,
			cause: 'unjudged-limit',
			state: 'blocks',
			title: 'A limit of yours was not judged',
			reason: `No check could use ${joined(names)}: ${why}.`,
			remedy: `${instead}, or remove ${oneOrMany(names.length, 'the limit', 'the limits')}.`,
		});
	});
}

function findObstacle(
	limit: Requirement,
	network: Network,
	results: readonly CheckResult[],
): Obstacle | null {
	if (limit.metric === 'failures-survived') {
		return findObstacleToFailureCount(failuresDemanded(limit), network);
	}
	const judge =
		isRttGate(limit) && network.cluster === null ? GATE_WITHOUT_COROSYNC : JUDGES[limit.metric];
	const check = findById(results, judge.check);
	return check?.status === 'not-applicable' && check.awaits !== 'repair' ? judge : null;
}

function findObstacleToFailureCount(count: number, {requirements, file}: Network): Obstacle | null {
	const {purpose, written} = requirements.survival;
	if (count > 0 && purpose === 'none' && written === undefined) {
		return {why: 'the purpose `none` accepts every failure', instead: 'State another `purpose`'};
	}
	return count > FAILURES_JUDGED_MAX
		? {
				why: 'a verdict covers at most two failures at once',
				instead: `Ask for two, and try three with \`${formatCommand('explore', {file})} --depth 3\``,
			}
		: null;
}

function asWritten({origin, value, text}: Requirement): string {
	if (origin === 'max-rtt-flag') {
		return `--max-rtt ${value}ms`;
	}
	return origin === 'max-rtt-key' ? `maxRtt: ${value}ms` : text;
}
