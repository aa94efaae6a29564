import {counted} from '../../../core/text.ts';
import type {Check} from '../check.types.ts';
import {CANNOT_START, failed, passed, unknown, withOutcomeTitle} from '../_outcome.ts';
import {causesValue, describeRowFindings} from '../_row-findings.ts';
import {describeRowEvidence, RUN_AGAIN} from '../_words.ts';
import {clusterHasFormed} from '../_premises.ts';
import {groupRowsIntoFindings} from '../../impact/findings.ts';
import {hasNothingToJudge} from '../../impact/nothing-to-judge.ts';
import {buildImpactTable} from '../../impact/table.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {staysDown} from '../../../outcome/severity.ts';
import {withStatus} from '../../../core/named-items.ts';
import {entriesForFailures, offer} from '../_acceptance.ts';

const TEXT = {
	survived: (rows: readonly Row[], others: number) =>
		`None of ${counted(rows.length, 'single failure')} costs more than the requirements allow. ${describeRowEvidence(rows)}` +
		(others === 0 ? '' : ` The requirements set no limit for ${counted(others, 'other failure')}.`),
};

export const requiredFailuresSurvived: Check = {
	id: 'required-failures-survived',
	titles: {
		pass: 'Guests survive every required failure',
		fail: 'Guests do not survive every required failure',
	},
	category: 'redundancy',
	source:
		'The design’s requirements (`purpose`, `survive`, `accept`), or the purpose that its guests suggest.',
	gate: true,
	premises: [clusterHasFormed],
	costs: 'rows',
	judge({network, runs}) {
		if (hasNothingToJudge(network)) {
			return unknown(
				'Nothing to judge: no two servers form a cluster, or share storage or an address.',
				'Add the other nodes and the `stack` to the design, or import corosync.conf and the files of every node.',
			);
		}
		const rows = buildImpactTable(network, runs);
		if (rows === null) {
			return CANNOT_START;
		}
		const broken = withStatus(rows, 'violated');
		const unclear = withStatus(rows, 'unclear');
		const accepted = withStatus(rows, 'accepted');
		const evidence = [...broken, ...unclear, ...rows][0]?.evidence ?? 'static';
		const values = {
			failures: rows.length,
			violated: broken.map(({id}) => id).join(', '),
			accepted: accepted.map(({id}) => id).join(', '),
			tried: rows.filter(row => row.runs.length > 0).length,
		};
		if (broken.length > 0) {
			const findings = groupRowsIntoFindings(broken, rows);
			return failed(
				{
					reason: describeRowFindings(findings),
					...offer(entriesForFailures(network, broken)),
				},
				{...values, causes: causesValue(findings)},
				evidence,
			);
		}
		if (unclear.length > 0) {
			return {
				...unknown(describeRowFindings(groupRowsIntoFindings(unclear, rows)), RUN_AGAIN, evidence),
				values,
			};
		}
		const outcome = passed(
			TEXT.survived(
				rows.filter(({status}) => status !== 'accepted'),
				accepted.length,
			),
			values,
			evidence,
		);
		const isAboutGuests =
			network.workload.services.length > 0 &&
			!rows.some(row => row.status === 'survived' && staysDown(row));
		return isAboutGuests
			? outcome
			: withOutcomeTitle('No failure costs more than the requirements allow', outcome);
	},
};
