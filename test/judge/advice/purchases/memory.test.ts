/** Free changes come before memory, and a design says how much of it is left. */
import test from 'ava';
import {check} from '../../../../src/app/index.ts';
import {shownSteps} from '../../../../src/report/summary/steps.ts';

const GIB = 2 ** 30;

/** Four nodes of 64 GiB that keep 2 GiB each, on one UPS whose loss is accepted. Each list has the GiB of one node's guests. */
const cluster = (homes: readonly (readonly number[])[]): string => `
schemaVersion: 2
name: sample
power: {ups: {}}
servers:
  n1..4:
    power: ups
    resources: {memory: 64GiB, hostMemory: 2GiB}
    interfaces: {eno1: {address: 10.0.0.$n/24}}
  nas: {role: bystander, interfaces: {eno1: {address: 10.0.0.9/24}}}
switches: {sw: {}}
cables:
  n1..4-lan: {ends: [n$n.eno1, sw], rate: 10Gbit}
  nas-lan: {ends: [nas.eno1, sw], rate: 10Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eno1}]}
  nfs: {data: {server: nas, clients: [n1..4], over: eno1}}
services:
${homes
	.flatMap((sizes, home) =>
		sizes.map(
			(size, index) =>
				`  g${home + 1}${index}: {server: n${home + 1}, memory: ${size}GiB, storage: 'nfs:data', highlyAvailable: true}`,
		),
	)
	.join('\n')}
requirements: {purpose: home-ha}`;

const memorySteps = (text: string) =>
	check(text).result.nextSteps.filter(({change = ''}) =>
		/^(place-guests|more-memory|another-node)/.test(change),
	);

test('node rules make room where the nodes have it, also beside a risk that takes them all', t => {
	const steps = memorySteps(cluster([[30, 4], [50], [4, 4, 4], [8, 8]]));
	t.like(steps, [{isFree: true}]);
	t.is(steps.length, 1);
	t.regex(steps[0]?.text ?? '', /^Add .*node affinity rule/);
});

test('guests that stay together get one rule, without priorities', t => {
	const text = cluster([[16, 16], [40], [4, 4, 4], [4, 4, 4]]).replace(
		'g10: {',
		'$&togetherWith: [g11], ',
	);
	const {nextSteps} = check(text).result;
	t.regex(
		nextSteps.find(({need}) => need === 'needed')?.text ?? '',
		/HA restarts g10, g11 .*on n3/,
	);
	t.true(memorySteps(text).every(({isFree}) => isFree));
});

test('guests that overfill their own node are spread, and nothing is bought', t => {
	const steps = memorySteps(cluster([[16, 16, 16, 16, 16, 16], [8], [8], [8]]));
	t.regex(steps[0]?.text ?? '', /^Migrate /);
	t.true(steps.every(({isFree}) => isFree));
});

test('where the nodes cannot hold the guests, only as many grow as have to', t => {
	// Three nodes hold 186 GiB of the 192. The loss of a larger node has to leave another.
	const each = [8, 8, 8, 8, 8, 8];
	t.like(memorySteps(cluster([each, each, each, each])), [{toBuy: ['64 GiB of memory in total']}]);
});

test('a design without a blocker says what the fullest node has left', t => {
	const {result} = check(cluster([[20], [30], [10], [10]]));
	// Among equal nodes the first name wins, so g10 goes to n2 and g20 to n1.
	t.is(result.memoryLeft?.bytes, (64 - 2 - 20 - 30) * GIB);
	t.regex(shownSteps(result).closing.join(' '), /n[12] has 12 GiB of RAM left/);
	t.notRegex(shownSteps(check(cluster([[40], [40], [40], [40]])).result).closing.join(' '), /left/);
});

test('memory is bought where node rules would be needed for 60 guests', t => {
	const small = Array.from({length: 20}, () => 1);
	t.like(memorySteps(cluster([[31, 30], small, small, small])), [
		{change: 'more-memory:96GiB', isFree: false},
	]);
});
