/** Joins the sentences that apply. The others are given as `false`, `null`, `undefined` or an empty text. */
export const joinSentences = (...texts: readonly (string | false | null | undefined)[]): string =>
	texts.filter(Boolean).join(' ');
