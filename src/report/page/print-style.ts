/**
 * The HTML report on A4: one sheet to decide on, then the engineer's pages, which leave out what is folded.
 * The closing sections stay together, so that the last page is never nearly empty.
 * A narrow picture is usually a tall one, so its legend stands beside it.
 */
import {LIGHT_COLOURS} from './colours.ts';

/** The picture shrinks to the height that the sheet leaves. Its smallest lettering then has 4 to 7 pt. With less room, it moves to the next page. */
export const PRINT_SCALE = {least: 0.5, most: 0.86} as const;

export const PRINT_STYLE = `@media print {
	@page { size: A4; margin: 12mm 13mm 15mm; font: 7.5pt sans-serif; color: #555; @bottom-left { content: "Ringproof"; } @bottom-right { content: "Page " counter(page) " of " counter(pages); } }
	:root { color-scheme: light; ${LIGHT_COLOURS} --paper: #ffffff; }
	body { font-size: 11px; line-height: 15px; -webkit-print-color-adjust: exact; print-color-adjust: exact; }
	.frame { display: block; padding: 0; max-width: none; }
	nav, .skip, .to-replay, #replay, #logs, .evidence, .entry > summary::after, .folded, .counted > :not(summary), .copyable button, #reasons:empty + .gap { display: none; }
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
	.sheet h2, #what-if thead th, .side-by-side :is(h2, thead th) { font-size: 11.5px; }
	.sheet, .side-by-side { :is(td, tbody th) { padding-block: 2px; } .verdict { padding: 8px 12px; } .items { margin-bottom: 2px; } }
	:is(.side-by-side, .engineer) :is(table, .aside), .entry { line-height: 13px; }
	.sheet :is(table, .aside, .legend), #what-if .items { font-size: 10px; line-height: 13px; }
	.sheet {
		display: flex; flex-direction: column; min-height: 268mm;
		h2 { margin: 5px 0 3px; } .verdict { margin: 2px 0 0; } .verdict-word { font-size: 19px; } .lead { font-size: 11px; }
	}
	.latency-bars { font-size: 9.5px; line-height: 12px; }
	.gap { flex: 1; max-height: 18px; }
	#what-if { margin-top: 5px; tbody th { width: 36%; } td:last-child { min-width: 10em; } }
	#gists .items > li:not(:last-child) { margin-bottom: 4px; } #basis p { margin: 3px 0 0; }
	#plan {
		display: flex; flex: 20 0 auto; column-gap: 12px;
		h2 { display: none; }
		figure { position: relative; flex: auto; min-width: 0; margin: 0; }
		.least-room { max-height: 774px; display: block; }
		.topology { position: absolute; inset: 0 0 auto; zoom: ${PRINT_SCALE.most}; max-height: 100%; }
		&.wide { flex-direction: column-reverse; }
		&.narrow .legend { flex: 1 1 200px; align-self: start; li { flex-basis: 100%; } }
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
