/** One key in which two designs differ. */
export type KeyDifference = {
	readonly path: readonly string[];
	/** The value on each side, or `undefined` if that design lacks the key. */
	readonly before: unknown;
	readonly after: unknown;
};
