/** Packets whose outcome is certain do not travel: the same runs as where all do, from a fraction of the events. */
import test from 'ava';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {createJobRunner} from '../../../src/engines/scenario/isolated.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {LAB_PROFILE} from '../../../src/engines/simulator/profile.ts';
import {companyDesign} from '../../_support/company-design.ts';
import {simulate} from './_support/lan.ts';

async function firstRun(
	name: string,
	shortcutRttMsMax: number,
): Promise<{run: ScenarioRun; events: number}> {
	const {network, sim} = simulate(companyDesign(7, 14), {profile: {shortcutRttMsMax}});
	const [plan] = planRuns([findShippedScenario(name)], {network, seed: 1});
	if (plan === undefined) {
		throw new Error(`${name} has no run`);
	}
	const run = await createJobRunner(
		network,
		() => sim,
	)({kind: 'scenario', plan, seed: 1, showsStart: true});
	return {run, events: sim.world.eventCount};
}

const COMPARED = new Set(['fault', 'fence', 'holder', 'knet-link', 'token-lost', 'probe']);

/** Nodes that act within the same millisecond may do so in another order. */
const outcomes = ({events}: ScenarioRun) =>
	events
		.filter(({kind}) => COMPARED.has(kind))
		.map(({seq, atMs, ...event}) => ({what: JSON.stringify(event), atMs}))
		.sort((a, b) => a.what.localeCompare(b.what));

for (const name of [
	'steady-state',
	'cable-cut',
	'switch-down',
	'node-crash',
	'node-freeze',
	'servers-apart',
]) {
	test(`${name} has the same outcome without shortcuts`, async t => {
		const fast = await firstRun(name, LAB_PROFILE.shortcutRttMsMax);
		const full = await firstRun(name, -1);
		const [seen, expected] = [outcomes(fast.run), outcomes(full.run)];
		t.deepEqual(
			seen.map(({what}) => what),
			expected.map(({what}) => what),
		);
		// One tick of kronosnet's heartbeat, and one repeated JOIN.
		t.deepEqual(
			seen.filter(({atMs}, index) => Math.abs(atMs - (expected[index]?.atMs ?? 0)) > 250),
			[],
		);
		t.true(2 * fast.events < full.events, `${fast.events} of ${full.events} events`);
	});
}
