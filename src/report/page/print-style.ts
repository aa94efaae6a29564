/**
 * The HTML report on A4: one sheet to sign, in type of at least 9 pt, then the picture with the hardware, and then the engineer's pages,
 * which leave out what is folded.
 * The closing sections stay together, so that the last page is never nearly empty.
 */
import {LIGHT_COLOURS} from './colours.ts';

export const PRINT_STYLE = `@media print {
	@page { size: A4; margin: 12mm 13mm 15mm; font: 9pt sans-serif; color: #555; @bottom-left { content: "Ringproof"; } @bottom-right { content: "Page " counter(page) " of " counter(pages); } }
	:root { color-scheme: light; ${LIGHT_COLOURS} --paper: #ffffff; }
	body { font-size: 11px; line-height: 15px; -webkit-print-color-adjust: exact; print-color-adjust: exact; }
	.frame { display: block; padding: 0; max-width: none; }
	nav, .skip, .to-replay, #replay, #logs, .evidence, .entry > summary::after, .folded, .counted > :not(summary), .copyable button { display: none; }
	.copyable pre { padding-right: .9rem; }
	.fold-words::after { content: "\\\\\\A    "; } .fold-word::after { content: "\\\\\\A"; }
	.fold-quoted::after { content: "'\\\\\\A'"; } .fold-comment::after { content: "\\A# "; }
	h1 { font-size: 19px; margin-bottom: 2px; } .kicker { margin-bottom: 2px; }
	h2 { font-size: 13px; margin: 13px 0 5px; padding-top: 6px; } h3 { font-size: 11px; margin: 9px 0 1px; }
	p { margin-bottom: 4px; max-width: none; }
	.kicker, .aside, .meta, .legend, table, th, .entry, .facts, .counted { font-size: 10px; }
	.tag, code, pre { font-size: 9.5px; } code, pre { line-height: 1.2; }
	.verdict-word { font-size: 24px; } .verdict { margin: 8px 0 9px; }
	th, td { padding-block: 2.5px; } .legend { margin-bottom: 0; gap: 3px 16px; }
	h2, h2 + .aside, h3, h4, .caption, .kicker, thead { break-after: avoid; }
	pre, tr, figure, .step, li, dd, .entry, #plan, #repeat, .closing, .side-by-side .scrolls { break-inside: avoid; }
	.details, .scrolls + .aside, tbody tr:is(:nth-child(2), :last-child) { break-before: avoid; }
	figure, .scrolls { overflow: visible; }
	.side-by-side :is(h2, thead th) { font-size: 11.5px; }
	.sheet, .side-by-side { :is(td, tbody th) { padding-block: 2px; } .verdict { padding: 8px 12px; } .items { margin-bottom: 2px; } }
	:is(.side-by-side, .engineer) :is(table, .aside), .entry { line-height: 13px; }
	.sheet {
		display: flex; flex-direction: column; min-height: 268mm; font-size: 12px; line-height: 14.5px;
		:is(table, th, p, .aside, .meta, .kicker, .tag, .facts, code):not(.verdict-word, #prices p:not(.aside)) { font-size: 12px; }
		h2, #what-if thead th { font-size: 13px; }
		h2 { margin: 7px 0 3px; } .verdict { grid-template-columns: minmax(0, 4fr) minmax(0, 7fr); margin: 4px 0 0; } .verdict-word { font-size: 20px; }
	}
	.side-by-side {
		display: grid; grid-template-columns: 1fr 1fr; column-gap: 16px;
		> :is(:not(section), :only-of-type) { grid-column: 1 / -1; } > section { font-size: 10px; line-height: 13px; h2 { margin-top: 4px; } }
		.verdict > :last-child { font-size: 11.5px; }
		table { margin: 6px 0 3px; } thead th:first-child { width: 13%; }
		#answer + .scrolls td:has(.mark) { font-weight: 400; }
	}
	.signing { margin-top: auto; padding-top: 6px; break-inside: avoid; break-before: avoid; }
	#reasons h2 { font-size: 17px; line-height: 21px; }
	.signature {
		display: flex; gap: 24px; padding-top: 26px; color: var(--soft);
		span { flex: 2; border-top: 1px solid var(--ink); &:first-child { flex: 1; } }
	}
	.latency-bars { font-size: 9.5px; line-height: 12px; }
	#what-if { margin: 8px 0 0; tbody th { width: 27%; } td:last-child { min-width: 9em; } }
	#gists .items > li:not(:last-child) { margin-bottom: 4px; } #basis p { margin: 3px 0 0; }
	.design {
		break-before: page;
		#plan h2 { margin-top: 0; border: 0; }
		.topology { max-height: 200mm; }
		:is(table, th, p, .legend) { font-size: 12px; }
	}
	.engineer {
		margin-top: 24px; padding: 0; border: 0; line-height: 14px;
		table { margin-bottom: 5px; }
		.slowest-path { margin: 4px 0; }
		> .counted { display: block; margin: 4px 0 0; padding: 0; border: 0; > summary { font-size: 11px; } }
	}
	.entry > summary { padding: 2px 0; } .story { display: inline; &::before { content: "– "; } }
	.counted { display: inline-block; margin-right: 1.6em; > summary { padding: 2px 0 0; list-style: none; } }
	a { color: inherit; text-decoration: none; }
}`;
