/**
 * What each failure does to each guest, with a line for each pair (RFC 4180). A failure that touches no guest has one line without a guest.
 *
 *   failure,title,status,quorum,guest,outcome,seconds,isLowerBound,dataLostSeconds,cause,evidence
 *   server:pve1,node pve1,survived,holds,vm1,restarted,190,false,,,simulated
 */
import type {ReportFormat} from '../report.types.ts';
import {csvText, type CsvValue} from './_csv.ts';
import {
	chooseEffectColumn,
	quorumCell,
	type ShortCell,
	workloadCell,
} from '../../outcome/words/short-cells.ts';
import {nameSilentGroup, silentQuorumCell} from '../summary/silent.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {fateOf, isLowerBound, listFates, toInterruption} from '../../outcome/fates.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {recoversByItself} from '../../outcome/severity.ts';
import {listNames} from '../../outcome/words/guest-names.ts';
import {describeCause} from '../../outcome/words/shown-causes.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

const COLUMNS = [
	'failure',
	'title',
	'status',
	'quorum',
	'guest',
	'outcome',
	'seconds',
	'isLowerBound',
	'dataLostSeconds',
	'cause',
	'evidence',
];

const OUTSIDE = 'not in the verdict';

export const failures: ReportFormat = {
	id: 'failures',
	fileName: 'failures.csv',
	title: 'What each failure does to each guest, for a spreadsheet',
	render: ({result: {consequences: rows, silentFailures, cards, subjects}, network}) => {
		const column = chooseEffectColumn(subjects, network.workload.services.length);
		const linesOf = (row: Row, names: readonly CsvValue[], quorum: ShortCell) => {
			const start = [...names, subjects.quorum === 'none' ? '' : quorum.join('; ')];
			const guests = listFates(row).flatMap(entry => describeGuests(entry, row));
			const workload = column === null ? '' : workloadCell([row], column).join('; ');
			const untouched = [null, workload, null, null, null, null, EVIDENCE_TAGS[row.evidence]];
			return (guests.length === 0 ? [untouched] : guests).map(cells => [...start, ...cells]);
		};
		const outright = (row: Row, status: string) =>
			linesOf(row, [row.id, row.title, status], quorumCell([row]));
		return csvText([
			COLUMNS,
			...rows.flatMap(row => outright(row, row.status)),
			...silentFailures.flatMap(row =>
				linesOf(
					row,
					[`${row.id}/${row.silent.way}`, nameSilentGroup([row], [row]), OUTSIDE],
					silentQuorumCell([row]),
				),
			),
			...(cards?.failures ?? []).flatMap(({row}) => outright(row, OUTSIDE)),
		]);
	},
};

/** Guests that a saved result has only counted share one line without a name. */
function describeGuests(entry: Disruption, row: Row): readonly (readonly CsvValue[])[] {
	const fate = fateOf(entry);
	const interruption = recoversByItself(entry) ? toInterruption(entry, row) : null;
	const names = listNames([entry]);
	return (names.length === 0 ? [null] : names).map(name => [
		name,
		entry.state === 'unreachable' && fate !== 'restarted' ? entry.state : fate,
		secondsOf(interruption?.lastsMs),
		interruption && isLowerBound(interruption),
		entry.dataLostUnbounded === true ? 'unbounded' : secondsOf(entry.dataLostMs),
		interruption ? '' : describeCause(entry, row),
		EVIDENCE_TAGS[entry.evidence],
	]);
}

const secondsOf = (ms?: number): number | null => (ms === undefined ? null : Math.ceil(ms / 1000));
