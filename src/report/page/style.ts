/**
 * The HTML report's style. One column of text with a quiet table of contents beside it; colour only where it says
 * something: the verdict, quorum, faults, limits. Every colour has a pattern, a word or a mark beside it. On a narrow
 * screen, a drawing that scrolls sideways has a shadow at the edge where it goes on.
 */
import {LANES_STYLE} from '../lanes/style.ts';
import {COLOURS} from './colours.ts';
import {PRINT_STYLE} from './print-style.ts';
import {LATENCY_STYLE} from '../drawing/latency-style.ts';
import {PICTURE_STYLE} from '../picture/style.ts';

const TEXT = `* { box-sizing: border-box; }
[hidden] { display: none !important; }
html { -webkit-text-size-adjust: 100%; scroll-behavior: smooth; }
body { margin: 0; background: var(--paper); color: var(--ink); font: 15px/1.5 Inter, system-ui, sans-serif; font-variant-numeric: tabular-nums; text-wrap: pretty; }
.frame { display: grid; grid-template-columns: 10.5rem minmax(0, 62rem); gap: 0 3rem; max-width: 78rem; margin: 0 auto; padding: 2.5rem 2rem 5rem; }
nav {
	position: sticky; top: 2.5rem; align-self: start; font-size: 13px;
	li { margin-bottom: .35rem; }
	a:not(:hover) { color: var(--soft); text-decoration: none; }
	a { color: var(--ink); }
}
nav ul, .legend { list-style: none; margin: 0; padding: 0; }
.brand { font-weight: 650; letter-spacing: .01em; margin-bottom: 1.2rem; }
a, td .to-replay { color: var(--accent); }
th a, .items a { color: inherit; text-decoration-color: var(--line); text-underline-offset: .2em; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
h1, h3, h4, h5 { font-weight: 620; }
h1 { font-size: 1.55rem; line-height: 1.25; margin: 0 0 .25rem; letter-spacing: -.01em; }
h2, .engineer > details > summary { font-size: 1.12rem; font-weight: 640; }
h2 { margin: 2.2rem 0 .7rem; padding-top: .7rem; border-top: 1px solid var(--line); }
h3 { font-size: .98rem; margin: 1.8rem 0 .4rem; .aside { margin-left: .4em; } }
h4, h5 { font-size: 1em; margin: .8em 0 .3em; }
p { margin: 0 0 .6rem; max-width: 46rem; }
:is(.sheet, .side-by-side, .items, .details) p, .meta, .aside, .now { max-width: none; }
.aside, .meta, figcaption, .kicker, .score, .goal, .story, .tag, .legend, .whole, dt, th, caption, [data-column=Evidence] { color: var(--soft); }
.aside, .meta, figcaption { font-size: 13px; }
:is(h3, summary) .aside { font-weight: 400; }
.caption { margin-bottom: .15em; }
code, pre { font-family: ui-monospace, "SF Mono", "JetBrains Mono", "DejaVu Sans Mono", Menlo, Consolas, monospace; font-size: .88em; }
pre { background: var(--panel); border: 1px solid var(--line); border-radius: 4px; padding: .7rem .9rem; margin: 0 0 .8rem; white-space: pre-wrap; overflow-wrap: anywhere; font-variant-ligatures: none; }
button, select { font: inherit; color: inherit; background: var(--box); border: 1px solid var(--edge); border-radius: 4px; padding: .35rem .5rem; }
button, summary { cursor: pointer; }
.copyable {
	position: relative;
	pre { padding-right: 5rem; }
	button { position: absolute; top: .45rem; right: .45rem; font-size: 12.5px; background: var(--paper); padding: .15rem .55rem; }
}
.skip { position: absolute; left: -999rem; }
.skip:focus { left: 1rem; top: 1rem; background: var(--paper); padding: .5rem; }
.kicker { margin: 0 0 .3rem; font-size: .8em; font-weight: 600; letter-spacing: .08em; text-transform: uppercase; }
.pass { --tone: var(--pass); } .fail { --tone: var(--fail); } .risk { --tone: var(--risk); } .unknown { --tone: var(--unknown); } .accepted, .note, .rare { --tone: var(--soft); }
.mark { display: inline-block; flex: none; width: 1.4em; color: var(--tone); font-weight: 700; text-indent: 0; }
.verdict {
	display: flex; align-items: center; gap: .6em 2em; margin: 1.1em 0 1em; padding: .9em 1.2em; background: var(--panel); border-left: 6px solid var(--tone);
	> :first-child { flex: none; max-width: 56%; }
}
.verdict-word { font-size: 2em; line-height: 1.15; font-weight: 700; letter-spacing: -.02em; color: var(--tone); }
.facts { display: grid; grid-template-columns: max-content minmax(0, 1fr); gap: .1em .9em; margin: 0; font-size: .92em; }
section > .facts { margin-bottom: .9em; }
dd { margin: 0; overflow-wrap: anywhere; }
.items { margin: 0 0 .7em; padding-left: 1.4em; > li { margin-bottom: .3em; } }
:is(.verdict, .items) p, .masthead { margin: 0; }
.marked { list-style: none; padding: 0; > li { display: flex; > div { min-width: 0; } } }
.way-back {
	margin: .8em 0 .8em 1.4em; padding: .1em 1em; border: 2px dashed var(--risk); border-radius: 4px;
	> :first-child { color: var(--risk); }
	pre { background: none; }
}
.scrolls, .strip, .matrix, figure { overflow-x: auto; }
.scrolls { :is(th, td) { overflow-wrap: break-word; } .number { white-space: nowrap; } }
table { border-collapse: collapse; width: 100%; font-size: 13.5px; margin-bottom: 1rem; }
th, caption { text-align: left; font-size: 12.5px; }
th { font-weight: 600; }
th, td { padding: .42rem .9rem .42rem 0; border-bottom: 1px solid var(--line); vertical-align: top; &:last-child { padding-right: 0; } }
tbody th { color: var(--ink); font-size: inherit; font-weight: 500; }
.number { text-align: right; }
.explained > * { border-bottom: 0; }
.details { td { padding: 0 0 .4em 1.4em; } p { margin: 0 0 .15em; font-size: inherit; } }
td .to-replay { margin-left: .5em; }
summary { padding: .35em 0; }
.entry {
	border-bottom: 1px solid var(--line); font-size: .92em;
	strong { font-weight: 600; }
	> summary {
		display: flex; list-style: none;
		&::-webkit-details-marker { display: none; }
		&::after { content: ""; flex: none; width: .45em; height: .45em; margin: .45em .3em 0 1em; border: solid var(--faint); border-width: 0 2px 2px 0; rotate: 45deg; }
		> :last-child { flex: 1; min-width: 0; }
	}
	&[open] > summary::after { rotate: 225deg; margin-top: .7em; }
}
.story { display: block; }
.evidence { padding: .2em 0 .8em 1.4em; }
.tag { font-size: 11.5px; font-weight: 500; border: 1px solid var(--line); border-radius: 3px; padding: 0 .35em; white-space: nowrap; }`;

