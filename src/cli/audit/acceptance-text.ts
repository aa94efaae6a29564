/** Formats the result of an acceptance test for a terminal. */
import {groupBy} from '../../core/group-by.ts';
import type {Acceptance, AcceptanceCheck} from '../../operations/acceptance/acceptance.types.ts';
import {HOW_TO_READ} from '../../operations/acceptance/checks/networks.ts';
import {resultText, formatUtcMinute} from '../../operations/acceptance/words.ts';
import {list, table, text} from '../../report/document/blocks.ts';
import type {TableRow} from '../../report/document/document.types.ts';
import {documentText} from '../../report/document/terminal.ts';
import {NOT_MEASURED} from '../../operations/acceptance/checks/_check.ts';

const TONES = {pass: 'pass', fail: 'fail', unmeasured: 'unknown'} as const;

export function acceptanceText(acceptance: Acceptance, width: number): string {
	const {headline, design, measuredAt, checks, findings, notes, notCovered} = acceptance;
	const rows = [...groupBy(checks, ({network}) => network)].flatMap(([network, networkChecks]) => [
		...(network === null ? [] : [[network, '', '']]),
		...networkChecks.map(rowOf),
	]);
	const blocks = [
		list([
			...findings.map(finding => ({tone: TONES[finding.status], text: finding.text})),
			...notes.map(note => ({tone: 'risk', text: note}) as const),
		]),
		table(['Check', 'Designed', 'Measured'], rows),
		text(`Not covered: ${notCovered.join('; ')}.`),
	];
	const meta = `${design.title}, measured ${formatUtcMinute(measuredAt)}. ${HOW_TO_READ}`;
	return documentText({title: headline, meta, blocks}, {width, colour: false});
}

function rowOf(check: AcceptanceCheck): TableRow {
	const {status, title, designed, measured} = check;
	const isPlain = status === 'pass' || measured === NOT_MEASURED;
	return {
		tone: TONES[status],
		cells: [title, designed, isPlain ? measured : `${measured} (${resultText(check)})`],
	};
}
