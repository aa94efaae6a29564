/** What differs between two judged designs. */
import type {Verdict} from '../result.types.ts';
import type {Compared, Identified} from './compared.types.ts';
import type {AnswerChange} from './of-answers.ts';
import type {WorseCheck} from './of-checks.ts';
import type {CostlierFailure} from './of-failures.ts';
import type {GraverFinding} from './of-findings.ts';
import type {SlowerLink} from './of-round-trips.ts';

export type ChangeFacts = {
	check: WorseCheck;
	failure: CostlierFailure;
	finding: GraverFinding;
	answer: AnswerChange;
	link: SlowerLink;
	verdict: {readonly before: Verdict; readonly after: Compared};
	harm: {readonly reason: string};
	protection: {readonly reason: string};
};

export type ChangeKind = keyof ChangeFacts;

/** A change for the better has the facts of the opposite edit, which would be one for the worse. */
export type DesignChange<Kind extends ChangeKind = ChangeKind> = {
	[Key in Kind]: Identified<ChangeFacts[Key]> & {
		readonly kind: Key;
		readonly direction: 'worse' | 'better';
	};
}[Kind];