/** The buyer's sheet, the page that compares two designs, and the engineer's pages. */
const PAGES = `.masthead, .side-by-side header { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; column-gap: 2em; }
.lead { font-size: 1.08em; }
.sheet h2, #what-if thead th, .side-by-side :is(h2, thead th) { padding: 0 .9rem .25em 0; border: 0; border-bottom: 1.5px solid var(--ink); color: var(--ink); font-size: 1.05rem; font-weight: 640; }
:is(.sheet, .side-by-side) .verdict > :first-child { max-width: none; }
:is(.sheet, #costs, #latency) table, .evidence :is(figure, .legend) { margin-bottom: .4em; }
.sheet {
	.verdict { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 7fr); gap: .8em 1.1em; align-items: stretch; margin-bottom: .5em; }
	.verdict-word { font-size: 1.75em; }
	.meaning { margin: .5em 0 .3em; font-weight: 650; }
}
#gists {
	padding-left: 1.1em; border-left: 1px solid var(--line);
	.items { margin: 0; > li { margin-bottom: .6em; &:last-child { margin: 0; } } }
	li > div { flex: 1; }
	a:not(:hover) { text-decoration: none; }
}
#prices p:not(.aside) { font-size: 1.15em; }
.signature { display: none; } .signing { margin-top: 1.2em; > :first-child { font-weight: 650; } }
#reasons h2 { font-size: 1.5rem; .mark { width: 1.2em; } }
#what-if { margin-top: 1.6rem; tbody th { width: 32%; } td:last-child { min-width: 9em; } }
#costs tbody th { width: 30%; }
:is(#what-if, #costs) tbody th { padding-left: 1.4em; text-indent: -1.4em; }
.side-by-side {
	.verdict { display: block; > :first-child { font-size: 1.6em; } > :last-child { font-size: 1.2em; } }
	table { table-layout: fixed; margin: 1.2em 0 .5em; }
	thead th { vertical-align: bottom; &:first-child { width: 19%; } }
	small { display: block; color: var(--soft); font-size: 1em; font-weight: 400; }
	.total { > * { font-weight: 700; } td { font-size: 1.25em; } small { font-size: .8em; } }
	td:has(.mark) { padding-left: 1.4em; .mark { margin-left: -1.4em; } }
	#answer + .scrolls td:has(.mark) { font-weight: 620; }
}
.engineer {
	margin-top: 4rem; padding-top: 1rem; border-top: 3px solid var(--ink);
	> .kicker + section > h2:first-child { margin-top: 0; border: 0; }
	> details { margin-top: 1.2rem; padding-top: .35rem; border-top: 1px solid var(--line); }
}
#logs { .evidence p { margin: .35em 0 0; font-size: .8em; } pre { margin: 0; padding: .1em .5em; border: 0; } }
.matrix {
	margin-bottom: .6rem;
	table { width: auto; font-size: 12px; }
	th, td { padding: .12rem .3rem; border: 1px solid var(--line); overflow-wrap: normal; }
	td, thead th { text-align: center; min-width: 1.5rem; }
	th:first-child { text-align: left; position: sticky; left: 0; background: var(--paper); }
	tbody th { white-space: nowrap; }
}
.reduced { background: var(--p2); } .unsettled { background: var(--p1); } .lost { background: var(--p4); } .split { background: var(--p3); } .lost, .split { font-weight: 700; }`;

