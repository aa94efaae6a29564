/**
 * What the daemons of layer 2 say about their ports, turned into events.
 *
 * Open vSwitch 3.1, with `-vPATTERN` as in `open-vswitch-process.ts` and debugging of `ofproto_dpif`
 * (ofproto/ofproto-dpif.c, ofproto/bond.c, lib/bfd.c):
 *
 *   2026-11-21T11:59:50.258Z|ofproto_dpif|DBG|port p2: RSTP state changed from Discarding to Forwarding
 *   2026-11-21T11:42:51.570Z|bond|INFO|member eth1: disabled
 *   2026-11-21T11:42:51.570Z|bfd|INFO|gre0: BFD state change: up->down "No Diagnostic"->"Control Detection Time Expired".
 *
 * The kernel, as `bridge -timestamp monitor link` prints it (iproute2, bridge/link.c):
 *
 *   [2026-11-21T12:02:31.704133] 3: p2: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 master br0 state forwarding priority 32 cost 4
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Happening} from '../../interface/history.types.ts';
import type {Network, Port} from '../../../model/network/network.types.ts';
import type {Stamped} from '../corosync/corosync-log.ts';
import {SWITCH_BRIDGE} from './switch-steps.ts';
import {filterName} from './user-space.ts';

/** The stamps of `ip` and `bridge` have no zone. They are cut to milliseconds and read as UTC, which is the zone of the lab's containers. */
export type PortLogReader = (line: string) => Stamped | null;

type PortState = Extract<Happening, {kind: 'bridge-port'}>['state'];

/** Maps logged port states to the history's. IEEE 802.1D-2004 says "discarding" where the older standard says "blocking". */
const STATES: Readonly<Record<string, PortState>> = {
	disabled: 'disabled',
	blocking: 'discarding',
	discarding: 'discarding',
	listening: 'listening',
	learning: 'learning',
	forwarding: 'forwarding',
};

/** `unixMs` is the wall clock of the Docker host, for a line without a stamp. */
export function openVswitchReader(
	network: Network,
	device: DeviceId,
	unixMs: () => number,
): PortLogReader {
	return line => {
		if (line === 'rp-share: gave up real time') {
			const text = `Open vSwitch on ${device} dropped its real-time scheduling, because other processes starved.`;
			const values = {node: device};
			return {unixMs: unixMs(), happening: {kind: 'note', topic: 'real-time-lost', text, values}};
		}
		const match = /^(\d{4}-\d\d-\d\dT[\d:.]+Z)\|(\w+)\|\w+\|(.*)$/.exec(line);
		const [, stamp = '', module = '', text = ''] = match ?? [];
		const happening = RULES.get(module)?.(text, {network, device}) ?? null;
		return happening === null ? null : {unixMs: Date.parse(stamp), happening};
	};
}

/** Reads the lines of lab/tools/bond.c, such as `1764763371570 eth1 detached`. */
export function userSpaceBondReader(network: Network, device: DeviceId): PortLogReader {
	return line => {
		const [stamp, port = '', state] = line.split(' ');
		if (state !== 'attached' && state !== 'detached') {
			return null;
		}
		const owner = ownerOf({network, device}, 'bond', port);
		return {
			unixMs: Number(stamp),
			happening: {kind: 'bond-port', node: device, bond: owner, port, state},
		};
	};
}

/**
 * The kernel's bonds, from `ip -tshort -details -oneline monitor link`. With LACP a NIC that is not `ACTIVE` carries nothing:
 *
 *   [2026-11-21T12:02:31.704133] 2: eth0: <…> mtu 1500 master bond0 … bond_slave state ACTIVE mii_status UP … ad_aggregator_id 1 …
 */
export function kernelBondReader(network: Network, device: DeviceId): PortLogReader {
	const attached = new Set<string>();
	return line => {
		const [, stamp, port = '', role, link] =
			/^\[([^\]]+)\] \d+: ([^:@\s]+).* bond_slave state (\w+) mii_status (\w+)/.exec(line) ?? [];
		const isAttached = link === 'UP' && (role === 'ACTIVE' || !line.includes(' ad_'));
		if (stamp === undefined || attached.has(port) === isAttached) {
			return null;
		}
		attached[isAttached ? 'add' : 'delete'](port);
		const owner = ownerOf({network, device}, 'bond', port);
		return {
			unixMs: Date.parse(`${stamp.slice(0, 23)}Z`),
			happening: {
				kind: 'bond-port',
				node: device,
				bond: owner,
				port,
				state: isAttached ? 'attached' : 'detached',
			},
		};
	};
}

type Place = {readonly network: Network; readonly device: DeviceId};

type Rule = (text: string, place: Place) => Happening | null;

const spanningTree: Rule = (text, place) => {
	const [, port = '', word = ''] =
		/^port (\S+): R?STP state changed from \w+ to (\w+)$/.exec(text) ?? [];
	const state = STATES[word.toLowerCase()];
	return state === undefined
		? null
		: {
				kind: 'bridge-port',
				node: place.device,
				bridge: ownerOf(place, 'bridge', port) ?? SWITCH_BRIDGE,
				port,
				state,
			};
};

const bond: Rule = (text, place) => {
	const [, port = '', word] = /^member (\S+): (enabled|disabled)$/.exec(text) ?? [];
	return word === undefined
		? null
		: {
				kind: 'bond-port',
				node: place.device,
				bond: ownerOf(place, 'bond', port) ?? null,
				port,
				state: word === 'enabled' ? 'attached' : 'detached',
			};
};

const bfd: Rule = (text, {network, device}) => {
	const [, port, word] = /^(\S+): BFD state change: \w+->(up|down) /.exec(text) ?? [];
	const overlay = network.overlays.find(({members}) =>
		members.some(member => member.device === device && member.port === port),
	);
	const peer = overlay?.members.find(member => member.device !== device)?.device;
	return overlay === undefined || peer === undefined || word === undefined
		? null
		: {kind: 'tunnel', node: device, overlay: overlay.id, peer, state: upOrDown(word)};
};

/** The rule for each module of Open vSwitch, by the name in its log lines. */
const RULES: ReadonlyMap<string, Rule> = new Map([
	['ofproto_dpif', spanningTree],
	['bond', bond],
	['bfd', bfd],
]);

const upOrDown = (word: string): 'up' | 'down' => (word === 'up' ? 'up' : 'down');

/** Returns the bond or bridge that a server's port belongs to. A switch's are not named in the design, so they give `null`. */
function ownerOf({network, device}: Place, kind: 'bond' | 'bridge', port: string): string | null {
	const ports = network.devices.find(({id}) => id === device)?.ports ?? [];
	return ports.find(({over}) => over?.kind === kind && over.ports.includes(port))?.name ?? null;
}

/** Reads `bridge monitor link`. That repeats a port's state on every change of the port, so only new states become events. */
export function kernelBridgeReader(device: DeviceId, ports: readonly Port[] = []): PortLogReader {
	const last = new Map<string, PortState>();
	return line => {
		const [, stamp = '', name = '', bridge = '', word = ''] =
			/^\[([^\]]+)\] \d+: ([^:@\s]+)\S* .*\bmaster (\S+) state (\w+)/.exec(line) ?? [];
		const port = ports.find(candidate => filterName(candidate) === name)?.name ?? name;
		const state = STATES[word];
		if (state === undefined || last.get(port) === state) {
			return null;
		}
		last.set(port, state);
		return {
			unixMs: Date.parse(`${stamp.slice(0, 23)}Z`),
			happening: {kind: 'bridge-port', node: device, bridge, port, state},
		};
	};
}
