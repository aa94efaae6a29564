/** The style of the bars of round trips, in the report and in the studio. */
export const LATENCY_STYLE = `.slowest-path { margin: 10px 0; break-inside: avoid; p { margin: 0; } }
.latency-bars {
	display: grid; grid-template-columns: fit-content(40%) minmax(3rem, 1fr) auto; gap: 0 .9em; max-width: 44rem; margin: .3em 0 0; padding: 0; color: var(--soft); font-size: .87em; line-height: 1.35; list-style: none;
	> li { display: grid; grid-column: 1 / -1; grid-template-columns: subgrid; align-items: center; > svg { width: 100%; height: 12px; overflow: visible; } }
	rect { fill: var(--accent); } .pale { fill-opacity: .35; } .track { fill: var(--line); fill-opacity: .5; } .onward { fill: var(--edge); }
	line { stroke: var(--ink); stroke-width: 1.5; } text { fill: var(--ink); font-size: 1em; font-weight: 600; }
}
:not(.slowest-path) > .latency-bars span { white-space: nowrap; }`;
