import {listed} from '../../../core/text.ts';
import {qdeviceConfigOf} from '../../../model/cluster/qdevice/config.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {QuorumConfigWarningCode} from '../../../model/cluster/votequorum/config.types.ts';
import {quorumConfigOf} from '../../../model/cluster/votequorum/section.ts';
import type {Check} from '../check.types.ts';
import {failsFor} from '../_costs.ts';
import {failed, forCluster, passed} from '../_outcome.ts';
import {mayFenceInLoop} from '../../../model/network/queries/fencing.ts';
import {listWeightedNodes} from '../_network.ts';
import {adviseOneVote, WAIT_FOR_PEER} from '../_words.ts';

const TEXT = {
	weighted: (nodes: string) => ({
		reason: `The QDevice does not start and gives no vote, because it needs every node to have exactly one vote. That is not so for ${nodes}.`,
		remedy: adviseOneVote(nodes),
	}),
	deviceRefused: (message: string) => ({
		reason: `The QDevice does not start and gives no vote: ${message}`,
		remedy: 'Give the QDevice one vote.',
	}),
	changed: (messages: readonly string[]) =>
		`corosync overrides the configuration: ${messages.join(' ')}`,
};

export const quorumConfiguration: Check = {
	id: 'quorum-configuration',
	titles: {
		pass: 'All votequorum options take effect',
		fail: 'Some votequorum options do not take effect, or are unsafe',
	},
	category: 'configuration',
	source:
		'corosync 3.1.7, exec/votequorum.c:1337-1537: options that exclude, imply or disable each other. ' +
		'votequorum(5): last_man_standing needs wait_for_all in a high availability cluster, and two_node turns it on.',
	gate: false,
	costs: ({cluster}) => failsFor(cluster ? listFlawedOptions(cluster) : []),
	judge: forCluster((_, cluster) => {
		const result = quorumConfigOf(cluster);
		if (!result.ok) {
			const {message, remedy} = result.error;
			return failed({reason: `corosync refuses to start: ${message}`, remedy, gate: true});
		}
		const refusal = deviceRefusal(cluster);
		if (refusal !== null) {
			return {...failed(refusal), gate: true};
		}
		if (mayFenceInLoop(cluster)) {
			return failed(
				{
					reason:
						'With `two_node` and `wait_for_all: 0`, a fenced node that boots while it is still cut off has quorum alone, and fences the survivor. ' +
						'That fence loop needs fencing by reboot and a cluster that starts at boot.',
					gist: 'With `wait_for_all: 0`, a fenced node that boots while cut off can fence the survivor.',
					remedy: WAIT_FOR_PEER,
					title: 'Two nodes can fence each other in a loop',
					flaw: 'fence-loop',
				},
				{warnings: 1},
			);
		}
		const warnings = result.warnings.filter(({code}) => WARNED_OPTIONS[code] !== null);
		const [first] = warnings;
		if (first === undefined && cluster.quorum.lastManStanding && !result.config.waitForAll) {
			return failed(
				{
					reason:
						'`last_man_standing` lowers the votes needed for quorum as nodes leave. ' +
						'Without `wait_for_all`, nodes that boot meanwhile can form a second cluster with quorum.',
					remedy: 'Remove `last_man_standing`, or at least set `wait_for_all: 1` beside it.',
				},
				{warnings: 1},
			);
		}
		return first === undefined
			? passed('Corosync neither refuses nor overrides any of them.', {warnings: 0})
			: failed(
					{
						reason: TEXT.changed(warnings.map(({message}) => message)),
						remedy: 'Remove the options that have no effect, or the ones that disable them.',
					},
					{warnings: warnings.length},
				);
	}),
};

/** The option that each warning is about. Whoever sets two_node also chooses wait_for_all. */
const WARNED_OPTIONS: Readonly<Record<QuorumConfigWarningCode, string | null>> = {
	'two-node-implies-wait-for-all': null,
	'two-node-disabled-by-auto-tie-breaker': 'two_node',
	'auto-tie-breaker-disabled-on-odd-votes': 'auto_tie_breaker',
	'auto-tie-breaker-node-invalid': 'auto_tie_breaker',
	'auto-tie-breaker-node-without-auto-tie-breaker': 'auto_tie_breaker_node',
	'allow-downscale-implies-expected-votes-tracking': 'allow_downscale',
	'last-man-standing-disabled-by-votes': 'last_man_standing',
};

function listFlawedOptions(cluster: Cluster): readonly string[] {
	const result = quorumConfigOf(cluster);
	const waitsForAll = result.ok ? result.config.waitForAll : cluster.quorum.waitForAll === true;
	return [
		result.ok ? null : 'corosync’s start',
		deviceRefusal(cluster) && 'the QDevice',
		mayFenceInLoop(cluster) ? 'wait_for_all' : null,
		cluster.quorum.lastManStanding && !waitsForAll ? 'last_man_standing' : null,
		...result.warnings.map(({code}) => WARNED_OPTIONS[code]),
	].filter(option => option !== null);
}

function deviceRefusal(cluster: Cluster): {reason: string; remedy: string} | null {
	const result = qdeviceConfigOf(cluster);
	if (result === null || result.ok) {
		return null;
	}
	const weighted = listWeightedNodes(cluster);
	return result.error.code === 'ffsplit-needs-one-vote-a-node'
		? TEXT.weighted(listed(weighted))
		: TEXT.deviceRefused(result.error.message);
}
