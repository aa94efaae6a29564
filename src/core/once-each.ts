/** Works the answer out once for each object, which must not change, and keeps it for as long as that lives. */
export function onceEach<Key extends object, Answer>(
	workOut: (key: Key) => Answer,
): (key: Key) => Answer {
	const known = new WeakMap<Key, Answer>();
	return key => {
		let answer = known.get(key);
		if (answer === undefined) {
			answer = workOut(key);
			known.set(key, answer);
		}
		return answer;
	};
}
