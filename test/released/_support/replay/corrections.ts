/** Holds the differences from a release against the list of corrected results, and says what is not listed. */
import {EXIT} from '../../../../src/core/errors.ts';
import {counted} from '../../../../src/core/text.ts';
import {type Difference, withoutItems} from './differences.ts';

export type Correction = {
	/** The release that brought it. It covers the differences from earlier releases only. */
	readonly version: string;
	/** Words of its line in that release's section of the changelog. */
	readonly changelog: string;
	/** Each covers that field and all below it. `*` stands for any text, as in `checks[*].status` or `*.score`. */
	readonly paths: readonly string[];
	/** The calls that it is limited to. */
	readonly calls?: RegExp;
	/** Whether it covers only what was missing before, so that a lost id still shows. */
	readonly onlyAdds?: true;
};

/** By the version of the release that they differ from. */
export type Differences = Readonly<Record<string, readonly Difference[]>>;

const EXAMPLES = 3;
const VALUE_LENGTH_MAX = 90;

const REFUSALS: readonly unknown[] = [
	EXIT.usage,
	EXIT.invalidInput,
	EXIT.unavailable,
	EXIT.internal,
];

/** No correction covers a call that worked and is now refused. */
const isNewRefusal = ({path, before, after}: Difference): boolean =>
	path === 'exitCode' && !REFUSALS.includes(before) && REFUSALS.includes(after);

const isEarlier = (version: string, other: string): boolean =>
	version.localeCompare(other, 'en', {numeric: true}) < 0;

/** Returns the differences that no correction covers, and the paths of corrections that cover none. */
export function holdAgainst(corrections: readonly Correction[], differences: Differences) {
	const rules = corrections.flatMap(correction =>
		correction.paths.map(path => ({...correction, path, pattern: patternOf(path)})),
	);
	const unused = new Set(rules);
	const unlisted = Object.entries(differences).flatMap(([release, found]) =>
		found.flatMap(difference => {
			const covering = rules.filter(
				({version, pattern, calls, onlyAdds}) =>
					isEarlier(release, version) &&
					pattern.test(difference.path) &&
					(onlyAdds !== true || difference.before === undefined) &&
					(calls?.test(difference.call) ?? true),
			);
			for (const rule of covering) unused.delete(rule);
			return covering.length > 0 && !isNewRefusal(difference) ? [] : {...difference, release};
		}),
	);
	return {unlisted, unused: [...unused].map(({path, changelog}) => `${path} of “${changelog}”`)};
}

function patternOf(path: string): RegExp {
	const escaped = path.replaceAll(/[^\w*]/g, String.raw`\$&`).replaceAll('*', '.*');
	return new RegExp(String.raw`^${escaped}(?:$|[.[])`);
}

/** Returns the words that are not in their release's section. Emphasis and line breaks do not count. */
export function missingInChangelog(
	corrections: readonly Correction[],
	changelog: string,
): readonly string[] {
	const plain = (text: string): string => text.replaceAll('**', '').replaceAll(/\s+/g, ' ');
	const sections = changelog.split(/^## /m).map(section => plain(section));
	return corrections
		.filter(
			({version, changelog: words}) =>
				!sections.some(text => text.startsWith(`${version} `) && text.includes(plain(words))),
		)
		.map(({version, changelog: words}) => `${version}: ${words}`);
}

/** Writes each path once, with the number of its differences and the first few. */
export function formatByPath(differences: ReturnType<typeof holdAgainst>['unlisted']): string {
	const pathOf = ({path}: Difference): string => withoutItems(path);
	const paths = [...new Set(differences.map(one => pathOf(one)))].sort();
	const lines = paths.flatMap(path => {
		// The last release tells best what has just changed.
		const group = differences.filter(one => pathOf(one) === path).reverse();
		const releases = [...new Set(group.map(({release}) => release))].join(' and ');
		const calls = new Set(group.map(({call}) => call)).size;
		return [
			`${path}: ${group.length} from ${releases}, in ${counted(calls, 'call')}`,
			...group
				.slice(0, EXAMPLES)
				.map(
					one =>
						`    ${one.path}: ${shown(one.before)} → ${shown(one.after)}    ${shortCall(one.call)}`,
				),
		];
	});
	return lines.join('\n');
}

const shown = (value: unknown): string =>
	value === undefined ? 'missing' : JSON.stringify(value).slice(0, VALUE_LENGTH_MAX);

const shortCall = (call: string): string =>
	call.replaceAll(/\S*topology\/(?:gallery\/)?| --engine simulator --seed 1| --json/g, '');
