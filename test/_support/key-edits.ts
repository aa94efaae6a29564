/** Changes keys of a design, and says whether the forecast or a run of a proof notices. */

import {openDesign} from '../../src/app/design/design.ts';
import {simulateAsOneStep} from '../../src/app/prove/fill-in.ts';
import {plansFor} from '../../src/app/prove/prove.ts';
import {memoize} from '../../src/core/memoize.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import type {Network} from '../../src/model/network/network.types.ts';

type Tree = Record<string, unknown>;

/** Values by their paths, whose parts `/` separates. `null` removes a key. */
export type Changes = Readonly<Record<string, unknown>>;

export function withKeys(design: string, changes: Changes): string {
	const spec = JSON.parse(JSON.stringify(specOf(design))) as Tree;
	for (const [path, value] of Object.entries(changes)) {
		const keys = path.split('/');
		const last = keys.pop() ?? '';
		const parent = keys.reduce((tree, key) => (tree[key] ??= {}) as Tree, spec);
		parent[last] = value === null ? undefined : structuredClone(value);
	}
	return JSON.stringify(spec);
}

export const compiled = (design: string): Network => openDesign(design).network;

const plansOf = memoize((network: Network) =>
	plansFor(network, {scenarios: undefined, every: false, seed: 1, seeds: undefined}).filter(
		({refusal}) => refusal === null,
	),
);

/** The history of the first run of a scenario that every proof of the design has. */
export async function historyOf(network: Network, scenario: string): Promise<string> {
	const plans = plansOf(network)
		.filter(plan => plan.scenario === scenario)
		.slice(0, 1);
	const [run] = await simulateAsOneStep(
		{network, plans, signal: undefined, onProgress: () => undefined},
		{seed: 1, scenarios: [], unseeded: undefined, what: 'a key'},
	);
	return JSON.stringify(run?.events);
}
