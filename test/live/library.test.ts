/** `startLab` of ringproof/node, as docs/reference/service-tests.md describes it. */
import {readFile} from 'node:fs/promises';
import {setTimeout as sleep} from 'node:timers/promises';
import test from 'ava';
import {GenericContainer} from 'testcontainers';
import {startLab} from '../../src/app/node.ts';
import {RingproofError} from '../../src/core/errors.ts';
import {connectDocker} from '../../src/engines/docker/client.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {WATCHDOG_DESIGN} from '../_support/left-out-designs.ts';
import {warnings} from './_support/warnings.ts';
import {listResetNodes} from '../../src/engines/interface/resets.ts';

// The reaper is an image from a registry.
process.env['TESTCONTAINERS_RYUK_DISABLED'] = 'true';

test.serial(
	'an attached container shares its node’s power and goes with the lab; mistakes are named',
	async t => {
		const refuses = (call: Promise<unknown>, message: RegExp) =>
			t.throwsAsync(call, {instanceOf: RingproofError, message});
		await refuses(startLab(42 as never), /`design` of `startLab`/);
		const docker = connectDocker();
		let run: string;
		{
			await using lab = await startLab(
				await readFile('test/fixtures/designs/lan-three-node-udp.yaml', 'utf8'),
			);
			run = lab.run;
			const container = new GenericContainer(lab.image).withCommand(['sleep', 'infinity']);
			await refuses(lab.attach('n9', container), /no server "n9".*n1/);
			await refuses(lab.attach('n1', 'nginx' as never), /`container` of `attach`/);
			await refuses(lab.inject('partition' as never), /`step` of `inject`/);
			await refuses(lab.inject({fault: 'node-kil', target: 'node:n1'}), /^error.*node-kill/);
			await refuses(lab.inject({fault: 'node-kill', target: 'node:n9'}), /^error.*n9/);
			await refuses(lab.inject({fault: 'node-kill', target: 'each:node'}), /several faults/);

			const app = await lab.attach('n1', container);
			const state = async () => (await docker.getContainer(app.getId()).inspect()).State.Status;
			await lab.inject({fault: 'node-kill', target: 'node:n1'});
			await lab.settle();
			t.is(await state(), 'exited');
			t.deepEqual(await lab.quorate(), ['n2', 'n3']);
			await refuses(lab.attach('n1', container), /while it is down/);
			await refuses(lab.exec('n1', 'true'), /while it is down/);
			t.true(await lab.heal());
			t.is((await app.exec(['ping', '-c1', '10.0.0.2'])).exitCode, 0);
			await lab.inject({fault: 'node-freeze', target: 'node:n1'});
			t.is(await state(), 'paused');
		}
		t.deepEqual(
			await docker.listContainers({all: true, filters: {label: [`dev.ringproof.run=${run}`]}}),
			[],
		);
	},
);

test.serial('a test breaks, expects, measures, and finds its faults in the report', async t => {
	const design = await readFile('test/fixtures/designs/lan-three-node-udp.yaml', 'utf8');
	await using lab = await startLab(design);
	const slow = await lab.inject({fault: 'impairment', target: 'cable:n2-sw', delay: '10ms'});
	const trips = await lab.roundTrip('n2', 'n1', {count: 20});
	t.is(trips.received, 20);
	t.true((trips.minMs ?? 0) >= 2 * 10, 'the cable is crossed twice');
	await t.throwsAsync(lab.roundTrip('n1', 'n1'), {message: /does not lead from n1 to n1/});

	const capture = await lab.capture('n1-sw');
	t.like(await lab.exec('n1', ['ping', '-c1', '-p', 'feedbeef', 'n2']), {exitCode: 0});
	t.true(Buffer.from((await capture.stop()).pcap).includes('feedbeeffeedbeef', 0, 'hex'));
	t.deepEqual(await lab.exec('sw', 'hostname; exit 3'), {exitCode: 3, stdout: 'sw\n', stderr: ''});

	await lab.inject({fault: 'partition', target: 'node:n3', id: 'first'});
	await slow.heal();
	t.like(lab.faults(), [{id: 'first', title: 'Partition around n3'}]);
	await lab.expect({quorate: 'others', within: '2min'});
	t.deepEqual(await lab.partitions(), [
		{nodes: ['n1', 'n2'], quorate: true},
		{nodes: ['n3'], quorate: false},
	]);
	t.regex(await lab.logs('n3', 'corosync'), /n3 corosync: .*Members\[1\]: 3$/m);
	await t.throwsAsync(lab.logs('n3', 'corosinc'), {message: /Did you mean `corosync`/});
	await t.throwsAsync(lab.expect({quorate: 'members'}), {
		instanceOf: RingproofError,
		message: /`quorate: members`.* n1 and n2 are quorate/,
	});

	await lab.inject({fault: 'impairment', target: 'cable:n1-sw', delay: '1ms', id: 'second'});
	await lab.heal('second');
	t.like(lab.faults(), [{id: 'first'}]);
	t.true(await lab.heal('frist'));
	t.deepEqual(lab.faults(), []);
	t.regex(warnings(), /names no fault of this lab, so all faults end\. Did you mean `first`/);
	await Reflect.apply(lab.quorate, lab, ['n1']);
	t.regex(warnings(), /`quorate\(\)` was given a further argument/);

	await lab.stop();
	await t.throwsAsync(lab.settle(), {message: /has been stopped/});
	t.regex(await lab.report(), /Partition around n3/);
	const {outcome, scenarios, tests} = JSON.parse(await lab.report('json')) as Result;
	t.is(scenarios[0]?.faults.length, 3);
	t.is(tests?.[0]?.claims[0]?.status, 'pass');
	// An overloaded host turns a failure into "could not tell".
	t.regex(outcome ?? '', /^(failed|could-not-tell)$/);
});

test.serial('two nodes with a QDevice are never both quorate after they have split', async t => {
	await using lab = await startLab(
		await readFile('topology/reference-two-node-qdevice.yaml', 'utf8'),
	);
	const all = await lab.quorate();
	await lab.inject({fault: 'partition', target: 'representative'});
	const waiting = {isOver: false};
	const settled = lab.settle().finally(() => (waiting.isOver = true));
	const seen = new Set<number>();
	while (!waiting.isOver) {
		seen.add((await lab.partitions()).filter(({quorate}) => quorate).length);
		await sleep(20);
	}
	t.true(await settled);
	t.is(Math.max(...seen), 1);
	t.deepEqual([all.length, (await lab.quorate()).length], [2, 1]);
});

test.serial(
	'without options, the watchdog resets a node with HA guests that lacks quorum',
	async t => {
		await using lab = await startLab(WATCHDOG_DESIGN.replace('to: [pve2]', 'to: [pve2, pve3]'));
		await lab.inject({fault: 'partition', target: 'node:pve1'});
		await lab.expect({reset: 'pve1', within: '3min'});
		t.deepEqual(listResetNodes(lab.history()).map(String), ['pve1']);
	},
);
