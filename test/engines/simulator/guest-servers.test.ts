/** A server that is a guest has its guest's state. */
import test from 'ava';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {clip, lengthOf} from '../../../src/engines/interface/spans.ts';
import {runTimeline, type Span} from '../../../src/engines/interface/timeline.ts';
import {downtimeOf} from '../../../src/outcome/history/spans/away.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {timeMs} from '../../../src/model/network/times.ts';
import {chaos, chaosTest} from '../../_support/chaos.ts';
import {
	ROUTED_THROUGH_GUEST,
	virtualFirewall,
	virtualMonitor,
	virtualNas,
	virtualQdevice,
} from '../../model/workload/_support/guest-designs.ts';
import {actedSpanOf, listStops} from '../../../src/outcome/history/downtimes.ts';

const QDEVICE = virtualQdevice('server: pve1');

const withBoot = (design: string, boot: string): string => `${design}times: {guestBoot: ${boot}}\n`;

const outcomeOf = async (design: string, ...steps: readonly object[]) =>
	(await chaosTest(design, {steps})).outcome;

test('a QDevice gives no vote while its host hangs', async t => {
	const steps = [
		{fault: 'node-freeze', target: 'node:pve1'},
		{expect: {quorate: 'pve2', within: '45s'}},
	];
	const withoutHa = (host: string) => virtualQdevice(`server: ${host}`).replace(/ {2}web:.*\n/, '');
	t.is(await outcomeOf(withoutHa('pve1'), ...steps), 'failed');
	t.is(await outcomeOf(withoutHa('box'), ...steps), 'passed');
});

test('a QDevice gives no vote while its guest boots', async t => {
	const rebootThenExpect = (boot: string, within: string) =>
		outcomeOf(
			withBoot(QDEVICE, boot),
			{fault: 'node-restart', target: 'node:pve1', downFor: '15s'},
			{expect: {links: 'connected', within}},
		);
	t.is(await rebootThenExpect('2min', '50s'), 'failed');
	t.is(await rebootThenExpect('2min', '4min'), 'passed');
	t.is(await rebootThenExpect('5s', '50s'), 'passed');
});

test('a router forwards nothing while its host hangs, and goes on without a boot', async t => {
	const design = withBoot(ROUTED_THROUGH_GUEST, '5min')
		.replace(
			'servers:\n',
			'$&  box: {role: bystander, interfaces: {eth0: {address: 10.0.1.9/24}}}\n',
		)
		.replace('cables:\n', '$&  box-east: {ends: [box.eth0, east]}\n')
		.replace('server: pve1', 'server: box');
	const outcome = await outcomeOf(
		design,
		{fault: 'node-freeze', target: 'node:box', id: 'hang'},
		{expect: {quorate: 'none', within: '30s'}},
		{heal: 'hang'},
		{expect: {quorate: 'members', within: '30s'}},
	);
	t.is(outcome, 'passed');
});

const HA = 'highlyAvailable: true';

const DESIGNS = {
	'a QDevice': QDEVICE,
	'an HA QDevice': virtualQdevice(`server: pve1, ${HA}, replication: {to: [pve2]}`),
	'a NAS': virtualNas('storage: local'),
	'an HA NAS': virtualNas(`${HA}, replication: {to: [pve2, pve3]}`),
	'a monitor': virtualMonitor('server: pve1'),
	'a firewall on Ceph': virtualFirewall('storage: ceph'),
	'a container on Ceph': virtualFirewall('storage: ceph, kind: container'),
	'an HA firewall': virtualFirewall(`${HA}, storage: ceph`),
	'an HA firewall in a container': virtualFirewall(`${HA}, storage: ceph, kind: container`),
};

const FAULTS = [
	"{fault: node-freeze, target: 'node:pve1', for: 5s}",
	"{fault: node-freeze, target: 'node:pve1', for: 5min}",
	"{fault: node-kill, target: 'node:pve1', for: 5min}",
	"{fault: node-restart, target: 'node:pve1', downFor: 15s}",
	"{fault: partition, target: 'node:pve1', for: 5min}",
	"{fault: node-maintenance, target: 'node:pve1', for: 3min}",
];

/** Only a guest outside HA, whose disk the other node has too, can be migrated by hand. */
const MIGRATION = "{fault: guests-migrate, target: 'node:pve1', to: {pve2: [firewall]}, for: 3min}";

/** The simulator looks at its guests twice a second. */
const LOOK_MS = 1000;

function spansAtWork({events}: ScenarioRun, device: string): readonly Span[] {
	const changes = events
		.filter(event => event.kind === 'device')
		.filter(event => event.device === device);
	return [{state: 'running', atMs: 0}, ...changes].flatMap(({state, atMs}, index) =>
		state === 'running' ? {fromMs: atMs, toMs: changes[index]?.atMs ?? Infinity} : [],
	);
}

/** Returns the spans in which the report has a guest down, and how long its server worked in each. */
function listOutages(network: Network, run: ScenarioRun) {
	const {steps, toMs: endMs} = runTimeline(network, run);
	return downtimeOf(network, run).guests.flatMap(inRun => {
		const {machine} = inRun.guest;
		const watched = {fromMs: steps?.fromMs ?? 0, toMs: endMs};
		return machine === null
			? []
			: clip(
					listStops(network, run)
						.filter(({ids}) => ids.includes(inRun.name))
						.map(down => actedSpanOf(network, down)),
					watched,
				).map(({fromMs, toMs}) => {
					const stop = inRun.away.find(span => span.toMs === toMs);
					const hasBooted =
						stop !== undefined &&
						!run.events.some(
							event =>
								event.kind === 'device' && event.device === machine && event.state === 'frozen',
						);
					// A guest that only waits for its disk goes on until that times out.
					const stopMs = inRun.away.find(span => span.toMs > fromMs)?.fromMs ?? Infinity;
					const down = {
						fromMs: Math.min(stopMs, fromMs + timeMs(network, 'guest-disk-timeout')),
						toMs: toMs + (hasBooted ? timeMs(network, 'guest-boot') : 0),
					};
					const worked = clip(spansAtWork(run, machine), down).filter(
						span => lengthOf(span) > LOOK_MS,
					);
					return {down, worked};
				});
	});
}

for (const [title, design] of Object.entries(DESIGNS)) {
	test(`${title} never works while its guest is reported down (long)`, async t => {
		const faults = title.endsWith('on Ceph') ? [...FAULTS, MIGRATION] : FAULTS;
		const bodies = faults.map(fault => `steps: [${fault}, {wait: 6min}]`);
		const outages = [];
		for (const body of bodies) {
			const {network, runs, result} = await chaos(body, {design: withBoot(design, '40s')});
			const found = runs.flatMap(run => listOutages(network, run));
			t.deepEqual(
				found.filter(({worked}) => worked.length > 0),
				[],
				body,
			);
			t.not(result.outcome, 'could-not-tell', body);
			outages.push(...found);
		}
		t.true(outages.length >= 4);
	});
}
