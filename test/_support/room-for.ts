/** Waits until there is room for a lab, and gives the room back once the work in it has ended. */
export type InRoom = <Result>(work: () => Promise<Result>) => Promise<Result>;

/** Whoever comes first is let in first. */
export function roomFor(count: number): InRoom {
	let free = count;
	const waiting: (() => void)[] = [];
	return async work => {
		if (free === 0) {
			await new Promise<void>(resolve => waiting.push(resolve));
		} else {
			free -= 1;
		}
		try {
			return await work();
		} finally {
			const next = waiting.shift();
			if (next === undefined) {
				free += 1;
			} else {
				next();
			}
		}
	};
}
