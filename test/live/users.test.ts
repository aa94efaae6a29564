/** Packets between a guest and its users, through the router that holds their gateway's address. */
import anyTest, {type TestFn} from 'ava';
import {cableId, deviceId} from '../../src/core/ids.ts';
import {createDockerEngine, type DockerEngine} from '../../src/engines/docker/engine.ts';
import type {HistoryEvent} from '../../src/engines/interface/history.types.ts';
import {followWorkload} from '../../src/engines/interface/workload-state.ts';
import {networkOf} from '../_support/networks.ts';
import {onDevice} from './_support/on-device.ts';

const test = anyTest as TestFn<{engine: DockerEngine}>;

const DESIGN = `
schemaVersion: 1
name: behind-firewalls
title: A shop behind two firewalls, and a wiki in the office
providers: {internet: {preset: internet}}
servers:
  fw1: {interfaces: {eth0: {address: 10.0.0.2/24}, eth1: {address: 198.51.100.2/30, gateway: 198.51.100.1}}}
  fw2: {interfaces: {eth0: {address: 10.0.0.3/24}, eth1: {address: 203.0.113.2/30, gateway: 203.0.113.1}}}
  host: {interfaces: {eth0: {}, vmbr0: {kind: bridge, ports: [eth0], address: 10.0.0.4/24}}}
switches: {sw: {}}
cables: {c1: {ends: [fw1.eth0, sw]}, c2: {ends: [fw2.eth0, sw]}, c3: {ends: [host.eth0, sw]}}
uplinks: {line1: {from: fw1.eth1, to: internet}, line2: {from: fw2.eth1, to: internet}}
stack: {preset: none}
addresses: {wan: {kind: keepalived, address: 10.0.0.1/24, over: eth0, track: eth1, holders: {fw1: {priority: 150}, fw2: {}}}}
services:
  shop: {server: host, users: internet, gateway: wan, network: vmbr0}
  wiki: {server: host, users: sw, network: vmbr0}
`;

/** The firewall translates both the users' probes and a tunnel. */
const ONE_FIREWALL = `
schemaVersion: 2
name: behind-a-firewall
providers: {internet: {preset: internet}}
servers:
  fw: {role: firewall, interfaces: {eth0: {address: 10.0.0.1/24}, eth1: {address: 198.51.100.2/30, gateway: 198.51.100.1}}}
  host: {interfaces: {eth0: {}, vmbr0: {kind: bridge, ports: [eth0], address: 10.0.0.4/24, gateway: 10.0.0.1}}}
  far: {interfaces: {eth0: {address: 203.0.113.2/30, gateway: 203.0.113.1}}}
cables: {inside: {ends: [fw.eth0, host.eth0]}}
uplinks: {line1: {from: fw.eth1, to: internet}, line2: {from: far.eth0, to: internet}}
overlays:
  vpn: {kind: wireguard, members: [host, far], persistentKeepalive: 25s, subnet: 10.1.0.0/24, addresses: {host: 10.1.0.1, far: 10.1.0.2}}
stack: {preset: none}
services: {shop: {server: host, users: internet, gateway: fw, network: vmbr0}}
`;

/** A new tap has a new MAC address, and its neighbour's old ARP entry may last for almost a minute. */
const WAIT_MS_MAX = 120_000;

test.before(async t => {
	const network = networkOf(DESIGN);
	const engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	t.context = {engine};
	await engine.up();
});

test.after.always(async t => {
	await (t.context as Partial<{engine: DockerEngine}>).engine?.down();
});

/** Waits until this is the last word on the service. */
async function comesToBe(
	{engine}: {engine: DockerEngine},
	service: string,
	state: 'reached' | 'cut off',
): Promise<boolean> {
	const holds = (history: readonly HistoryEvent[]): boolean => {
		const last = history.findLast(event => event.kind === 'reach' && event.service === service);
		return last?.kind === 'reach' && last.reached === (state === 'reached');
	};
	return (await engine.waitFor({title: `${service} is ${state}`, holds}, WAIT_MS_MAX)) === 'met';
}

