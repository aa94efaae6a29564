/** Every partition separates its sides. The evidence is packets that are sent through the simulated network, and no query about paths. */
import {readdirSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import test, {type ExecutionContext} from 'ava';
import {difference, intersection} from 'es-toolkit/array';
import {range} from 'es-toolkit/math';
import type {DeviceId} from '../../src/core/ids.ts';
import {createPrng} from '../../src/core/prng.ts';
import {resolveSelector} from '../../src/engines/faults/_selectors.ts';
import {deviceAddressesOf} from '../../src/engines/interface/effective.ts';
import {findUnmetByEffects} from '../../src/engines/readings/faults/unmet-by-effects.ts';
import {parseScenario} from '../../src/engines/scenario/load-scenario.ts';
import {planRuns} from '../../src/engines/scenario/plan.ts';
import type {PlannedFault} from '../../src/engines/scenario/plan.types.ts';
import type {Scenario} from '../../src/engines/scenario/scenario.types.ts';
import {findShippedScenario} from '../../src/engines/scenario/suite.ts';
import {echo} from '../../src/engines/simulator/probes/echo.ts';
import {createSimulator, type Simulator} from '../../src/engines/simulator/simulator.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {deviceOf} from '../../src/model/network/queries/lookup.ts';
import {nodesOf} from '../../src/model/workload/participants.ts';
import {scenarioText} from '../_support/chaos.ts';
import {networkOf, shippedText} from '../_support/networks.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {spreadDesign} from '../_support/realistic/spread.ts';
import {DRAWS} from './_draws.ts';

type Partition = {
	readonly title: string;
	readonly sides: readonly [readonly DeviceId[], readonly DeviceId[]];
	readonly partsAllNetworks: boolean;
	/** A proof skips a partition that no cables make. A user's test may not. */
	readonly isOfProof?: true;
	/** This is `undefined` if the partition is skipped on the design. */
	readonly fault: PlannedFault | undefined;
};

/** Longer than any bond, spanning tree, routing protocol or tunnel needs to find another way. */
const DETOUR_MS = 180_000;

const ANSWER_MS = 2000;

function partitionsOf(network: Network): readonly Partition[] {
	const nodes = nodesOf(network);
	const nodesIn = (selector: string): readonly DeviceId[] =>
		intersection(
			nodes,
			resolveSelector(selector, {network, prng: createPrng(1)}).flatMap(({devices}) => devices),
		);
	const sidesOf = ([first = '', second]: readonly string[]): Partition['sides'] => [
		nodesIn(first),
		second === undefined ? difference(nodes, nodesIn(first)) : nodesIn(second),
	];
	const faultOf = (scenario: Scenario) => {
		const [plan] = planRuns([scenario], {network, seed: 1, areNamed: scenario.isShipped !== true});
		return plan?.steps.find(step => step.kind === 'fault')?.fault;
	};
	const ends = ['representative', 'last-member'];
	const sites = new Set(nodes.flatMap(node => deviceOf(network, node).site ?? []));
	const steps = [
		...[...ends, 'minority', 'half', ...[...sites].map(site => `site:${site}`)].map(target => ({
			fault: 'partition',
			target: [target],
		})),
		{fault: 'partition', target: ends},
		...(nodes.length > 2 ? [{fault: 'non-transitive-partition', target: ends}] : []),
	].filter(({target}) => sidesOf(target).every(side => side.length > 0));
	const written = [
		...steps,
		...steps.map(step => ({...step, networks: 'all', mode: 'no-carrier'})),
		{fault: 'partition', target: ['last-member'], by: 'firewall'},
		{fault: 'firewall-drops', target: ['last-member']},
	].map(step => ({
		title: JSON.stringify(step),
		sides: sidesOf(step.target),
		partsAllNetworks: 'networks' in step || step.fault === 'firewall-drops',
		fault: faultOf(
			parseScenario(scenarioText(`steps: [${JSON.stringify(step)}]\nexpect: {splitBrain: none}`)),
		),
	}));
	const ofProof = Object.entries({
		'servers-apart': ['representative'],
		'halves-apart': ['half'],
		'one-pair-apart': ends,
	}).map(([title, target]) => ({
		title,
		sides: sidesOf(target),
		partsAllNetworks: false,
		isOfProof: true as const,
		fault: faultOf(findShippedScenario(title)),
	}));
	return [...written, ...ofProof].filter(({sides}) => sides.every(side => side.length > 0));
}

/** Pings from each side to the other, and returns who got an answer from which address. */
async function pingAcross(simulator: Simulator, {sides, partsAllNetworks}: Partition) {
	const {world} = simulator;
	const {network} = world;
	const ringEnds = network.cluster?.rings.flatMap(({addresses}) => addresses);
	const addressesOf = (device: DeviceId): readonly string[] =>
		partsAllNetworks || ringEnds === undefined
			? deviceAddressesOf(network, device)
			: ringEnds.filter(end => end.device === device).map(({address}) => address);
	const endAt = (device: DeviceId, address: string | null) => {
		const port = world.fabric.owners.get(address ?? '');
		const host = world.hosts.get(device);
		return address !== null && host && port?.device === host.device
			? {device, address, host, port}
			: undefined;
	};
	const answers: string[] = [];
	const ping = (sender: DeviceId, device: DeviceId, address: string): void => {
		const to = endAt(device, address);
		const host = to === undefined ? undefined : world.hosts.get(sender);
		const from = host && endAt(sender, world.router.sourceAddress(host.device, address));
		if (from && to) {
			const answered = (): void => void answers.push(`${sender} to ${address}`);
			echo(world, {from, to, packetBytes: 100, answerBytes: 100, answered});
		}
	};
	for (const [senders = [], receivers = []] of [sides, sides.toReversed()]) {
		for (const [sender, device] of senders.flatMap(a => receivers.map(b => [a, b] as const))) {
			addressesOf(device).forEach(address => ping(sender, device, address));
		}
	}
	await simulator.pass(ANSWER_MS);
	return answers;
}

async function ask(network: Network, partition: Partition) {
	if (partition.fault === undefined) {
		return partition.isOfProof ? 'skipped by a proof' : 'refused';
	}
	const simulator = createSimulator({network, seed: 1, onProgress: () => undefined});
	await simulator.up();
	if ((await pingAcross(simulator, partition)).length === 0) {
		return 'never in contact';
	}
	const {effects, ensures = []} = partition.fault;
	await simulator.apply('partition', effects);
	const atOnce = await pingAcross(simulator, partition);
	await simulator.pass(DETOUR_MS);
	const later = await pingAcross(simulator, partition);
	if (atOnce.length + later.length > 0) {
		return 'joined';
	}
	// The runner's own check has to agree, or it takes the answer from a sound test.
	const isDoubted = ensures.some(
		wanted => wanted.kind === 'apart' && findUnmetByEffects(wanted, {network, effects}) !== null,
	);
	return isDoubted ? 'doubted' : 'separated';
}

async function holdsOn(t: ExecutionContext, designs: readonly string[]): Promise<void> {
	const counts = {
		separated: 0,
		joined: 0,
		doubted: 0,
		refused: 0,
		'skipped by a proof': 0,
		'never in contact': 0,
	};
	const breaches: string[] = [];
	for (const network of designs.map(networkOf)) {
		for (const partition of partitionsOf(network)) {
			const answer = await ask(network, partition);
			counts[answer] += 1;
			if (['joined', 'doubted', 'refused'].includes(answer)) {
				breaches.push(`${network.name}: ${partition.title} is ${answer}`);
			}
		}
		// The runner of the tests needs a turn now and then.
		await setImmediate();
	}
	t.log(JSON.stringify(counts));
	t.deepEqual(breaches, []);
	t.true(counts.separated > 3 * (counts['skipped by a proof'] + counts['never in contact']));
}

test.serial('every partition separates its sides, on the shipped designs', async t => {
	const files = readdirSync('topology', {recursive: true, encoding: 'utf8'});
	const names = files.flatMap(file => /^(.*)\.yaml$/.exec(file)?.[1] ?? []);
	await holdsOn(t, names.map(shippedText));
});

test.serial('every partition separates its sides, on drawn designs with switches', async t => {
	await holdsOn(
		t,
		range(DRAWS).map(seed => realisticDesign(seed)),
	);
});

test.serial(
	'every partition separates its sides, on drawn designs with providers, tunnels, routers and meshes',
	async t => {
		await holdsOn(t, range(DRAWS).map(spreadDesign));
	},
);
