/** Logs that begin late or end early: what they do not cover is no evidence. */
import test from 'ava';
import {explanationText} from '../../../src/report/explanation/document.ts';
import {
	boots,
	corosync,
	cutOff,
	explainFiles,
	explainLines,
	filesOf,
	kernel,
	type Line,
	link,
	misses,
	NODES,
	peersLose,
	reboots,
	rejoins,
	ring,
} from './_support/cluster-log.ts';

/** Each node's lines up to its second. */
const until = (lines: readonly Line[], ends: Record<string, number>) =>
	explainFiles(filesOf(lines.filter(([second, node]) => second <= (ends[node] ?? Infinity))));

const allApart = NODES.flatMap(node =>
	misses(0, node, [NODES.filter(peer => peer !== node), [node]]),
);

test('links show that all lost each other, where one log alone reaches the new membership', async t => {
	const {outage} = await until(allApart, {beta: 4, gamma: 1});
	t.is(outage?.first?.pattern, 'shared-network');
});

test('a log that ends amid the lost links does not show that the node kept the rest', async t => {
	const isCut = ([second, node, text]: Line) =>
		node === 'alpha' || (node === 'beta' && second === 1 && text.includes('host: 1'));
	const {outage} = await explainFiles(filesOf(allApart.filter(isCut)));
	t.is(outage?.first?.pattern, null);
	t.regex(outage?.first?.where ?? '', /only the log of another node can show/);
});

test('one node is found whichever log ends before its membership', async t => {
	for (const node of NODES) {
		const {outage} = await until(cutOff(0, 'gamma'), {[node]: 4});
		t.like(outage?.first, {pattern: 'node-network', nodes: ['gamma']}, node);
	}
});

test('a log that begins after the links went down does not show that they held', async t => {
	const late = peersLose(0, 'gamma').filter(([second, node]) => node !== 'alpha' || second > 1);
	const {outage} = await explainFiles(filesOf(late));
	t.like(outage?.first, {pattern: null, nodes: ['node-3']});
});

test('a log that ends while a booting node sets up its ports shows no fault', async t => {
	t.like(await until(reboots(0, 'gamma'), {gamma: 92}), {outage: null, unrest: null});
});

test('a link that comes and goes is packet loss, and a retransmit now and then is not', async t => {
	const flap = await explainLines(cutOff(0, 'gamma'), [
		corosync(12, 'alpha', '[KNET  ] rx: host: 3 link: 0 is up'),
		corosync(14, 'alpha', '[KNET  ] link: host: 3 link: 0 is down'),
	]);
	t.is(flap.outage?.first?.pattern, 'packet-loss');
	const trickle = await explainLines(
		cutOff(0, 'gamma'),
		[-200, -150, -100, -50, 0].map(at => corosync(at, 'gamma', '[TOTEM ] Retransmit List: 4e1')),
	);
	t.is(trickle.outage?.first?.pattern, 'node-network');
});

test('messages that are sent again as a node rejoins are no packet loss', async t => {
	const {outage} = await explainLines(
		cutOff(0, 'gamma'),
		rejoins(30, 'gamma'),
		NODES.map(node => corosync(30, node, '[TOTEM ] Retransmit List: 1 2 3 4 5 6 7 8')),
	);
	t.is(outage?.first?.pattern, 'node-network');
	t.notRegex(outage?.nextTime.join() ?? '', /sent again/);
});

test('two nodes that lost only each other show it without the log of the third', async t => {
	const apart = [
		...misses(0, 'alpha', [['gamma'], ['alpha', 'beta']]),
		...misses(0, 'gamma', [['alpha', 'beta'], ['gamma']]).filter(
			([, , text]) => !text.includes('host: 2'),
		),
	];
	const {outage} = await explainFiles(filesOf(apart));
	t.like(outage?.first, {pattern: 'partition', nodes: ['alpha', 'gamma']});
});