const DRAWINGS = `figure { margin: 0 0 1.2rem; svg { display: block; max-width: 100%; height: auto; } }
figcaption { margin-top: .4rem; }
.legend { display: flex; flex-wrap: wrap; gap: .3rem 1.4rem; font-size: 12.5px; margin-bottom: 1rem; svg { vertical-align: -2px; margin-right: .45em; } }
svg text { font-size: 11.5px; fill: var(--ink); unicode-bidi: plaintext; }
.timeline, .timeline-key {
	.grid { stroke: var(--line); }
	.tick, .nodeid, .phase-name, .band-text { font-size: 11px; }
	.tick, .nodeid { fill: var(--faint); font-weight: 400; }
	.row-name { font-size: 12px; font-weight: 500; }
	.phase { stroke: var(--faint); stroke-dasharray: 2 3; }
	.phase-name { fill: var(--soft); letter-spacing: .02em; }
	.fault { fill: var(--fault); } .inside { fill: var(--on-fault); }
	.quorate { fill: var(--quorate); } .frozen { fill: var(--p1); } .counting { fill: var(--line); } .some-down { fill: var(--p2); } .twice { fill: var(--fail); }
	.down { fill: transparent; stroke: var(--faint); stroke-dasharray: 3 3; }
	.command { fill: var(--paper); stroke: var(--tone); stroke-width: 1.4; path { fill: none; } }
	.band-text { font-weight: 600; text-anchor: middle; pointer-events: none; }
	.on-quorate, .on-twice { fill: var(--on-quorate); } .on-down { fill: var(--soft); font-weight: 400; }
	.on-inquorate { fill: var(--on-hatch); paint-order: stroke; stroke: var(--hatch-a); stroke-width: 4px; stroke-linejoin: round; }
	.cursor { stroke: var(--ink); stroke-width: 1.6; }
}
.hatch-ground { fill: var(--hatch-a); } .hatch-line { fill: var(--hatch-b); } .stripe { fill: var(--stripe); }
${LANES_STYLE}
${LATENCY_STYLE}
${PICTURE_STYLE}
.topology {
	.box { fill: var(--box); stroke: var(--soft); stroke-width: 1.2; }
	.switch .box { fill: var(--p1); } .router .box { stroke-dasharray: 4 3; } .weak .box { stroke: var(--fail); stroke-width: 2; }
	.device text { font-family: Arial, "Liberation Sans", sans-serif; text-anchor: middle; }
	.device-name { font-size: 13px; font-weight: 640; } .detail { fill: var(--soft); font-size: 11px; }
}
.marker { path { fill: var(--fail); stroke: var(--paper); } .sign { stroke-width: 1.8; } }
#plan { .topology { margin: 0 auto; } .legend { justify-content: center; } figure { margin-bottom: .4rem; } }
@media screen { #plan .topology { max-width: none; } }
.replay {
	.box { stroke-width: 1.4; }
	${[0, 1, 2, 3, 4, 5].map(tint => `.p${tint} .box { fill: var(--p${tint}); }`).join(' ')}
	.quorate .box { stroke: var(--pass); stroke-width: 2.4; }
	.split .box { fill: var(--fail); fill-opacity: .35; stroke: var(--fail); }
	.inquorate .box { stroke: var(--fail); stroke-width: 2; }
	.frozen .box { stroke-dasharray: 2 3; }
	.shade, .cross { display: none; }
	.inquorate .shade, :is(.down, .one-way) .cross { display: inline; }
	.shade { fill: url(#replay-hatch); }
	.cross { fill: none; stroke: var(--fail); stroke-width: 3; }
	.word { font-weight: 600; }
	.word, .device-name { paint-order: stroke; stroke: var(--halo); stroke-width: 3px; stroke-linejoin: round; }
	.down { .box { fill: none; stroke: var(--faint); stroke-dasharray: 5 4; } .word, .device-name { fill: var(--soft); stroke: var(--paper); } }
	.link.down :is(.wire, .arc) { stroke: var(--fail); stroke-dasharray: 3 5; }
	.one-way .wire { stroke: var(--fail); stroke-dasharray: 12 4; }
	.worse .wire { stroke: var(--risk); stroke-width: 3.2; }
	.dark, .bus.down { opacity: .6; .wire { stroke: var(--faint); stroke-dasharray: 2 5; } }
}
.controls {
	display: flex; flex-wrap: wrap; gap: .6rem 1rem; align-items: center; margin-bottom: .8rem; font-size: 13.5px;
	select { max-width: 100%; }
	button { background: var(--panel); padding-inline: .75rem; &:hover { border-color: var(--ink); } }
	[data-do=play] { min-width: 4.6rem; font-weight: 600; }
}
.buttons { display: inline-flex; gap: .4rem; }
.now { font-weight: 600; min-height: 1.5em; margin: .4rem 0 .2rem; }
.strip { input { display: block; margin: .2rem 0 .1rem 18.3%; width: 80.6%; accent-color: var(--accent); } svg { display: block; width: 100%; height: auto; } }
.player { scroll-margin-top: .6rem; > figure { margin-bottom: .3rem; svg { width: auto; max-height: max(18rem, 100vh - 10rem); margin: 0 auto; } } }
.beliefs {
	max-width: 40rem;
	caption { padding: .3rem 0; }
	.down td { color: var(--soft); } .quorate td { color: var(--pass); } :is(.inquorate, .split) td { color: var(--fail); }
}`;

