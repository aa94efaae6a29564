/**
 * Each kind of daemon from each Debian release, through a cut and a power loss, on the live lab and in the simulator.
 *
 *   npm run task fidelity-releases [-- PATTERN]
 *
 * Builds the images that are missing. Exit code 0: all agree. The pattern chooses lines, such as `13 Ceph`.
 */
import {readFileSync} from 'node:fs';
import {inParallel} from '../../src/engines/docker/parallel.ts';
import type {ScenarioRun} from '../../src/engines/interface/run.types.ts';
import {provideLabs} from '../../src/cli/setup/provide-labs.ts';
import {neededDaemons} from '../../src/model/network/queries/needed-daemons.ts';
import {planRuns} from '../../src/engines/scenario/plan.ts';
import {findShippedScenario} from '../../src/engines/scenario/suite.ts';
import {withCluster} from '../_support/judged.ts';
import {networkOf} from '../_support/networks.ts';
import {cephDesign, diskDesign, glusterDesign, shareDesign} from '../_support/workload-designs.ts';
import {keepTried, runOnBoth} from '../contract/_support/both-engines.ts';
import {compare, tableOf} from '../contract/_support/comparison.ts';
import {lanText} from '../engines/simulator/_support/lan.ts';
import {pacemakerText} from '../engines/simulator/_support/pacemaker.ts';

const RELEASES = [11, 12, 13] as const;
const LABS_AT_ONCE = 8;

const fixture = (name: string): string =>
	readFileSync(`test/fixtures/designs/${name}.yaml`, 'utf8');
const clustered = (text: string): string => text.replace('preset: none', 'preset: corosync-3');

const CASES: readonly (readonly [title: string, design: string, cable: string, node: string])[] = [
	['Pacemaker', pacemakerText({}), 'c2', 'n2'],
	['QDevice', lanText({nodeCount: 2, arbiter: true}), 'c2', 'n1'],
	['Ceph', clustered(cephDesign(3)), 'c-a', 'b'],
	['Gluster', clustered(glusterDesign(true)), 'c-a', 'b'],
	['NFS', clustered(shareDesign('nfs')), 'c-a', 'b'],
	['iSCSI', clustered(diskDesign()), 'c-a', 'b'],
	['FRR', fixture('routed-mesh'), 'n1-n2', 'n3'],
	['kronosnet', lanText({nodeCount: 3, tokenMs: 3000}), 'c2', 'n3'],
];

const say = (text: string): boolean => process.stdout.write(`${text}\n`);

const chosen = new RegExp(process.argv[2] ?? '');

const trials = CASES.flatMap(([title, design, cable, node]) =>
	RELEASES.map(debian => {
		const network = withCluster(networkOf(design), {debian});
		const plans = planRuns(['cable-silent', 'node-crash'].map(findShippedScenario), {
			network,
			seed: 1,
		}).filter(({id}) => id === `cable-silent:${cable}` || id === `node-crash:${node}`);
		return {title: `${debian} ${title}`, debian, network, plans, seed: 1};
	}),
).filter(
	({title, debian, network}) => chosen.test(title) && neededDaemons(network).debian === debian,
);

/** From the fault, and from its repair, to the next membership. */
function secondsOf({events}: ScenarioRun): string {
	const times = events
		.filter(({kind}) => kind === 'fault')
		.map(fault => {
			const next = events.find(
				event => event.atMs > fault.atMs && event.kind === 'membership' && event.members.length > 1,
			);
			return next === undefined ? '–' : ((next.atMs - fault.atMs) / 1000).toFixed(1);
		});
	return times.join('/');
}

async function agrees(trial: (typeof trials)[number]): Promise<boolean> {
	const tried = await runOnBoth(trial);
	const {disagreements} = compare(tried);
	const ran = tried.measured.filter(({status}) => status === 'completed');
	const [live, model] = [tried.measured, tried.simulated].map(runs =>
		runs.map(secondsOf).join(' '),
	);
	say(
		`${trial.title.padEnd(13)} ${ran.length} runs, ${disagreements.length} disagreements; live ${live ?? ''} s, simulated ${model ?? ''} s`,
	);
	if (disagreements.length > 0) {
		keepTried(`reports/runs/releases/${trial.title.replace(' ', '-')}`, tried);
		say(tableOf(disagreements));
	}
	return ran.length === 2 && disagreements.length === 0;
}

const images = trials.map(({debian}) => ({debian, daemons: 'all'}) as const);
await provideLabs({install: true, images}, {onStep: say});
const agreed = await inParallel(trials, LABS_AT_ONCE, async trial =>
	agrees(trial).catch((error: unknown) => {
		say(`${trial.title.padEnd(13)} ${String(error)}`);
		return false;
	}),
);
process.exitCode = agreed.length > 0 && agreed.every(Boolean) ? 0 : 1;
