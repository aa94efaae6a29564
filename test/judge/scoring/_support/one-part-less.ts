/** The law that a design with a cable, a VLAN or an address less is never judged better. */
import {RingproofError} from '../../../../src/core/errors.ts';
import {groupBy} from '../../../../src/core/group-by.ts';
import {valueAt} from '../../../../src/core/shape-problems.ts';
import {judge} from '../../../../src/judge/scoring/judge.ts';
import type {DesignSpec} from '../../../../src/model/design/design.types.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {broadcastLoops} from '../../../../src/model/network/queries/path.ts';
import {networkOf} from '../../../_support/networks.ts';
import {listWorseChanges} from '../../../../src/judge/compare/changes.ts';
import {listAnswerChanges} from '../../../../src/app/advise/effects/answer-trends.ts';

type Removal = {readonly name: string; readonly path: readonly string[]};

/** Of the parts whose names differ in their digits only, the first and the last. */
export function removalsOf(spec: DesignSpec): readonly Removal[] {
	const all = [
		...Object.keys(spec.cables ?? {}).map(name => ['cables', name]),
		...Object.keys(spec.uplinks ?? {}).map(name => ['uplinks', name]),
		...Object.entries(spec.cables ?? {}).flatMap(([name, {vlans}]) =>
			vlans?.tagged === undefined ? [] : [['cables', name, 'vlans', 'tagged']],
		),
		...Object.entries(spec.servers).flatMap(([server, {interfaces}]) =>
			Object.entries(interfaces).flatMap(([port, {address}]) =>
				address === undefined ? [] : [['servers', server, 'interfaces', port, 'address']],
			),
		),
	].map(path => ({name: path.join('.'), path}));
	const kinds = groupBy(all, ({name}) => name.replace(/\d+/, ''));
	return [...kinds.values()].flatMap(sameKind => [
		...new Set([sameKind[0], ...sameKind.slice(-1)]),
	]);
}

/** Returns `null` if the design is refused without that part. */
export function judgedWithout(spec: DesignSpec, {path}: Removal) {
	const edited = structuredClone(spec);
	const owner = valueAt(edited, path.slice(0, -1)) as object;
	Reflect.deleteProperty(owner, path.at(-1) ?? '');
	if (path.at(-1) === 'address') {
		Reflect.deleteProperty(owner, 'gateway');
	}
	try {
		return judge({network: networkOf(JSON.stringify(edited)), runs: []});
	} catch (error) {
		if (error instanceof RingproofError) return null;
		throw error;
	}
}

/** Says what improves without which part. A cable less is the repair for a loop, so such a design is left out. */
export function improvementsOf(text: string) {
	const [spec, network] = [specOf(text), networkOf(text)];
	const complete = judge({network, runs: []});
	const judged = (broadcastLoops(network).length > 0 ? [] : removalsOf(spec)).flatMap(removal => {
		const less = judgedWithout(spec, removal);
		return less === null ? [] : {name: removal.name, less};
	});
	const broken = judged.flatMap(({name, less}) => {
		return [
			...listWorseChanges('verdict', less, complete).map(() => `the verdict is ${less.verdict}`),
			...listAnswerChanges(less, complete)
				.filter(({question, markTrend}) => question !== 'latency' && markTrend < 0)
				.map(
					({question, before, after}) => `${question}: “${after.text}” becomes “${before.text}”`,
				),
		].map(what => `without ${name}, ${what}`);
	});
	return {tried: judged.length, broken};
}
