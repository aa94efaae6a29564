import {maxOf} from '../../../core/lists.ts';
import {sharedStoresOf} from '../../../engines/interface/workload-state.ts';
import {CANNOT_START, failed, passed, withOutcomeTitle} from '../_outcome.ts';
import {roundedMs} from '../_words.ts';
import type {Check} from '../check.types.ts';
import {storageOutages, joinRowTitles} from './_storage-outages.ts';
import {buildImpactTable} from '../../impact/table.ts';
import {about} from '../../../outcome/disruptions.ts';
import {longestPassingMs} from '../../../outcome/rows.ts';
import {damagesData} from '../../../outcome/severity.ts';
import {NO_SHARED_STORAGE} from '../_nothing-to-check.ts';

const DIVERGES = 'No required failure stops all of the shared storage, but its data is at risk';

export const storageThroughEverySingleFailure: Check = {
	id: 'storage-through-every-single-failure',
	titles: {
		pass: 'Shared storage survives every required failure',
		fail: 'A single failure stops shared storage',
	},
	category: 'storage',
	source:
		'Ceph: without a quorum of monitors no client finds its data. Gluster: ' +
		'without client quorum no file is written. iSCSI (RFC 3720): a disk is there while a session to its target is.',
	gate: false,
	costs: 'rows',
	judge(input) {
		if (sharedStoresOf(input.network).length === 0) {
			return NO_SHARED_STORAGE;
		}
		const outages = storageOutages(input, () => true);
		if (outages === null) {
			return CANNOT_START;
		}
		const rows = buildImpactTable(input.network, input.runs) ?? [];
		const pausesMs = rows.map(({outcome}) =>
			longestPassingMs(about(outcome.disruptions, 'storage')),
		);
		const values = {
			runs: new Set(rows.flatMap(({runs}) => runs)).size,
			lost: outages.all.length,
			longestMs: roundedMs(maxOf(pausesMs, 0)),
		};
		const [first] = outages.violated;
		const reason = `Shared storage stops with the failure of ${joinRowTitles(outages.violated)}.`;
		if (first !== undefined) {
			return failed({reason}, values, first.evidence);
		}
		// Copies that diverge have a check of their own, but such storage has not survived.
		return rows.some(({outcome}) => about(outcome.disruptions, 'storage').some(damagesData))
			? withOutcomeTitle(DIVERGES, passed(`${DIVERGES}.${outages.note}`, values))
			: passed(
					'Shared storage is usable after every failure that it has to survive.' + outages.note,
					values,
				);
	},
};
