/** Memoizes a function of one immutable object. The result is kept for as long as the object lives. */
export function memoize<Key extends object, Answer>(
	compute: (key: Key) => Answer,
): (key: Key) => Answer {
	const cache = new WeakMap<Key, Answer>();
	return key => {
		let answer = cache.get(key);
		if (answer === undefined) {
			answer = compute(key);
			cache.set(key, answer);
		}
		return answer;
	};
}

/** Memoizes a function of a name, or of anything for which `keyOf` gives one. The results are kept for as long as the returned function lives. */
export function memoizeByKey<Input, Answer>(
	compute: (input: Input) => Answer,
	keyOf: (input: Input) => unknown = input => input,
): (input: Input) => Answer {
	const cache = new Map<unknown, Answer>();
	return input => {
		const key = keyOf(input);
		let answer = cache.get(key);
		if (answer === undefined) {
			answer = compute(input);
			cache.set(key, answer);
		}
		return answer;
	};
}

/** Memoizes a function of two immutable objects, such as a network and a run. */
export function memoizePair<First extends object, Second extends object, Answer>(
	compute: (first: First, second: Second) => Answer,
): (first: First, second: Second) => Answer {
	const byFirst = memoize((first: First) => memoize((second: Second) => compute(first, second)));
	return (first, second) => byFirst(first)(second);
}

/** Memoizes a function of a list. Lists with the same items in the same order count as one. */
export function memoizeByList<Item extends object, Answer>(
	compute: (list: readonly Item[]) => Answer,
): (list: readonly Item[]) => Answer {
	const memoized = memoize(compute);
	const root: ListPrefix<Item> = {list: [], longer: new WeakMap()};
	return memoize((list: readonly Item[]) => {
		let prefix = root;
		for (const item of list) {
			const longer = prefix.longer.get(item) ?? {longer: new WeakMap()};
			prefix.longer.set(item, longer);
			prefix = longer;
		}
		prefix.list ??= [...list];
		return memoized(prefix.list);
	});
}

/** A node in the prefix tree of all lists so far, with the first list that ended there. */
type ListPrefix<Item extends object> = {
	list?: readonly Item[];
	readonly longer: WeakMap<Item, ListPrefix<Item>>;
};
