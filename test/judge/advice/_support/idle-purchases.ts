/** The law that nothing is bought that changes nothing. It takes the parts out of the repaired design's data, with none of the code that trims offers. */
import {includesChanges} from '../../../../src/app/advise/search/effort.ts';
import {changesOfRepair} from '../../../../src/app/advise/remedies.ts';
import {withProposals} from '../../../../src/app/design/changed-design.ts';
import {openDesign} from '../../../../src/app/design/design.ts';
import {check} from '../../../../src/app/index.ts';
import type {Proposal} from '../../../../src/judge/advice/_change.ts';
import {compileSpecIfValid} from '../../../../src/judge/advice/_edited.ts';
import {planAroundSplit} from '../../../../src/app/advise/plan/after-split.ts';
import {searchFrom} from '../../../../src/app/advise/search/search.ts';
import {judge} from '../../../../src/judge/scoring/judge.ts';
import type {DesignSpec} from '../../../../src/model/design/design.types.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {joinsSites} from '../../../../src/model/edit/routes.ts';
import {copyOf, drop} from '../../../../src/model/edit/spec.ts';
import {listChanges} from '../../../../src/judge/compare/changes.ts';

type Smaller = readonly [what: string, spec: DesignSpec];

/** Tries the next steps and each finding's repair. Returns how many smaller offers it tried, and those that do as well. */
export function findIdlePurchases(text: string) {
	const design = openDesign(text);
	const {result} = check(design);
	const spec = specOf(text);
	const base = {design: {spec, network: design.network}, proposals: [], judgement: result};
	const {unblocked, final} = planAroundSplit(result, searchFrom(base));
	const repairs = result.findings.map(
		({repair}) => (repair && changesOfRepair(design, repair)) ?? [],
	);
	// A finding may only quote some of the steps, whose parts are then bought for the steps as a whole.
	const isOwn = (changes: readonly Proposal[]): boolean =>
		!includesChanges(final, {proposals: changes});
	const offers = new Map(
		[unblocked.proposals, final.proposals, ...repairs.filter(isOwn)]
			.filter(changes => changes.some(({parts}) => parts.length > 0))
			.map(changes => [changes.map(({id}) => id).join(' + '), changes]),
	);
	const specAfter = (changes: readonly Proposal[]): readonly DesignSpec[] =>
		[withProposals(design, changes) ?? []].flat().map(changed => specOf(changed.text));
	const trials = [...offers].flatMap(([name, changes]) =>
		specAfter(changes).flatMap(repaired => {
			const whole = forecast(repaired);
			const fewer = changes
				.filter(({parts}) => parts.length > 0)
				.flatMap(change =>
					specAfter(changes.filter(other => other !== change)).map((other): Smaller => [
						`without ${change.id}`,
						other,
					]),
				);
			return [...fewer, ...listSmaller(spec, repaired)].flatMap(([what, smaller]) => {
				const other = forecast(smaller);
				return whole && other ? {what: `${name}: ${what}`, isIdle: doesAsWell(other, whole)} : [];
			});
		}),
	);
	return {tried: trials.length, idle: trials.flatMap(({what, isIdle}) => (isIdle ? what : []))};
}

function forecast(spec: DesignSpec) {
	const compiled = compileSpecIfValid(spec);
	return (
		compiled && {network: compiled.network, result: judge({network: compiled.network, runs: []})}
	);
}

type Forecast = NonNullable<ReturnType<typeof forecast>>;

const doesAsWell = (smaller: Forecast, whole: Forecast): boolean =>
	listChanges(whole, smaller, {kinds: ['failure', 'silent', 'finding'], direction: 'worse'})
		.length === 0;

function edited(spec: DesignSpec, edit: (draft: DesignSpec) => void): DesignSpec {
	const draft = copyOf(spec);
	edit(draft);
	return draft;
}

const deviceIn = ({servers, switches}: DesignSpec, name: string) =>
	servers[name] ?? switches?.[name];

/** The repaired design without one node's new memory or disks, without a line between sites, or with one supply on any feed in place of two. */
export function listSmaller(old: DesignSpec, repaired: DesignSpec): readonly Smaller[] {
	// Ceph's hosts are kept equal, since it spreads the data by their size.
	const keys = old.stack.ceph === undefined ? (['memory', 'disk'] as const) : (['memory'] as const);
	const capacity = Object.entries(old.servers).flatMap(([name, {resources}]) =>
		keys
			.filter(key => resources?.[key] !== repaired.servers[name]?.resources?.[key])
			.map((key): Smaller => [
				`${name} keeps its ${key}`,
				edited(repaired, ({servers}) =>
					Object.assign(servers[name]?.resources ?? {}, {[key]: resources?.[key]}),
				),
			]),
	);
	const feedsOf = (spec: DesignSpec, name: string) => [deviceIn(spec, name)?.power ?? []].flat();
	const supplies = Object.keys({...old.servers, ...old.switches})
		.filter(name => feedsOf(old, name).length === 1 && feedsOf(repaired, name).length > 1)
		.flatMap(name =>
			Object.keys(repaired.power ?? {}).map((power): Smaller => [
				`${name} has one supply, on ${power}`,
				edited(repaired, draft => Object.assign(deviceIn(draft, name) ?? {}, {power})),
			]),
		);
	const lines = Object.entries(repaired.cables ?? {})
		.filter(([name, {ends}]) => old.cables?.[name] === undefined && joinsSites(repaired, ends))
		.map(([name]): Smaller => [
			`without the line ${name}`,
			edited(repaired, ({cables}) => drop(cables, name)),
		]);
	return [...capacity, ...supplies, ...lines];
}
