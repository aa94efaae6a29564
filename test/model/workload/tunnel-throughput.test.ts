import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import {withSlowestTunnels} from '../../../src/judge/assumptions/tunnel-rate.ts';
import {NOTHING_REMOVED} from '../../../src/model/network/queries/removal.ts';
import {OVERLAYS} from '../../../src/model/overlays/index.ts';
import {lanesOf} from '../../../src/model/workload/traffic/channels.ts';
import {flowsOf} from '../../../src/model/workload/traffic/flows.ts';
import {roundTripInUse, worstInUse} from '../../../src/model/workload/traffic/round-trips.ts';
import {shareCables} from '../../../src/model/workload/traffic/share.ts';
import {networkOf, problemsOf} from '../../_support/networks.ts';
import {tells} from '../../_support/tells.ts';
import {tunnelledDesign} from '../../_support/tunnelled-design.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

function rebuildMegabits(text: string): readonly number[] {
	const network = networkOf(text);
	const [lane] = lanesOf(network, NOTHING_REMOVED);
	const routed = flowsOf(network)
		.filter(({kind}) => kind === 'rebuild')
		.flatMap(flow => lane?.(flow) ?? [])
		.map(route => ({...route, limitBps: null}));
	return [...new Set(shareCables(routed).ratesBps.map(bps => Math.round(bps / 1e6)))];
}

const checkOf = (text: string, id: string) =>
	withoutAdvice(text).checks.find(result => result.id === id);

test('each kind’s typical throughput lies within its range', t => {
	for (const {kind, throughput} of OVERLAYS) {
		const {typicalBps, rangeBps} = throughput;
		t.true(rangeBps[0] <= typicalBps && typicalBps <= rangeBps[1], kind);
	}
});

test('a daemon’s throughput is shared by all peers and both directions, and the kernel’s by each direction', t => {
	const overlay = ', rate: 800Mbit';
	t.deepEqual(rebuildMegabits(tunnelledDesign({overlay})), [800 / 4]);
	t.deepEqual(rebuildMegabits(tunnelledDesign({overlay, kind: 'wireguard'})), [800 / 2]);
	// Four flows end at the hub, and two more enter and leave it.
	t.deepEqual(rebuildMegabits(tunnelledDesign({overlay, kind: 'openvpn'})), [800 / 8]);
});

test('faster cables change nothing for Ceph and corosync in one daemon', t => {
	const figures = ['1Gbit', '25Gbit'].map(cableRate => {
		const text = tunnelledDesign({cableRate});
		t.like(checkOf(text, 'ring-and-storage'), {status: 'fail', gate: true});
		t.like(checkOf(text, 'storage-rate'), {status: 'fail', values: {rateBps: 690e6}});
		return checkOf(text, 'ring-under-load')?.values['rttMsMax'];
	});
	t.is(figures[0], figures[1]);
	// Four passes through a queue of 350 kB, which traffic in both directions fills to 65 %.
	const queuedMs = (4 * 0.65 * 350_000 * 8000) / 690e6;
	const trip = roundTripInUse(networkOf(tunnelledDesign()));
	t.is(((trip?.rttMs ?? 0) - (trip?.idleMs ?? 0)).toFixed(3), queuedMs.toFixed(3));
});

test('beside a stream in each direction on 1 Gbit/s, the forecast is near the slowest published round trip', t => {
	// The slowest round trips of TCP in github.com/Qubasa/vpn-bench, `baseline` of 18.12.2025. Tunnels' queues are fitted to them.
	const publishedMs = {wireguard: 3.0, zerotier: 3.6, tinc: 13.6, tailscale: 17.4};
	for (const [kind, ms] of Object.entries(publishedMs)) {
		const network = networkOf(tunnelledDesign({kind, cableRate: '1Gbit'}));
		const [typicalMs = 0, highMs = 0] = [network, withSlowestTunnels(network)].map(variant => {
			const flows = flowsOf(variant).filter(
				({kind: traffic, from, to}) =>
					traffic === 'rebuild' && from.device !== 'n3' && to.device !== 'n3',
			);
			return worstInUse(variant, {loads: [{kind: 'rebuild', node: null, flows}]})?.rttMs;
		});
		t.true(typicalMs > 0.7 * ms && typicalMs < 1.3 * ms, `${kind}: ${typicalMs} ms`);
		t.true(kind === 'wireguard' || highMs > ms, `${kind}: up to ${highMs} ms`);
	}
});

test('a stated rate leaves the size of the queue open', t => {
	const text = tunnelledDesign({kind: 'zerotier', overlay: ', rate: 1.5Gbit'});
	const {matters} = withoutAdvice(text).assumed.find(({id}) => id === 'tunnel-rate') ?? {};
	t.like(matters, {check: 'ring-under-load', changesAt: 1.5e9});
});

test('the repairs take corosync and storage off the tunnel', t => {
	const repairs = check(tunnelledDesign()).result.findings.flatMap(({repair}) => repair ?? []);
	t.true(repairs.includes('second-ring-link:vmbr0'));
	t.true(repairs.includes('storage-elsewhere:ceph'));
	t.false(repairs.some(id => id.startsWith('better-lines')));
	t.is(checkOf(tunnelledDesign({ringOver: 'eth0'}), 'ring-under-load')?.status, 'pass');
});

test('a tunnel that is faster than the cables adds no queue', t => {
	const trip = roundTripInUse(networkOf(tunnelledDesign({kind: 'wireguard', cableRate: '1Gbit'})));
	t.true(trip?.queues.every(({cable}) => cable !== null));
	const [lan, wan] = ['lan', 'wan'].map(cable => ({cable, rateBps: 1e9}));
	const firewall = {cable: null, title: 'firewall', rateBps: 5e9};
	const channels = [lan ?? [], firewall, wan ?? []].flat();
	t.deepEqual([...shareCables([{channels, tunnelBytes: 0, limitBps: null}]).queued.keys()], [lan]);
});

test('an answer that needs the guessed throughput says from which rate it holds', t => {
	const stating = (overlay: string) =>
		tunnelledDesign({kind: 'tailscale', ringOver: 'vmbr0', overlay});
	const assumed = (text: string) =>
		withoutAdvice(text).assumed.find(({id}) => id === 'tunnel-rate');
	t.like(assumed(stating(''))?.matters, {check: 'storage-rate', changesAt: 1e9});
	tells(t, assumed(stating(''))?.matters?.text, ['vpn', '1 Gbit/s']);
	t.is(assumed(stating(', rate: 1Gbit')), undefined);
	// At home, Ceph below 10 Gbit/s is a note, and below 1 Gbit/s a risk.
	t.true(checkOf(stating(', rate: 1Gbit'), 'storage-rate')?.isNote);
	t.like(checkOf(stating(', rate: 900Mbit'), 'storage-rate'), {
		status: 'fail',
		isNote: undefined,
	});
});

test('a rate of zero is refused', t => {
	t.deepEqual(
		problemsOf(tunnelledDesign({overlay: ', rate: 0Mbit'})).map(({code}) => code),
		['rate-zero'],
	);
});
