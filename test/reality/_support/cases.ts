/** Clusters whose truth is known: designs with one fatal flaw or with none, and incidents that their owners described. */
import {readdirSync, readFileSync} from 'node:fs';
import {join} from 'node:path';

export const CASES = 'test/fixtures/reality';

type DesignCase = {
	readonly file: string;
	readonly title: string;
	/** What happens to its owner; of a sound one, whose advice it follows. */
	readonly why: string;
	/** Why the tool does not agree, where that is known. */
	readonly whyNot?: string;
};

export type FlawedCase = DesignCase & {
	/** Patterns: a check that names the flaw matches one of them. */
	readonly reason: readonly string[];
	readonly namedRiskIsEnough?: boolean;
};

export type SoundCase = DesignCase & {
	/** Checks that may fail without making it wrong. */
	readonly allowedRisks: readonly string[];
};

export type Incident = {
	readonly name: string;
	readonly source: string;
	readonly observed: string;
	readonly statements: readonly Statement[];
};

/** What the public report says, never what the tool said. */
export type Statement = {
	readonly design: string;
	/** A file beside the design, a shipped scenario's name, or `null`: the default suite. */
	readonly scenario: string | null;
	readonly note?: string;
	/** Why the tool does not agree, where that is known. */
	readonly whyNot?: string;
	readonly facts: Facts;
};

/** Ranges are `[least, most]`; a list of nodes is all of them. */
export type Facts = {
	/** The cluster comes together before the first fault. */
	readonly forms?: boolean;
	/** Who is quorate at the end of the steps, and at each `probe: quorum` of them. */
	readonly quorate?: readonly string[];
	readonly quorateAt?: readonly (readonly string[])[];
	/** Who was reset by a watchdog during the steps. */
	readonly fenced?: readonly string[];
	readonly membershipChanges?: Range;
	readonly storageChanges?: Range;
	/** An address, at two servers at once, and at one of them at the end of the steps. */
	readonly heldTwice?: boolean;
	readonly heldOnceAtEnd?: boolean;
	readonly quorumAfterS?: Range;
	readonly serviceAwayS?: Range;
	readonly addressAwayS?: Range;
	readonly storageBlockedS?: Range;
	readonly storageAvailable?: readonly string[];
	/** Node ids of the last membership that anybody announced before the repair. */
	readonly lastMembership?: readonly number[];
	readonly check?: Readonly<Record<string, string>>;
	readonly verdict?: readonly string[];
};

export type Range = readonly [least: number, most: number];

export function designCases(): {
	readonly flawed: readonly FlawedCase[];
	readonly sound: readonly SoundCase[];
} {
	return JSON.parse(readFileSync(join(CASES, 'designs.json'), 'utf8')) as ReturnType<
		typeof designCases
	>;
}

export function incidents(): readonly Incident[] {
	const folder = join(CASES, 'incidents');
	return readdirSync(folder)
		.sort()
		.map(name => {
			const text = readFileSync(join(folder, name, 'case.json'), 'utf8');
			return {name, ...(JSON.parse(text) as Omit<Incident, 'name'>)};
		});
}