test('a partition shows although the logs of one side end amid their lost links', async t => {
	const lost = (node: string, peers: readonly number[]) =>
		peers.map(peer => corosync(1, node, `[KNET  ] link: host: ${peer} link: 0 is down`));
	const late = (node: string) =>
		corosync(3, node, '[TOTEM ] Token has not been received in 2737 ms');
	const {unrest} = await explainFiles(
		filesOf([
			...['n1', 'n2'].flatMap(node => [...lost(node, [3, 4]), late(node)]),
			...['n3', 'n4'].flatMap(node => lost(node, [1, 2])),
		]),
	);
	t.regex(unrest?.first?.where ?? '', /split into n1 and n2 \| n3 and n4/);
});

test('a loss that only the fencing shows is traced back to the port', async t => {
	const {outage} = await explainFiles(
		filesOf([
			kernel(0, 'gamma', link('eno1', 'Down')),
			corosync(5, 'gamma', '[TOTEM ] A processor failed, forming new configuration.'),
			[20, 'alpha', 'stonith-ng[8]: notice: Operation reboot of gamma by alpha for crmd.9: OK'],
		]),
	);
	t.like(outage?.first, {cause: 'port-down', nodes: ['gamma']});
});

test('a port is the sure cause only if corosync lost its links while it was down', async t => {
	const certainty = async (down: number, up: number) => {
		const {outage} = await explainLines(cutOff(0, 'gamma'), rejoins(15, 'gamma'), [
			kernel(down, 'gamma', link('eno4', 'Down')),
			kernel(up, 'gamma', link('eno4', 'Up')),
		]);
		return outage?.first?.certainty;
	};
	t.is(await certainty(0, 12), 'sure');
	t.is(await certainty(-5, -1), 'cannot-tell');
	t.is(await certainty(3, 12), 'likely');
});

test('a stop is surely planned only if the node’s own log goes on until it is back', async t => {
	const complete = await explainLines(reboots(0, 'gamma'));
	t.like(complete, {open: [], planned: [{certainty: 'sure'}]});
	const cut = await until(reboots(0, 'gamma'), {gamma: 0});
	t.like(cut, {outage: null, planned: [{certainty: 'likely'}]});
	t.regex(cut.open.at(-1) ?? '', /`journalctl --since "2026-06-09 13:45"/);
	t.notRegex(explanationText(cut, {width: 100, colour: false, next: []}), /no outage/);
});

test('a log that begins with a boot shows a crash if no watchdog can have reset the node', async t => {
	const soon = await until([...peersLose(0, 'gamma'), ...boots(30, 'gamma')], {});
	t.like(soon.outage?.first, {cause: 'machine-gone', certainty: 'likely', nodes: ['gamma']});
	const late = await until([...peersLose(0, 'gamma'), ...boots(200, 'gamma')], {});
	t.is(late.outage?.first?.cause, null);
	t.regex(late.outage?.runnersUp[0]?.text ?? '', /or was cut off and then reset/);
});

test('a start without a stop shows a death in corosync’s own log', async t => {
	const start = corosync(600, 'gamma', '[MAIN  ] Corosync Cluster Engine  starting up');
	const ran = ring(0, 'gamma', {members: NODES, joined: ['alpha'], quorum: true});
	const died = await until([...ran, start], {});
	t.like(died.unrest?.first, {cause: 'machine-gone', certainty: 'likely', nodes: ['gamma']});
	const stop = corosync(590, 'gamma', '[SERV  ] Unloading all Corosync service engines.');
	t.like(await until([...ran, stop, start], {}), {outage: null, unrest: null});
});

test('corosync died where its clients lose it and its peers get no goodbye', async t => {
	const {outage} = await explainLines(peersLose(0, 'gamma'), [
		[0, 'gamma', "corosync-qdevice[950]: Can't dispatch votequorum messages"],
	]);
	t.like(outage?.first, {cause: 'daemon-died', nodes: ['gamma']});
});

test('two clean cuts in a row are no packet loss', async t => {
	const {outage} = await explainLines(
		cutOff(0, 'gamma'),
		rejoins(15, 'gamma'),
		cutOff(20, 'gamma'),
	);
	t.is(outage?.first?.pattern, 'node-network');
});
