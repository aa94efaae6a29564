/** Finds where today's outcomes differ from a release's. */
import {EXIT} from '../../../../src/core/errors.ts';
import {isMapping} from '../../../../src/core/ranges.ts';
import {SENTENCE} from './comparable.ts';
import type {Outcomes} from './recordings.ts';

/** `path` is like `checks[ring-latency].values.rttMs`. A value is `undefined` where it is missing. */
export type Difference = {
	readonly call: string;
	readonly path: string;
	readonly before: unknown;
	readonly after: unknown;
};

type Change = Omit<Difference, 'call'>;

/** The first of these fields that tells all items of a list apart names them. Other items are compared by their place. */
const NAMING_FIELDS = ['id', 'key', 'name', 'path', 'aspect', 'failure', 'subject'];

export const withoutItems = (path: string): string => path.replaceAll(/\[[^\]]*\]/g, '[*]');

/** A field that the release had in no answer of that command is new, and so no difference. */
export function findDifferences(released: Outcomes, today: Outcomes): readonly Difference[] {
	const calls = Object.entries(released);
	const fieldOf = (call: string, path: string): string => `${call.split(/\W/, 1).join()} ${path}`;
	const known = new Set(
		calls.flatMap(([call, outcome]) => fieldsIn(outcome, '').map(path => fieldOf(call, path))),
	);
	const isNewField = ({call, path, before}: Difference): boolean =>
		before === undefined && !path.endsWith(']') && !known.has(fieldOf(call, withoutItems(path)));
	return calls
		.flatMap(([call, outcome]) =>
			changesOfCall(outcome, today[call]).map(change => ({call, ...change})),
		)
		.filter(difference => !isNewField(difference));
}

/** A call that was refused had no answer, so the fields of today's are no differences. */
function changesOfCall(before: unknown, after: unknown): readonly Change[] {
	const changes = changesIn(before, after, '');
	const ofExitCode = changes.filter(({path}) => path === 'exitCode');
	return ofExitCode.some(change => change.before === EXIT.invalidInput) ? ofExitCode : changes;
}

const below = (path: string, field: string): string => (path === '' ? field : `${path}.${field}`);

function fieldsIn(value: unknown, path: string): readonly string[] {
	if (Array.isArray(value))
		return [...new Set(value.flatMap(item => fieldsIn(item, `${path}[*]`)))];
	return Object.entries(isMapping(value) ? value : {}).flatMap(([field, inner]) => [
		below(path, field),
		...fieldsIn(inner, below(path, field)),
	]);
}

function changesIn(before: unknown, after: unknown, path: string): readonly Change[] {
	if (Array.isArray(before) && Array.isArray(after)) return changesInList(before, after, path);
	if (isMapping(before) && isMapping(after)) {
		return Object.keys({...before, ...after}).flatMap(field =>
			changesIn(before[field], after[field], below(path, field)),
		);
	}
	const isReworded = before === SENTENCE && typeof after === 'string' && after !== '';
	return before === after || isReworded ? [] : [{path, before, after}];
}

/** Reports the items that came, went or changed, and as `PATH.order` another order of those that stayed. */
function changesInList(
	before: readonly unknown[],
	after: readonly unknown[],
	path: string,
): readonly Change[] {
	const nameOf = chooseNames([before, after]);
	const byName = (list: readonly unknown[]) =>
		new Map(list.map((item, index) => [nameOf(item, index), item]));
	const [old, current] = [byName(before), byName(after)];
	const oldOrder = [...old.keys()].filter(name => current.has(name));
	const order = [...current.keys()].filter(name => old.has(name));
	return [
		...[...new Set([...old.keys(), ...current.keys()])].flatMap(name =>
			changesIn(old.get(name), current.get(name), `${path}[${name}]`),
		),
		...changesIn(oldOrder.join(), order.join(), `${path}.order`),
	];
}

/** A text names itself, so a list of sentences may gain and lose some, as long as it keeps one. */
function chooseNames(
	lists: readonly (readonly unknown[])[],
): (item: unknown, index: number) => string {
	if (lists.flat().every(item => typeof item === 'string')) return item => plainName(item);
	const nameIn = (item: unknown, field: string) =>
		isMapping(item) && typeof item[field] === 'string' ? item[field] : SENTENCE;
	const naming = NAMING_FIELDS.find(field =>
		lists.every(
			list => new Set([SENTENCE, ...list.map(item => nameIn(item, field))]).size > list.length,
		),
	);
	return (item, index) => plainName(naming === undefined ? index : nameIn(item, naming));
}

const plainName = (name: unknown): string => String(name).replaceAll(/[[\]]/g, '');
