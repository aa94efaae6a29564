import test from 'ava';
import {addPing} from '../../../src/app/ping/ping.ts';
import {specOf} from '../../../src/model/design/load-design.ts';
import {importFiles} from '../../../src/operations/import/import.ts';

/** One-way delays of the lines, from which the pings below follow. */
const LINES_MS = {pve1: 0.1, pve2: 0.2, pve3: 2};

type Name = keyof typeof LINES_MS;
const NAMES = Object.keys(LINES_MS) as Name[];
const addressOf = (name: Name): string => `10.0.0.${String(NAMES.indexOf(name) + 1)}`;

function pingText(from: Name, to: Name, {bytes = 84, received = 50} = {}): string {
	const rtt = 2 * (LINES_MS[from] + LINES_MS[to]);
	const times = received === 0 ? '' : `rtt min/avg/max/mdev = ${rtt}/${rtt}/${rtt}/0.010 ms\n`;
	return `
# ping -n -q -c 50 ${addressOf(to)}
PING ${addressOf(to)} (${addressOf(to)}) ${bytes - 28}(${bytes}) bytes of data.

--- ${addressOf(to)} ping statistics ---
50 packets transmitted, ${received} received, ${100 - 2 * received}% packet loss, time 9800ms
${times}`;
}

const report = (name: Name, pings = ''): {name: string; text: string} => ({
	name: `${name}.txt`,
	text: `
# hostname
${name}

# cat /etc/network/interfaces
auto eth0
iface eth0 inet static
	address ${addressOf(name)}/24
${pings}`,
});

test('each pair’s ping becomes an entry, and no cable gets a delay', t => {
	const {text, questions} = importFiles([
		report('pve1', pingText('pve1', 'pve2') + pingText('pve1', 'pve3', {received: 45})),
		report('pve2', pingText('pve2', 'pve3') + pingText('pve2', 'pve3', {bytes: 1500, received: 0})),
		report('pve3', pingText('pve3', 'pve2')),
	]);
	t.like(specOf(text ?? '').pings, [
		{between: ['pve1', 'pve2'], sent: 50, received: 50, mean: '0.6ms'},
		{between: ['pve1', 'pve3'], sent: 50, received: 45, mean: '4.2ms'},
		{between: ['pve2', 'pve3'], sent: 100, received: 100, mean: '4.4ms'},
	]);
	t.notRegex(text ?? '', /oneWayDelay/);
	t.false(questions.some(question => /[Pp]ing/.test(question.text)));
});

test('import writes the same entry as `ping` does for the same text', t => {
	const replies = Array.from(
		{length: 400},
		(_, index) =>
			`64 bytes from 10.0.0.2: icmp_seq=${index + 1} ttl=64 time=${index % 40 === 7 ? '9.00' : '0.310'} ms`,
	);
	const output = `\n# ping 10.0.0.2\nPING 10.0.0.2 (10.0.0.2) 56(84) bytes of data.\n${replies.join('\n')}\n`;
	const imported = (pings: string): string =>
		importFiles([report('pve1', pings), report('pve2')]).text ?? '';
	const [direct, pasted] = [
		imported(output),
		addPing(imported(''), output, {between: ['pve1', 'pve2']}).design.text,
	].map(text => specOf(text).pings?.map(entry => ({...entry, source: ''})));
	t.like(direct, [{received: 400, median: '0.31ms', p99AtMost: '9ms', slow: 10}]);
	t.deepEqual(direct, pasted);
});

test('a ping that ends before its times is named as left out', t => {
	const cut = pingText('pve1', 'pve2').replace(/rtt.*/, '');
	const {text, findings} = importFiles([report('pve1', cut), report('pve2')]);
	t.is(specOf(text ?? '').pings, undefined);
	t.true(findings.some(({kind, text: message}) => kind === 'dropped' && message.includes('ping')));
});

/** What `from` are heard of at this node, each with the packets that arrived out of 200. */
const heard = (at: Name, from: Partial<Record<Name, number>>): string =>
	[
		`\n# multicast-test\nlistened at ${addressOf(at)}`,
		...Object.entries(from).map(
			([name, count]) => `heard ${addressOf(name as Name)}: ${count} of 200`,
		),
	].join('\n');

test('multicast that does not get from one node to another is reported, and so is its loss', t => {
	const {text, findings} = importFiles([
		report('pve1', heard('pve1', {pve2: 200, pve3: 200})),
		report('pve2', heard('pve2', {pve1: 150, pve3: 200})),
		report('pve3', heard('pve3', {pve2: 200})),
	]);
	const findingsText = findings.map(finding => finding.text).join('\n');
	t.regex(findingsText, /does not get from pve1 to pve3\./);
	t.regex(findingsText, /is lost on the way from pve1 to pve2 \(25\.0%\)/);
	t.notRegex(text ?? '', /multicast: false/);
});

test('a network without multicast is one in the design', t => {
	const {text} = importFiles([
		report('pve1', heard('pve1', {})),
		report('pve2', heard('pve2', {})),
	]);
	t.regex(text ?? '', /switch1: .*multicast: false/);
});

test('a size that an interface allows and the network swallows is found', t => {
	const {findings} = importFiles([
		report('pve1', pingText('pve1', 'pve2') + pingText('pve1', 'pve2', {bytes: 9000, received: 0})),
		report('pve2'),
	]);
	const [finding] = findings.filter(
		({severity, text}) => severity === 'serious' && text.includes('9000'),
	);
	t.regex(finding?.text ?? '', /pve1 to pve2/);
});
