import {counted} from '../../../core/text.ts';
import type {Check} from '../check.types.ts';
import {CANNOT_START, failed, forCluster, passed} from '../_outcome.ts';
import {causesValue, describeRowFindings} from '../_row-findings.ts';
import {clusterHasFormed} from '../_premises.ts';
import {groupRowsIntoFindings} from '../../impact/findings.ts';
import {isOnlySite} from '../../impact/risk-state.ts';
import {buildImpactTable} from '../../impact/table.ts';
import {isCombination, isSinglePoint} from '../../../outcome/rows.ts';

const TEXT = {
	none: (failures: number, site?: string) =>
		`None of ${counted(failures, 'single failure')} stops more than the failed ` +
		`component and what runs on it${site === undefined ? '' : `, except ${site}, which holds every node`}.`,
};

export const singlePointsOfFailure: Check = {
	id: 'single-points-of-failure',
	titles: {
		pass: 'No described part is a single point of failure',
		fail: 'Single points of failure',
	},
	category: 'redundancy',
	source: 'A cluster is built to survive the loss of any one node, cable, switch or tunnel.',
	gate: false,
	premises: [clusterHasFormed],
	costs: 'rows',
	judge: forCluster(({network, runs}) => {
		const rows = buildImpactTable(network, runs);
		if (rows === null) {
			return CANNOT_START;
		}
		const single = rows.filter(row => isSinglePoint(row) && !isOnlySite(network, row));
		const site = rows.find(row => isOnlySite(network, row));
		const findings = groupRowsIntoFindings(single, rows);
		const evidence = single[0]?.evidence ?? 'static';
		const values = {
			count: single.length,
			domains: single.map(({id}) => id).join(', '),
		};
		return single.length === 0
			? passed(
					TEXT.none(
						rows.filter(row => row.class !== 'cold-start' && !isCombination(row)).length,
						site?.title,
					),
					values,
					evidence,
				)
			: failed(
					{reason: describeRowFindings(findings)},
					{...values, causes: causesValue(findings)},
					evidence,
				);
	}),
};