test.serial('users get to a guest through whichever firewall is its gateway', async t => {
	const {engine} = t.context;
	t.true(await comesToBe(t.context, 'shop', 'reached'));
	t.true(await comesToBe(t.context, 'wiki', 'reached'));
	const cut = {kind: 'cut', cable: cableId('line1'), direction: 'both'} as const;
	// The firewall sees its link and goes on being the gateway of a line that is dead.
	await engine.apply('silence', [{...cut, mode: 'silent'}]);
	t.true(await comesToBe(t.context, 'shop', 'cut off'));
	t.true(await comesToBe(t.context, 'wiki', 'reached'));
	await engine.heal('silence');
	t.true(await comesToBe(t.context, 'shop', 'reached'));
	// Where it sees the link go down, the other one takes over.
	await engine.apply('pulled', [{...cut, mode: 'no-carrier'}]);
	const holds = (history: readonly HistoryEvent[]): boolean =>
		[...(followWorkload().read(history).holders.get('address:wan') ?? [])].join() === 'fw2';
	t.is(await engine.waitFor({title: 'fw2 is the gateway', holds}, WAIT_MS_MAX), 'met');
	// The takeover may be over within the 1.5 s that users wait for an answer; an outage that lasts is reported after them.
	await engine.pass(3000);
	t.true(await comesToBe(t.context, 'shop', 'reached'));
	await engine.heal('pulled');
});

test.serial('a guest’s server boots, and its users are back', async t => {
	const {engine} = t.context;
	await engine.apply('dark', [{kind: 'device', device: deviceId('host'), action: 'kill'}]);
	t.true(await comesToBe(t.context, 'wiki', 'cut off'));
	await engine.heal('dark');
	t.true(await comesToBe(t.context, 'wiki', 'reached'));
	t.true(await comesToBe(t.context, 'shop', 'reached'));
});

test.serial('a firewall that boots translates a flow that has never paused', async t => {
	const network = networkOf(ONE_FIREWALL);
	await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	await engine.up();
	t.true(await comesToBe({engine}, 'shop', 'reached'));
	// The lab's own probe, but so dense that one of its packets meets the firewall in every moment of the boot.
	const own = await onDevice({engine}, 'host', 'pgrep', '-af', '^rp-probe ping --samples');
	const dense = own
		.trim()
		.replace(/^\d+ /, '')
		.replace(/--interval-us \d+/, '--interval-us 100');
	await engine.apply('dark', [{kind: 'device', device: deviceId('fw'), action: 'kill'}]);
	const script = `timeout ${WAIT_MS_MAX / 1000} ${dense} | head -n 1`;
	const [answer] = await Promise.all([
		onDevice({engine}, 'host', 'sh', '-c', script),
		// The probe first waits a second for the answer to a single packet.
		engine.pass(2000).then(() => engine.heal('dark')),
	]);
	t.regex(answer, /"rttUs":\d/);
});

test.serial(
	'keepalived that pings its line gives the address up when the line falls silent',
	async t => {
		const network = networkOf(DESIGN.replace('track: eth1', 'track: eth1, probe: true'));
		await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
		await engine.up();
		const isHeldBy = async (name: string): Promise<boolean> => {
			const holds = (history: readonly HistoryEvent[]): boolean =>
				[...(followWorkload().read(history).holders.get('address:wan') ?? [])].join() === name;
			return (
				(await engine.waitFor({title: `${name} is the gateway`, holds}, WAIT_MS_MAX)) === 'met'
			);
		};
		t.true(await isHeldBy('fw1'));
		await engine.apply('silence', [
			{kind: 'cut', cable: cableId('line1'), direction: 'both', mode: 'silent'},
		]);
		t.true(await isHeldBy('fw2'));
		await engine.heal('silence');
		t.true(await isHeldBy('fw1'));
	},
);

const OVER_A_TAP = `
schemaVersion: 2
name: users-on-a-tap
servers:
  host: {interfaces: {eth0: {address: 10.9.0.1/24}, vmbr1: {kind: bridge, ports: [tap0], address: 10.1.0.1/24}}}
  office: {role: bystander, interfaces: {eth0: {address: 10.9.0.2/24}}}
cables: {line: {ends: [host.eth0, office.eth0]}}
overlays:
  vpn: {kind: tinc, members: [host, office], underlay: eth0, device: tap0, subnet: 10.1.0.0/24, addresses: {office: 10.1.0.2}}
stack: {preset: none}
services: {wiki: {server: host, users: office, network: vmbr1}}
`;

test.serial('users on a tap are back when its daemon has made it anew', async t => {
	const network = networkOf(OVER_A_TAP);
	await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	await engine.up();
	t.true(await comesToBe({engine}, 'wiki', 'reached'));
	const device = deviceId('office');
	await engine.apply('crash', [{kind: 'daemon', device, daemon: 'overlay:vpn', action: 'kill'}]);
	t.true(await comesToBe({engine}, 'wiki', 'cut off'));
	await engine.heal('crash');
	t.true(await comesToBe({engine}, 'wiki', 'reached'));
});
