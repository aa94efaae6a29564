/** Finds a test again in a baseline or in an accepted line. It is known by its file, because its name changes when a namesake comes or goes. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {testsOf} from '../../judge/scoring/tests/outcome.ts';
import type {TestResult} from '../../judge/scoring/tests/schema.ts';

/** A test and what is known of its file. */
type Filed = {
	readonly test: TestResult;
	readonly shortName: string;
	readonly path: string | undefined;
	readonly digest: string | undefined;
};

/** Gives the baseline's tests the names that they have in the result. A new or edited test has to pass, so the baseline loses its expectations. */
export function withTodaysTests(baseline: Result, result: Result): Result {
	const {inputs, tests} = baseline;
	if (inputs === undefined || tests === undefined) {
		return baseline;
	}
	const [earlier, today] = [listFiled(baseline), listFiled(result)];
	const pairs = pairUp(earlier, today);
	const renamed = earlier.map((old, index) => {
		const now = pairs.get(old);
		const isTaken = [...today, ...earlier.slice(0, index)].some(
			({test}) => test.name === old.test.name,
		);
		const name =
			now?.test.name ?? (isTaken ? (old.path ?? `${old.test.name} (${index + 1})`) : old.test.name);
		const digest = old.digest ?? (now && looksAlike(old, now) ? now.digest : undefined);
		// Namesakes that share a name have numbered runs.
		const idOf = (id: string): string =>
			now?.digest === undefined && name === old.test.name
				? id
				: name + id.slice(old.test.name.length).replace(/~\d+$/, '');
		return {
			test: old.test,
			name,
			digest,
			idOf,
			isEdited: now?.digest !== undefined && now.digest !== digest,
		};
	});
	const others = Object.entries(inputs.scenarios).filter(([name]) =>
		tests.every(test => test.name !== name),
	);
	const digests = renamed.flatMap(({name, digest}) =>
		digest === undefined ? [] : [[name, digest] as const],
	);
	return {
		...baseline,
		inputs: {...inputs, scenarios: Object.fromEntries([...others, ...digests])},
		tests: renamed.map(({test, name, idOf}) => ({...test, name, runs: test.runs.map(idOf)})),
		scenarios: baseline.scenarios.map(run => {
			const owner = renamed.find(({test}) => test.runs.includes(run.id));
			return owner
				? {...run, id: owner.idOf(run.id), ...(owner.isEdited && {expectations: []})}
				: run;
		}),
	};
}

/** Of the tests that share a name, only the last has its digest. */
function listFiled(result: Result): readonly Filed[] {
	const {scenarios, files} = result.inputs ?? {};
	return testsOf(result).map((test, _, all) => ({
		test,
		shortName: files?.[test.name]?.shortName ?? test.name,
		path: files?.[test.name]?.path,
		digest:
			all.findLast(({name}) => name === test.name) === test ? scenarios?.[test.name] : undefined,
	}));
}

const looksAlike = (old: Filed, now: Filed): boolean => {
	const outlineOf = ({test: {title, name, claims, faults}}: Filed): string =>
		JSON.stringify([
			title === name ? '' : title,
			claims.map(({moment, key, limit}) => [moment, key, limit]),
			faults?.map(({text}) => text),
		]);
	return outlineOf(old) === outlineOf(now);
};

/** The signs that two tests are one, the surest first. */
const SIGNS: readonly ((old: Filed, now: Filed) => boolean)[] = [
	(old, now) => old.path !== undefined && old.path === now.path,
	(old, now) => old.digest !== undefined && old.digest === now.digest,
	(old, now) => old.shortName === now.shortName && looksAlike(old, now),
	(old, now) => old.shortName === now.shortName,
];

function pairUp(earlier: readonly Filed[], today: readonly Filed[]): ReadonlyMap<Filed, Filed> {
	const pairs = new Map<Filed, Filed>();
	const left = new Set(today);
	for (const isSame of SIGNS) {
		for (const old of earlier.filter(one => !pairs.has(one))) {
			const now = [...left].find(one => isSame(old, one));
			if (now !== undefined) {
				pairs.set(old, now);
				left.delete(now);
			}
		}
	}
	return pairs;
}

/** Returns a function that writes an expectation's id with its test's short name. Runs that then share an id are numbered, so each id still means one. */
export function idsByShortName(result: Result): (id: string) => string {
	const counts = new Map<string, number>();
	const runs = listFiled(result).flatMap(({test, shortName}) =>
		test.runs.map(run => {
			const short = shortName + run.slice(test.name.length);
			const count = (counts.get(short) ?? 0) + 1;
			counts.set(short, count);
			return {run, short: count === 1 ? short : `${short}~${count}`};
		}),
	);
	return id => {
		const found = runs.find(({run}) => id.startsWith(`${run}, `));
		return found ? found.short + id.slice(found.run.length) : id;
	};
}
