/** The result of an acceptance test: what `audit --measure --json` prints, and all that its page is made of. */

export type ItemStatus = 'pass' | 'fail' | 'unmeasured';

/** One node, NIC, bond or pair of nodes in one check. */
export type AcceptanceItem = {
	readonly subject: string;
	readonly nodes: readonly string[];
	readonly status: ItemStatus;
	readonly designed: string;
	/** Where it is unmeasured: why. */
	readonly measured: string;
	readonly remedy?: string;
	/** The measured figures, each with its unit in its name. */
	readonly values?: Readonly<Record<string, number>>;
};

/** One line of the page. It passes only if all its items do. */
export type AcceptanceCheck = {
	readonly id: string;
	readonly title: string;
	/** `null`: it is about machines, not about one network. */
	readonly network: string | null;
	readonly status: ItemStatus;
	readonly designed: string;
	readonly measured: string;
	readonly items: readonly AcceptanceItem[];
};

export type AcceptanceFinding = {
	/** The ids of the checks that found this. */
	readonly checks: readonly string[];
	readonly status: 'fail' | 'unmeasured';
	readonly text: string;
};

export type AcceptanceVerdict = {
	readonly verdict: 'accepted' | 'not-accepted' | 'incomplete';
	readonly headline: string;
	/** `host`: as it was given to `ssh`; `null`: the node was not read. */
	readonly nodes: readonly {readonly name: string; readonly host: string | null}[];
	readonly checks: readonly AcceptanceCheck[];
	/** Differences first. */
	readonly findings: readonly AcceptanceFinding[];
	/** Worth knowing, and without effect on the verdict. */
	readonly notes: readonly string[];
	/** What the verdict says nothing about. */
	readonly notCovered: readonly string[];
};

export type Acceptance = AcceptanceVerdict & {
	readonly schemaVersion: 1;
	readonly evidence: 'measured';
	readonly design: {
		readonly name: string;
		readonly title: string;
		readonly file: string;
		readonly sha256: string;
	};
	/** ISO 8601. */
	readonly measuredAt: string;
	/** Where it was asked for: the design's text with the measured delays and speeds. */
	readonly measuredDesign?: string;
};
