/** The laws that an offer follows the design's networks and not its names, and that it removes the harm which it is offered for. */
import {planAroundSplit} from '../../../../src/app/advise/plan/after-split.ts';
import type {RepairPlan} from '../../../../src/app/advise/plan/plan-repairs.ts';
import {searchFrom} from '../../../../src/app/advise/search/search.ts';
import {openDesign} from '../../../../src/app/design/design.ts';
import {createPrng} from '../../../../src/core/prng.ts';
import {rewriteOvers, withInterfaces} from '../../../../src/judge/advice/_over.ts';
import {judge} from '../../../../src/judge/scoring/judge.ts';
import type {DesignSpec} from '../../../../src/model/design/design.types.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {copyOf, entryOf, writtenNodes} from '../../../../src/model/edit/spec.ts';
import type {Row} from '../../../../src/outcome/row.schema.ts';
import {briefCauseOf} from '../../../../src/outcome/root-causes.ts';
import {isForbidden, stopsService} from '../../../../src/outcome/rows.ts';
import {staysDown} from '../../../../src/outcome/severity.ts';

export function planOf(text: string): RepairPlan {
	const {network} = openDesign(text);
	const judgement = judge({network, runs: []});
	const base = {design: {spec: specOf(text), network}, proposals: [], judgement};
	return planAroundSplit(judgement, searchFrom(base));
}

/** All that the steps do and buy, and what the failures cost afterwards, without the names of interfaces. */
export const describeOffers = ({needed, recommended, final}: RepairPlan) => ({
	steps: [needed, recommended].map(steps =>
		steps.flatMap(({proposals}) => proposals.map(({id, costs}) => [id.split(':')[0], costs])),
	),
	score: final.judgement.score,
	harmful: final.judgement.consequences.filter(({status}) => status !== 'survived').length,
});

/** Gives the NICs of one node other names, as a server of another make has. They stay on their cards. */
export function withRenamedNics(text: string, seed: number): string {
	const spec = copyOf(specOf(text));
	const nodes = writtenNodes(spec);
	const node = nodes[createPrng(seed, 'renamed node').below(nodes.length)] ?? '';
	const server = entryOf(spec.servers, node);
	const rename = (name: string): string => {
		const isNic =
			Object.hasOwn(server.interfaces, name) && server.interfaces[name]?.kind === undefined;
		// A routed mesh names its NICs once, for all nodes.
		return isNic && spec.stack.routing?.over.includes(name) !== true
			? name.replace(/^\D*/, prefix => `${prefix}9`)
			: name;
	};
	renameReferences(spec, node, rename);
	server.interfaces = Object.fromEntries(
		Object.entries(server.interfaces).map(([name, {of, ports, vlans, ...rest}]) => [
			rename(name),
			{
				...rest,
				...(of !== undefined && {of: rename(of)}),
				...(ports && {ports: ports.map(rename)}),
				...(vlans && {
					vlans: Object.fromEntries(
						Object.entries(vlans).map(([port, value]) => [rename(port), value]),
					),
				}),
			},
		]),
	);
	return JSON.stringify(spec);
}

function renameReferences(spec: DesignSpec, node: string, rename: (name: string) => string): void {
	const renameEnd = (end: string): string =>
		end.startsWith(`${node}.`) ? `${node}.${rename(end.slice(node.length + 1))}` : end;
	for (const cable of Object.values(spec.cables ?? {})) {
		cable.ends = cable.ends.map(renameEnd);
	}
	for (const uplink of Object.values(spec.uplinks ?? {})) {
		uplink.from = renameEnd(uplink.from);
	}
	rewriteOvers(spec, (over, users) =>
		withInterfaces(over, users, (server, port) =>
			server === node && port !== undefined ? rename(port) : port,
		),
	);
}

const listLosses = (row: Row) =>
	row.outcome.disruptions
		.filter(entry => entry.subject === 'guest' && staysDown(entry))
		.flatMap(entry =>
			entry.ids.map(name => ({
				key: `${name} for ${briefCauseOf(entry, row)}`,
				violates: isForbidden(entry),
			})),
		);

const losesStore = (row: Row): boolean => stopsService(row, 'storage');

/**
 * Lists the guests that a failure must not take, and still takes for the same cause after the needed step against it. Those that remain
 * when a free step brings a whole store back do not count.
 */
export function listHarmKept({needed, unblocked}: RepairPlan): readonly string[] {
	return needed.flatMap(({finding, before, proposals}) =>
		before.judgement.consequences
			.filter(({id}) => finding.cause !== undefined && finding.failures.includes(id))
			.flatMap(old => {
				const row = unblocked.judgement.consequences.find(({id}) => id === old.id);
				const isFree = proposals.every(({parts}) => parts.length === 0);
				const left =
					row === undefined || (isFree && losesStore(old) && !losesStore(row))
						? []
						: listLosses(row);
				return listLosses(old)
					.filter(({key, violates}) => violates && left.some(loss => loss.key === key))
					.map(({key}) => `${old.id} takes ${key}`);
			}),
	);
}
