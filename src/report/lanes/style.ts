/** The look of a timeline. In a narrow column, each bar stands beneath its label, and has the whole width. */
export const LANES_STYLE = `.lanes { container-type: inline-size; font-size: 12px; break-inside: avoid;
	.lane { display: grid; grid-template-columns: 14rem minmax(0, 1fr) 6.2rem; align-items: center; gap: 0 16px; padding: 2px 0; }
	.lane-label { grid-area: 1 / 1; font-weight: 500; line-height: 1.25; overflow-wrap: anywhere; }
	.lane-times { grid-area: 1 / 3; color: var(--soft); white-space: nowrap; }
	.lane > svg { grid-area: 1 / 2; display: block; width: 100%; height: 18px; }
	svg { overflow: visible; }
	text { font-size: 11px; fill: var(--faint); }
	.grid { stroke: var(--line); }
	.fault { fill: var(--fault); } .wait { fill: var(--risk); } .loss { fill: var(--fail); } .slowest { opacity: .35; }
}
@container (max-width: 34rem) { .lanes {
	.lane { grid-template-columns: minmax(0, 1fr) auto; padding: 2px 14px 0 0; }
	.lane-times { grid-area: 1 / 2; }
	.lane > svg { grid-area: 2 / 1 / auto / -1; }
} }`;
