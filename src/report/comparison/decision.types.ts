/** Two designs after their changes, and the decision between them. */
import type {Choice} from '../../judge/scoring/choices.ts';
import type {NextStep} from '../../judge/scoring/next-steps.ts';
import type {ReportInput} from '../report.types.ts';
import type {Advantage} from './advantages.ts';
import type {ComparedPair, Side} from './comparison.types.ts';
import type {Need} from './needs.ts';

/** A design as it was written, and after its needed and its free steps. */
export type Offer = {
	readonly written: ReportInput;
	readonly improved: ReportInput;
	readonly changes: readonly OfferChange[];
};

export type OfferChange = Pick<NextStep, 'text' | 'toBuy' | 'parts' | 'isFree'> & {
	readonly summary: string;
	readonly isNeeded: boolean;
};

/** What decides between two designs. `side` is the recommended one. */
export type Decision =
	| {
			readonly kind: 'choice';
			readonly side: 0 | 1;
			readonly by: 'flaw' | 'job' | 'safety' | 'price' | 'hardware' | 'changes' | 'speed';
	  }
	| {readonly kind: 'equal'}
	| {readonly kind: 'open-job' | 'open-price'}
	| {readonly kind: 'open-answer'; readonly side: 0 | 1; readonly question: Choice};

export type RankedPair = ComparedPair & {
	readonly offers: Side<Offer>;
	readonly advantages: Side<readonly Advantage[]>;
	/** What each design does beyond the other. */
	readonly needs: Side<readonly Need[]>;
	readonly decision: Decision;
};

export type Favourite = Extract<Decision, {kind: 'choice'}>;
