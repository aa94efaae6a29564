/** The notes that accompany an imported design: the origin of values, assumptions and inconsistencies. */
import type {DocumentPath} from '../../core/places.ts';
import type {CheckId} from '../network/check-id.types.ts';

/** Where an imported value comes from. It is shown as `corosync.conf (pve1.txt:213)`. */
export type Origin = {
	/** The file or command on the server: `/etc/network/interfaces`, `pvecm status`. */
	readonly what: string;
	/** The file that was handed in. */
	readonly file: string;
	readonly line: number;
};

/**
 * The rows of the impact table and the checks that a guess or an omission alone could make fail. A final `*` matches
 * any ending, and a `!` before a check excepts it.
 */
export type Scope = {
	readonly failures?: readonly string[];
	readonly checks?: readonly (CheckId | `!${CheckId}` | '*')[];
};

export const EVERYTHING = {failures: ['*'], checks: ['*']} as const;

/** A design stores a question only as its text, so the studio knows this one by these very words. */
export const HA_QUESTION =
	'Does HA manage any guest? None is assumed, which asks less of the network. Add /etc/pve/ha/resources.cfg or `ha-manager status`.';

/** The scope of a question about wiring or storage. No answer to it makes unsafe quorum options or a pool with one copy safe. */
export const ALL_BUT_SETTINGS = {
	failures: ['*'],
	checks: ['*', '!split-brain-never', '!quorum-configuration', '!ceph-keeps-two-copies'],
} as const;

/** The scope of a question that has no bearing on who votes. The checks of failures are in doubt only as far as their rows are. */
export const ALL_BUT_VOTES = {
	failures: ['*'],
	checks: [
		...ALL_BUT_SETTINGS.checks,
		'!required-failures-survived',
		'!quorum-through-every-single-failure',
		'!even-votes',
	],
} as const;

/** The scope of a question about what may keep guests or storage running. No answer to it gives a cluster more votes. */
export const ANY_FAILURE = {failures: ['*']} as const;

/** A contradiction between the files, or a setting that a design cannot express. */
export type Inconsistency = Scope & {
	/** A `dropped` setting is missing from the design. A `broken` one cuts a server off, in the design too. */
	readonly kind?: 'dropped' | 'broken';
	readonly severity: 'serious' | 'minor';
	readonly text: string;
	readonly from: Origin | null;
};

/** An assumption that no file confirms, as a question that the owner answers in the design. */
export type Question = Scope & {
	/** The kind of guessed figure, if results treat it as a guess wherever they use it. */
	readonly assumption?: 'cable-rate' | 'gateway';
	/** Whether the design assumes the worse of the possible answers. */
	readonly worstCase?: boolean;
	/** Whether a draft has no ready verdict until this is answered. */
	readonly holdsVerdict?: boolean;
	/** The question's importance. A larger weight means that more of the verdict depends on it. */
	readonly weight: number;
	readonly text: string;
	/** The path of the design's key that the answer belongs in. */
	readonly path: DocumentPath;
};

export type Notes = {
	readonly findings: Inconsistency[];
	readonly questions: Question[];
	/** Comments by the path that they belong to. */
	readonly comments: Map<string, {readonly path: DocumentPath; readonly text: string}>;
};

export const createNotes = (): Notes => ({findings: [], questions: [], comments: new Map()});

export function comment({comments}: Notes, path: DocumentPath, text: string): void {
	comments.set(path.join('\u0000'), {path, text});
}

type Report = (notes: Notes, text: string, from?: Origin | null) => void;

/** Adds a finding unless it is a repeat. Every node has a copy of the cluster-wide files, so repeats are common. */
function add({findings}: Notes, finding: Inconsistency): void {
	if (findings.length < FINDINGS_MAX || finding.severity === 'serious') {
		if (!findings.slice(-FINDINGS_MAX).some(({text}) => text === finding.text))
			findings.push(finding);
	}
}

const FINDINGS_MAX = 1000;

export const noteSerious: Report = (notes, text, from = null) =>
	add(notes, {severity: 'serious', text, from});

export const noteBroken: Report = (notes, text, from = null) =>
	add(notes, {severity: 'serious', kind: 'broken', text, from});

export const noteMinor: Report = (notes, text, from = null) =>
	add(notes, {severity: 'minor', text, from});

/** Records a setting that the design leaves out. Omit the scope only if the setting cannot make the cluster better. */
export function noteDropped(
	notes: Notes,
	text: string,
	{from = null, ...scope}: Scope & {readonly from?: Origin | null | undefined} = {},
): void {
	add(notes, {severity: 'serious', kind: 'dropped', text, from, ...scope});
}

/** Formats an origin as `pve1.txt:213`, which editors can follow. */
export const formatOrigin = ({file, line}: Origin): string => `${file}:${String(line)}`;