/** On a phone, the cells of a wide table stand beneath each other, each after the title of its column. */
const NARROW_SCREENS = `@media screen and (max-width: 62rem) {
	.frame { grid-template-columns: minmax(0, 1fr); padding: 1.2rem 1.1rem 3rem; }
	nav { display: none; }
	.timeline { min-width: 44rem; } td, th, li, p, h1, h3, summary { overflow-wrap: anywhere; }
	figure[tabindex], .strip { background: linear-gradient(var(--paper), var(--paper)) right / 1.5rem 100% no-repeat local, linear-gradient(to left, var(--edge), transparent) right / .8rem 100% no-repeat; }
	.strip input { min-width: 35.6rem; margin-left: max(18.3%, 8rem); }
	#costs :is(td, thead th) { overflow-wrap: normal; }
}
@media screen and (max-width: 40rem) {
	.matrix tbody th { min-width: 8.5rem; white-space: normal; }
	.verdict { flex-direction: column; align-items: start; > :is(:first-child, :last-child) { max-width: 100%; } }
	.sheet .verdict, .facts { grid-template-columns: minmax(0, 1fr); }
	#gists { padding: .8em 0 0; border: solid var(--line); border-width: 1px 0 0; }
	.side-by-side {
		tr { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); }
		thead th { font-size: 1em; }
		:is(thead, tbody) tr > th:first-child { grid-column: 1 / -1; width: auto; padding-bottom: 0; border: 0; font-weight: 640; }
	}
	#costs, #hardware, #what-if {
		tbody, tbody :is(tr, th, td) { display: block; width: auto; border: 0; }
		tbody tr:not(.explained) { padding-bottom: .4em; border-bottom: 1px solid var(--line); }
		tbody th { padding-bottom: 0; }
		td { padding: 0 0 0 1.4em; text-align: left; }
		td[data-column]::before { content: attr(data-column) ": "; color: var(--soft); font-weight: 400; }
	}
	:is(#costs, #hardware) thead, #what-if thead th + th { position: absolute; left: -999rem; }
	#what-if { thead :is(tr, th) { display: block; } tbody th { font-weight: 600; } }
	#hardware tbody td:empty { display: none; }
	.player > figure svg { max-width: none; max-height: 26rem; }
}`;

export const STYLE = [COLOURS, TEXT, PAGES, DRAWINGS, NARROW_SCREENS, PRINT_STYLE].join('\n');
