/** Advice that no forecast has tested: how a result marks it, and how people read it. */

/** This prefix is a part of the result's format, so it must never be reworded. */
const STORED_MARK = 'Not tried: ';

const SHOWN_MARK = 'Suggestion (not simulated): ';

/** Returns the remedy that a result stores for such advice. */
export const markAsUntried = (advice: string): string => STORED_MARK + advice;

export const isUntried = (remedy: string): boolean => remedy.startsWith(STORED_MARK);

/** Returns the advice without its mark. */
export const adviceIn = (remedy: string): string =>
	isUntried(remedy) ? remedy.slice(STORED_MARK.length) : remedy;

/** Returns a finding's remedy as people read it. */
export const shownRemedy = (remedy: string): string =>
	isUntried(remedy) ? SHOWN_MARK + adviceIn(remedy) : remedy;
