/** Follows each `ping` that a finding prints, until none is left. */
import test, {type ExecutionContext} from 'ava';
import {check} from '../../src/app/check/check.ts';
import {type Design, openDesign} from '../../src/app/design/design.ts';
import {addPing} from '../../src/app/ping/ping.ts';
import {budgetOf} from '../../src/model/network/delays/budget.ts';
import {settlingPingOf} from '../../src/model/network/delays/settling-ping.ts';
import {pathTo} from '../../src/model/network/queries/path.ts';
import {storagePaths} from '../../src/model/workload/storage-paths.ts';
import {LATENCY_KINDS, latencyDesign} from '../_support/latency-design.ts';
import {networkOf, shippedText} from '../_support/networks.ts';
import {arrayDesign} from '../_support/realistic/arrays.ts';
import {set, textOf, type TwoSites, twoSites} from '../_support/two-sites.ts';

const PRINTED =
	/`ping -c 1000 -i 0\.2 (?<address>\S+)` on (?<on>\S+), and give its output to `ringproof ping design.yaml --between (?<one>\S+) (?<other>\S+) --over (?<over>\S+)`/;

function printedIn(design: Design) {
	const {findings, checks} = check(design).result;
	// Where a free step takes corosync off the path, only the check still prints the ping.
	const remedies = [...findings, ...checks.filter(({id}) => id === 'ring-latency')].map(
		({remedy}) => remedy ?? '',
	);
	return remedies.map(remedy => PRINTED.exec(remedy)?.groups).find(groups => groups !== undefined);
}

function isSettled(design: Design): boolean {
	const {lowMs = 0, highMs = null} = check(design).result.latency ?? {};
	return lowMs >= 2 || (highMs ?? Infinity) < 2;
}

/** Returns the pairs that were asked for. Each ping is answered as fast as the design allows. */
function followed(t: ExecutionContext, text: string): readonly string[] {
	const asked: string[] = [];
	let design = openDesign(text);
	for (let printed = printedIn(design); printed !== undefined; printed = printedIn(design)) {
		const {address = '', on, one: first = '', other = '', over} = printed;
		const {network} = design;
		const from = network.devices.find(({id}) => id === on);
		const path = from && pathTo(network, {from: from.id, address});
		if (!path || asked.includes(`${first} ${other} ${over}`)) {
			t.fail(`${on} cannot ping ${address}, or has done so already.`);
			break;
		}
		const ms = (budgetOf(network, path).lowMs + 0.1).toFixed(3);
		const output = [
			`root@${on}:~# ping`,
			`--- ${address} ping statistics ---`,
			'1000 packets transmitted, 1000 received',
			`rtt min/avg/max/mdev = ${ms}/${ms}/${ms}/0.000 ms`,
		].join('\n');
		const pinged = addPing(design, output, {between: [first, other], over});
		t.deepEqual(pinged.notes, []);
		asked.push(`${first} ${other} ${over}`);
		({design} = pinged);
	}
	t.true(isSettled(design), `after ${asked.join(', ')}`);
	return asked;
}

function changed(links: readonly number[], change: (design: TwoSites) => void): string {
	const design = twoSites(links);
	change(design);
	return textOf(design);
}

test('each line between two sites is asked for once', t => {
	t.deepEqual(followed(t, textOf(twoSites([0, 1]))).toSorted(), ['n1 n3 eth0', 'n1 n3 eth1']);
});

test('a path that leaves its site is asked for by its servers (long)', t => {
	const text = changed([0], ({servers, cables}) => {
		set(servers, 'n3', {site: 'north'});
		set(servers, 'n4', {site: 'north'});
		set(cables, 'n3-0', {length: '2m'});
	});
	const asked = followed(t, text);
	t.true(asked.length > 0 && asked.every(pair => pair.startsWith('n') && !pair.includes('north')));
});

test('a node on Wi-Fi is not settled by a ping for its whole site (long)', t => {
	const text = changed([0], ({servers, switches, cables}) => {
		for (const name of ['n3', 'n4']) set(servers, name, {site: 'north'});
		set(switches, 'south0', {site: 'north'});
		set(cables, 'n4-0', {medium: 'wifi'});
	});
	const asked = followed(t, text);
	t.true(asked.length > 0 && asked.every(pair => pair.includes('n4')));
});

test('one ping settles rented servers of one site, unless their own ping is too short (long)', t => {
	const text = shippedText('openvpn-two-node');
	t.deepEqual(followed(t, text.replace(/^pings:\n(?: .*\n)+/m, '')), ['dc dc vpn']);
	t.deepEqual(followed(t, text), ['serveur1 serveur2 vpn']);
});

test('each kind of tunnel is settled', t => {
	for (const kind of LATENCY_KINDS) followed(t, latencyDesign({kind, oneWayDelayMs: 0.2}));
});

test('no ping is printed for Fibre Channel', t => {
	const pingsOver = (protocol: 'iscsi' | 'fc') => {
		const network = networkOf(arrayDesign({protocol}));
		return new Set(storagePaths(network).map(way => settlingPingOf(network, way) !== null));
	};
	t.deepEqual([pingsOver('iscsi'), pingsOver('fc')], [new Set([true]), new Set([false])]);
});
