/** Whether any of the patterns matches. A final `*` in a pattern matches any ending. */
export const matchesAny = (patterns: readonly string[], id: string): boolean =>
	patterns.some(pattern =>
		pattern.endsWith('*') ? id.startsWith(pattern.slice(0, -1)) : id === pattern,
	);
