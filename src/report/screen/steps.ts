/** The table of failures and the next steps at a terminal. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {table} from '../document/blocks.ts';
import {blockLines} from '../document/terminal.ts';
import {shortTone} from '../summary/findings.ts';
import {describeLatencyWayOut} from '../summary/latency-way-out.ts';
import {hasNode, shortTable} from '../summary/short-table.ts';
import {type ShownStep, shownSteps} from '../summary/steps.ts';
import {TONE_MARKS} from '../words.ts';
import {dimmed, hanging, type Lines, marked, type Screen} from './lines.ts';

const INDENT = '   ';

/** The table, followed by the risks that are no failures and have no step. */
export function failureLines(result: Result, screen: Screen): Lines {
	const {columns, lines} = shortTable(result);
	// Beside a failure that blocks, the harmless ones are left to the details. The loss of a node is always shown.
	const hasBlocker = lines.some(({tone}) => tone === 'fail');
	const rows = lines
		.filter(line => !hasBlocker || line.tone !== 'pass' || hasNode(line))
		.map(line => ({...line, tone: shortTone(line.tone)}));
	const {otherRisks} = shownSteps(result);
	const tones = new Set([...rows, ...otherRisks].map(({tone}) => tone));
	// The table's other marks explain themselves, and so does `!` unless it stands beside `○`.
	const isAnyAccepted = result.findings.some(({accepted}) => accepted?.by === 'design');
	const key = `${TONE_MARKS.accepted} ${isAnyAccepted ? 'allowed or accepted' : 'allowed'}`;
	const ofRisk = tones.has('risk') ? `, ${TONE_MARKS.risk} risk` : '';
	// An answer on quorum with this mark says “allowed” or “accepted” beside it.
	const needsKey = tones.has('accepted') && result.answers.quorum?.mark !== 'accepted';
	return [
		...blockLines([table(columns, rows)], screen).flat(),
		...otherRisks.flatMap(({tone, text}) => marked(tone, text, screen)),
		...(needsKey ? dimmed(`Key: ${key}${ofRisk}`, screen) : []),
	];
}

export function stepLines(result: Result, screen: Screen): Lines {
	const {needed, outcome, recommended, closing} = shownSteps(result);
	const under = (heading: string, lines: Lines): Lines =>
		lines.length === 0 ? [] : [screen.paint.bold(heading), ...lines];
	return [
		...under('Needed', [
			...needed.flatMap(step => linesOf(step, screen)),
			...outcome.flatMap(text => hanging(needed.length === 0 ? '' : INDENT, text, screen)),
			...hanging(INDENT, describeLatencyWayOut(result, 'engineer') ?? '', screen),
		]),
		...under(
			'Recommended',
			recommended.flatMap(step => linesOf(step, screen)),
		),
		...(closing === null ? [] : hanging('', closing, screen)),
	];
}

function linesOf({number, text, purchase, why, drawback}: ShownStep, screen: Screen): Lines {
	const inner = {...screen, width: screen.width - INDENT.length};
	return [
		...hanging(`${number}.`.padEnd(INDENT.length), text, screen),
		...hanging(INDENT, purchase ?? '', screen),
		...dimmed(why ?? '', inner).map(line => INDENT + line),
		...hanging(INDENT, drawback === null ? '' : `Drawback: ${drawback}`, screen),
	];
}
