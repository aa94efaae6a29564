/** The types of incidents: real failures that the page can replay, each with its design, its faults and its lesson. */
import type {Click} from './clicks.ts';

/** An incident, as the page lists it. */
export type Incident = {
	/** Names its file. */
	readonly id: string;
	readonly title: string;
	/** What the people who were there saw. */
	readonly told: string;
	/** What one may take from it. */
	readonly lesson: string;
	/** Where they published their account. */
	readonly source: string;
};

/** What is loaded when somebody plays it. */
export type IncidentFile = {readonly design: string; readonly clicks: readonly Click[]};
