/** Sets `harm` on the findings that no shortened list may leave out: those that put data at risk, stop every guest, or name a hidden dependency. */
import type {Network} from '../../../model/network/network.types.ts';
import type {CheckId} from '../../../model/network/check-ids.ts';
import {damagesData, readEffect, type Row, takesEveryGuest} from '../../impact/index.ts';
import type {CheckResult} from '../result.types.ts';
import type {FindingDraft} from './draft.ts';
import type {Finding} from './schema.ts';
import {readOutcomeFlags} from '../../checks/_flags.ts';
import {readCheckFigures} from '../../checks/_figures.ts';

type Harm = NonNullable<Finding['harm']>;

/** The kind of harm that each check means when it fails. Checks about split brain are not listed, because all of them put data at risk. */
const HARM_OF_CHECK: Readonly<Record<string, Harm | undefined>> = {
	'shared-disks-protected': 'data',
	'ceph-keeps-two-copies': 'data',
	'failover-keeps-writes': 'data',
	'backup-outside-cluster': 'data',
	'fencing-race': 'every-guest',
	'token-vs-watchdog': 'every-guest',
	'qdevice-vs-sbd': 'every-guest',
	'switching-vs-watchdog': 'every-guest',
	'hung-storage-vs-watchdog': 'every-guest',
	'resets-leave-a-cluster': 'every-guest',
	'services-outlive-their-storage': 'every-guest',
	'cold-start-order': 'every-guest',
	'spare-links': 'hidden-dependency',
} satisfies Partial<Record<CheckId, Harm>>;

function classifyCheck({id, category, status, values}: CheckResult): Harm | undefined {
	if (status !== 'fail') {
		return status === 'unknown' && id === 'spare-links' ? 'hidden-dependency' : undefined;
	}
	if (category === 'split-brain') {
		return 'data';
	}
	if (
		readOutcomeFlags({values}).resetsNodes === true ||
		readOutcomeFlags({values}).isEveryLink === true
	) {
		return 'every-guest';
	}
	return readCheckFigures({values}).sharedPort === undefined
		? HARM_OF_CHECK[id]
		: 'hidden-dependency';
}

function classifyRow({workload}: Network, row: Row): Harm | undefined {
	const {dataLost, guests, usersOutage} = readEffect(row);
	if (damagesData(row) || dataLost.dataLostUnbounded === true) {
		return 'data';
	}
	const total = workload.services.length;
	// `takesEveryGuest` leaves out a quick restart of all guests, because that meets the requirements. It still counts here.
	const restartsAll = guests.restarted?.count === total && usersOutage?.isOwnSwitch !== true;
	return takesEveryGuest(row, total) || restartsAll ? 'every-guest' : undefined;
}

const WORST_FIRST: readonly Harm[] = ['data', 'every-guest', 'hidden-dependency'];

export function withHarm(
	network: Network,
	drafts: readonly FindingDraft[],
	{rows, results}: {readonly rows: readonly Row[]; readonly results: readonly CheckResult[]},
): readonly FindingDraft[] {
	const harms = new Map([
		...rows.map(row => [row.id, classifyRow(network, row)] as const),
		...results.map(check => [check.id, classifyCheck(check)] as const),
	]);
	return drafts.map(draft => {
		const draftHarms = [
			draft.harm,
			...[...draft.failures, ...draft.checks].map(id => harms.get(id)),
		];
		const harm = WORST_FIRST.find(kind => draftHarms.includes(kind));
		return harm === undefined ? draft : {...draft, harm};
	});
}
