import {counted, listed, oneOrMany} from '../../../core/text.ts';
import type {Check} from '../check.types.ts';
import {CANNOT_START, failed, forCluster, passed, withOutcomeTitle} from '../_outcome.ts';
import {requirementsFor} from '../_requirements.ts';
import {describeRowEvidence} from '../_words.ts';
import {clusterHasFormed} from '../_premises.ts';
import {withoutRepeatedKind} from '../../../outcome/words/failure-names.ts';
import {buildImpactTable} from '../../impact/table.ts';
import {losesQuorum} from '../../../outcome/quorum.ts';
import {isCombination} from '../../../outcome/rows.ts';

const TEXT = {
	stopped: (lost: readonly string[], failures: number) =>
		`${lost.length} of ${counted(failures, 'single failure')} ${oneOrMany(lost, 'stops', 'stop')} the cluster: ${listed(lost)}.`,
	survived: (lost: readonly string[], failures: number, evidence: string) =>
		`Quorum holds in ${failures - lost.length} of ${counted(failures, 'single failure')}` +
		`${lost.length === 0 ? '' : `, and is lost with ${listed(lost)}`}. ${evidence}`,
};

export const quorumThroughEverySingleFailure: Check = {
	id: 'quorum-through-every-single-failure',
	titles: {
		pass: 'Quorum holds in every required failure',
		fail: 'A single failure stops the cluster',
	},
	category: 'quorum',
	source:
		'votequorum(5): quorum is more than half of the expected votes. One failure that costs it stops the whole cluster.',
	gate: false,
	premises: [clusterHasFormed],
	costs: 'rows',
	judge: forCluster(({network, runs}) => {
		const rows = buildImpactTable(network, runs);
		if (rows === null) {
			return CANNOT_START;
		}
		const failures = rows.filter(row => row.class !== 'cold-start' && !isCombination(row));
		const lost = failures.filter(row => row.status === 'violated' && losesQuorum(row));
		const evidence = lost[0]?.evidence ?? failures[0]?.evidence ?? 'static';
		const values = {
			failures: failures.length,
			survived: failures.length - failures.filter(losesQuorum).length,
			confirmedByRuns: failures.filter(({runs: shown}) => shown.length > 0).length,
			lost: failures
				.filter(row => row.status !== 'accepted' && losesQuorum(row))
				.map(({id}) => id)
				.join(', '),
		};
		if (lost.length > 0) {
			// The count covers every row that loses quorum, and those that block are named first.
			const stopping = [
				...lost,
				...failures.filter(row => losesQuorum(row) && !lost.includes(row)),
			];
			const reason = TEXT.stopped(stopping.map(withoutRepeatedKind), failures.length);
			return failed({reason}, values, evidence);
		}
		const pair = rows.filter(isCombination).find(losesQuorum);
		if (pair !== undefined) {
			const required = requirementsFor(network, 'failures-survived')
				.map(({text}) => text)
				.join(', ');
			return failed(
				{
					reason: `The failure of ${pair.title} stops the cluster; required: ${required}.`,
					remedy: 'Add nodes, so that more than half of the votes remain after any two failures.',
				},
				values,
			);
		}
		const allowed = failures.filter(losesQuorum).map(withoutRepeatedKind);
		const outcome = passed(
			TEXT.survived(allowed, failures.length, describeRowEvidence(failures)),
			values,
			evidence,
		);
		return allowed.length === 0
			? outcome
			: withOutcomeTitle('Quorum is lost only where it is not required', outcome);
	}),
};
