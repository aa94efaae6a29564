/**
 * What a program may rely on. A text with a space in it is a sentence, and may be reworded, so it is recorded as `SENTENCE`.
 * All else has to stay: ids, marks, states, numbers, and the presence of each field.
 */
export const SENTENCE = '…';

/** These fields hold texts with spaces that programs match or paste. */
const VERBATIM = new Set(['id', 'key', 'acceptable', 'regressions', 'settings']);

/** These tell when and by what a call was made. */
const VARYING = new Set([
	'startedAt',
	'plannedAt',
	'startTimeUtc',
	'build',
	'versions',
	'toolVersion',
	'semanticVersion',
]);

const RUN_FOLDER = /runs\/\d{8}-\d{6}/g;

/** Sums of the same numbers differ in their last digits when their order changes. */
const DIGITS = 6;

export function comparable(answer: unknown): unknown {
	const json = JSON.stringify(answer).replaceAll(RUN_FOLDER, 'runs/TIME');
	return JSON.parse(json, function (this: object, field, value: unknown) {
		// Beside `startedAt`, a duration is that of the wall clock.
		if (field === 'durationMs' && 'startedAt' in this) return 0;
		if (VARYING.has(field)) return SENTENCE;
		if (typeof value === 'number')
			return Number.isInteger(value) ? value : Number(value.toPrecision(DIGITS));
		if (VERBATIM.has(field) || Array.isArray(this)) return value;
		return Array.isArray(value) ? value.map(withoutWording) : withoutWording(value);
	});
}

const withoutWording = (value: unknown): unknown =>
	typeof value === 'string' && /\s/.test(value) ? SENTENCE : value;
