/** The page to sign: one sheet of A4. Findings that do not fit follow on another, and a screen also shows every item. */
import {listed} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {type Markup, markup} from '../../report/markup.ts';
import {LIGHT_COLOURS} from '../../report/page/colours.ts';
import {prose} from '../../report/document/html.ts';
import type {Acceptance, AcceptanceCheck, AcceptanceFinding} from './acceptance.types.ts';
import {worstItemStatus} from './checks/_check.ts';
import {HOW_TO_READ} from './checks/networks.ts';
import {MARKS, resultText, formatUtcMinute} from './words.ts';

const STYLE = `:root { ${LIGHT_COLOURS} }
@page { size: A4; margin: 12mm 13mm; }
body { margin: 0 auto; max-width: 184mm; font: 10.5px/14px system-ui, sans-serif; color: var(--ink); background: #fff; overflow-wrap: anywhere; }
h1 { font-size: 18px; line-height: 22px; margin: 0; }
h2 { font-size: 11px; margin: 8px 0 2px; break-after: avoid; }
p, ul { margin: 2px 0; } ul { padding: 0; list-style: none; }
li { padding-left: 14px; text-indent: -14px; break-inside: avoid; } li b { display: inline-block; width: 14px; text-indent: 0; }
code { font: 9.5px/1 ui-monospace, monospace; white-space: nowrap; }
.soft { color: var(--soft); } .pass { color: var(--pass); } .fail { color: var(--fail); } .unmeasured { color: var(--risk); }
.verdict { font-size: 13px; line-height: 17px; font-weight: 700; margin: 8px 0; padding: 5px 8px; border: 1.5px solid; }
table { width: 100%; border-collapse: collapse; table-layout: fixed; }
th, td { text-align: left; vertical-align: top; padding: 1px 6px 1px 0; border-bottom: 1px solid var(--line); }
thead th { color: var(--soft); border-color: var(--ink); } thead th:first-child { width: 23%; } thead th:last-child { width: 20%; }
tbody th { font-weight: 400; } th[colspan], td.fail, td.unmeasured { font-weight: 700; }
.signatures { display: grid; grid-template-columns: 1fr 1fr; gap: 24px; margin-top: 42px; break-inside: avoid; }
.signatures p { border-top: 1px solid var(--ink); }
.more { break-before: page; } summary { cursor: pointer; }
@media screen { body { padding: 16px; } .more, .items { margin-top: 24px; } }
@media screen and (min-width: 1000px) { body { zoom: 1.3; } }
@media print { .items { display: none; } }`;

/** No script runs, and nothing is loaded. */
const POLICY = "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'";

export function acceptancePage(acceptance: Acceptance): string {
	const {design, verdict, headline, checks, findings, measuredAt} = acceptance;
	const shown = findings.slice(0, findingsThatFit(acceptance));
	const more = findings.slice(shown.length);
	const status = worstItemStatus(checks);
	const nodes = listed(nameRanges(acceptance.nodes.map(({name}) => name)), 8);
	return markup`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="Ringproof">
<title>Acceptance test: ${design.title}</title>
<style>${{markup: STYLE}}</style>
</head>
<body>
<main>
<h1>Acceptance test: ${design.title}</h1>
<p class="soft">Measured by Ringproof on ${nodes}, ${formatUtcMinute(measuredAt)}. Design: ${design.file}, SHA-256 ${design.sha256.slice(0, 16)}. ${HOW_TO_READ}</p>
<p class="verdict ${status}">${headline}</p>
${table(checks)}
${findings.length === 0 ? null : markup`<h2>Findings</h2>${list(shown)}`}
${more.length === 0 ? null : markup`<p><b>${more.length} more on the next page.</b></p>`}
${acceptance.notes.length === 0 ? null : markup`<h2>Notes</h2>${acceptance.notes.map(note => markup`<p>${prose(note)}</p>`)}`}
<h2>Not covered</h2>
<p>This page says nothing about ${prose(acceptance.notCovered.join('; '))}.</p>
<div class="signatures"><p>Delivered by: name, date, signature</p><p>${verdict === 'accepted' ? 'Accepted' : 'Findings received'} by: name, date, signature</p></div>
${more.length === 0 ? null : markup`<section class="more"><h2>More findings: ${design.title}, ${formatUtcMinute(measuredAt)}</h2>${list(more)}</section>`}
<section class="items"><h2>Every measurement</h2>${checks.map(details)}</section>
</main>
</body>
</html>
`.markup;
}

const table = (checks: readonly AcceptanceCheck[]): Markup =>
	markup`<table><thead><tr><th>Check</th><th>Designed</th><th>Measured</th><th>Result</th></tr></thead>
${[...groupBy(checks, ({network}) => network)].map(
	([network, networkChecks]) =>
		markup`<tbody>${network === null ? null : markup`<tr><th colspan="4">${network}</th></tr>`}${networkChecks.map(
			check =>
				markup`<tr><th>${check.title}</th><td>${check.designed}</td><td>${prose(check.measured)}</td><td class="${check.status}">${MARKS[check.status]} ${resultText(check)}</td></tr>\n`,
		)}</tbody>`,
)}</table>`;

const list = (findings: readonly AcceptanceFinding[]): Markup =>
	markup`<ul>${findings.map(({status, text}) => markup`<li><b class="${status}">${MARKS[status]}</b>${prose(text)}</li>\n`)}</ul>`;

const details = ({title, network, items}: AcceptanceCheck): Markup =>
	markup`<details><summary>${title}${network === null ? '' : `, ${network}`}</summary><table>${items.map(
		({subject, designed, measured, status}) =>
			markup`<tr><td class="${status}">${MARKS[status]} ${subject}</td><td>${designed}</td><td>${prose(measured)}</td></tr>`,
	)}</table></details>\n`;

/** The sheet's height in the style's pixels, less the verdict, the headings and the signatures. */
const SHEET_PX = 770;
const LINE_PX = 14;
const ROW_PADDING_PX = 3;
/** The number of characters that fit with a wide font, such as DejaVu Sans. */
const CHARACTERS = {line: 112, cell: 30, title: 56};

function findingsThatFit({design, checks, findings, notes, notCovered}: Acceptance): number {
	const heightOf = (text: string, width = CHARACTERS.line): number =>
		Math.ceil(text.length / width) * LINE_PX;
	const networks = new Set(checks.flatMap(({network}) => network ?? []));
	let leftPx = SHEET_PX - networks.size * (LINE_PX + ROW_PADDING_PX);
	// The heading's lines are 22 px high.
	leftPx -= 1.6 * heightOf(`Acceptance test: ${design.title}`, CHARACTERS.title);
	for (const text of [...notes, notCovered.join('; '), design.file]) leftPx -= heightOf(text);
	for (const {designed, measured} of checks) {
		leftPx -=
			Math.max(heightOf(designed, CHARACTERS.cell), heightOf(measured, CHARACTERS.cell)) +
			ROW_PADDING_PX;
	}
	const over = findings.findIndex(({text}) => (leftPx -= heightOf(text)) < 0);
	return over === -1 ? findings.length : over;
}
