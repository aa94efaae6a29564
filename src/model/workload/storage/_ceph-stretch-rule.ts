/** The CRUSH rule of stretch mode, which the runbook and the live lab both add. */

/** The CRUSH bucket type for a design's site. The choice of type has no other effect. */
export const SITE_BUCKET = 'datacenter';

export const STRETCH_RULE = 'stretch';

/**
 * Returns the rule's lines for a decompiled CRUSH map, because no command creates a rule of two steps. Ceph 16 needs the
 * size bounds, and later releases ignore them.
 */
export const stretchRuleLines = (leaf: 'osd' | 'host'): readonly string[] => [
	`rule ${STRETCH_RULE} {`,
	'  id 100',
	'  type replicated',
	'  min_size 1',
	'  max_size 10',
	'  step take default',
	`  step choose firstn 0 type ${SITE_BUCKET}`,
	`  step chooseleaf firstn 2 type ${leaf}`,
	'  step emit',
	'}',
];
