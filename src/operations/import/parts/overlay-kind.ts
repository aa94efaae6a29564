/** Imports the settings of an overlay that depend on its daemon, and reports those that a design cannot express. */
import {listed} from '../../../core/text.ts';
import type {OverlaySpec} from '../../../model/design/design.types.ts';
import {DEFAULT_PAUSE_MAX_MS} from '../../../model/overlays/_openvpn-retry.ts';
import {type VpnEnd, isPeer} from '../cluster/tunnels.ts';
import {countOf} from '../formats/_options.ts';
import {noteMinor, noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import {ask} from '../notes.ts';
import {oneValue} from '../one-value.ts';
import {inSeconds, recordOf, stated, unlessEmpty} from '../stated.ts';

type Vpn = {readonly name: string; readonly ends: readonly VpnEnd[]};

/** The options that each end has for itself, and a design once for all. */
const SHARED_OPTIONS: Readonly<Record<string, readonly string[]>> = {
	tinc: ['mode', 'pinginterval', 'pingtimeout'],
	gre: ['bfd:enable', 'bfd:min_tx', 'bfd:min_rx', 'bfd:mult'],
};

export function importOverlayKind(vpn: Vpn, notes: Notes): OverlaySpec {
	const kind = vpn.ends.find(({config}) => config !== null)?.config?.kind;
	compareEnds(vpn, SHARED_OPTIONS[kind ?? ''] ?? [], notes);
	switch (kind) {
		case undefined:
			return unknownKind(vpn, notes);
		case 'wireguard':
			return wireguard(vpn, notes);
		case 'openvpn':
			return openvpn(vpn, notes);
		case 'tinc':
			return tinc(vpn, notes);
		case 'gre':
			return gre(vpn);
		case 'vxlan':
			return stated({
				kind,
				members: membersOf(vpn),
				vni: countOf(optionOf(vpn, 'vni')) ?? 1,
				port: portOf(vpn.ends),
			});
	}
}

function compareEnds(vpn: Vpn, keys: readonly string[], notes: Notes): void {
	for (const key of keys) {
		const values = vpn.ends.flatMap(({config, iface: {from}}) =>
			config === null ? [] : {value: config.options.get(key) ?? 'not set', from},
		);
		oneValue(
			`\`${key}\` of ${vpn.name}`,
			values.toSorted((a, b) => Number(a.value === 'not set') - Number(b.value === 'not set')),
			notes,
		);
	}
}

const membersOf = ({ends}: Vpn): string[] => ends.map(({node}) => node.name);

const optionOf = ({ends}: Vpn, key: string): string | null =>
	ends.map(({config}) => config?.options.get(key)).find(value => value !== undefined) ?? null;

const portOf = (ends: readonly VpnEnd[]): number | undefined =>
	ends.flatMap(({config}) => config?.port ?? [])[0];

const seconds = (text: string | null | undefined): `${number}s` | null => inSeconds(countOf(text));

/** Guesses an overlay's kind when only its interfaces are known. */
function unknownKind(vpn: Vpn, notes: Notes): OverlaySpec {
	const {name, ends} = vpn;
	const members = membersOf(vpn);
	const named = ['tailscale', 'zerotier'] as const;
	const device = ends[0]?.iface.name ?? '';
	const byName = named.find(kind => device.startsWith(kind === 'zerotier' ? 'zt' : kind));
	if (byName !== undefined) {
		return {kind: byName, members};
	}
	const deviceType = ends[0]?.iface.tunnel;
	if (deviceType === 'wireguard') {
		return {kind: 'wireguard', members};
	}
	const [server = '', ...clients] = members;
	const isTap = deviceType === 'tap';
	ask(
		notes,
		isTap
			? `What makes ${name}? OpenVPN with its server on ${server} is assumed. Change \`server\`, or \`kind\` to \`tinc\` with \`members\`.`
			: `What makes ${name}? A mesh without a server is assumed, such as WireGuard.`,
		{weight: 88, path: ['overlays', name]},
	);
	return isTap ? {kind: 'openvpn', server, clients} : {kind: 'wireguard', members};
}

function wireguard(vpn: Vpn, notes: Notes): OverlaySpec {
	const {name, ends} = vpn;
	for (const {node, config, iface} of ends) {
		const missing = ends.filter(
			other => other.node !== node && config !== null && !isPeer(config, other),
		);
		if (missing.length > 0) {
			noteSerious(
				notes,
				`${node.name}: ${name} has no peer ${listed(missing.map(other => other.node.name))}. The design has a full mesh.`,
				iface.from,
			);
		}
	}
	return stated({
		kind: 'wireguard',
		members: membersOf(vpn),
		port: portOf(ends),
		persistentKeepalive: seconds(optionOf(vpn, 'persistentkeepalive')),
	});
}

const CIPHERS = ['AES-256-GCM', 'AES-128-GCM', 'CHACHA20-POLY1305', 'none'] as const;

function openvpn(vpn: Vpn, notes: Notes): OverlaySpec {
	const {name, ends} = vpn;
	if (optionOf(vpn, 'dev-type') === 'tun') {
		noteMinor(
			notes,
			`${name} carries IP packets only (\`dev tun\`); the design’s OpenVPN carries Ethernet frames, and so multicast.`,
			ends[0]?.iface.from,
		);
	}
	const cipher = cipherOf(vpn);
	const found = ends.find(({config}) => config?.options.get('mode') === 'server');
	// A design's `openvpn-p2p` does not encrypt, so an encrypted pair becomes a server and a client.
	if (found === undefined && ends.length === 2 && cipher === 'none') {
		return openvpnP2p(vpn, notes);
	}
	const server = found === undefined ? 0 : ends.indexOf(found);
	const names = membersOf(vpn);
	return stated({
		kind: 'openvpn',
		server: names[server] ?? '',
		clients: names.toSpliced(server, 1),
		port: portOf(ends.slice(server, server + 1)),
		keepalive: keepaliveOf(vpn),
		retryPauseMax: retryPauseOf(vpn, notes),
		clientToClient: optionOf(vpn, 'client-to-client') !== null || null,
		multicastRoute: optionOf(vpn, 'multicast-route') !== null || null,
		cipher: cipher === 'AES-256-GCM' ? null : cipher,
	});
}

function cipherOf(vpn: Vpn): (typeof CIPHERS)[number] | undefined {
	const written = (optionOf(vpn, 'data-ciphers') ?? optionOf(vpn, 'cipher') ?? '').split(':');
	return CIPHERS.find(known => written.some(text => text.toUpperCase() === known.toUpperCase()));
}

/** Reads `keepalive 10 120`, or `ping` and `ping-restart` by themselves. */
function keepaliveOf(vpn: Vpn) {
	const [first, second] = (optionOf(vpn, 'keepalive') ?? '').split(/\s+/);
	const interval = seconds(first) ?? seconds(optionOf(vpn, 'ping'));
	const timeout = seconds(second) ?? seconds(optionOf(vpn, 'ping-restart'));
	return interval === null || timeout === null ? null : {interval, timeout};
}

/** Reads `connect-retry FIRST [MAX]` of the ends that connect. The slowest counts, and one without a limit has OpenVPN's default. */
function retryPauseOf({name, ends}: Vpn, notes: Notes) {
	const limits = ends.flatMap(({node, config, iface}) => {
		if (config === null || config.options.get('mode') === 'server') {
			return [];
		}
		const [first = null, max = null] = (config.options.get('connect-retry') ?? '')
			.split(/\s+/)
			.map(countOf);
		if (first !== null && first > 1) {
			noteMinor(
				notes,
				`${node.name}: ${name} pauses for at least ${first} s between attempts to connect (\`connect-retry\`); a design only has the longest pause.`,
				iface.from,
			);
		}
		// OpenVPN raises a limit that is below the first pause.
		return [max === null ? DEFAULT_PAUSE_MAX_MS / 1000 : Math.max(1, first ?? 1, max)];
	});
	const longest = Math.max(...limits);
	return limits.length === 0 || longest * 1000 === DEFAULT_PAUSE_MAX_MS ? null : inSeconds(longest);
}

function openvpnP2p(vpn: Vpn, notes: Notes): OverlaySpec {
	const restarts = recordOf(vpn.ends, ({node, config}) => [
		node.name,
		seconds(config?.options.get('ping-restart')),
	]);
	return stated({
		kind: 'openvpn-p2p',
		between: membersOf(vpn),
		port: portOf(vpn.ends),
		ping: seconds(optionOf(vpn, 'ping')),
		pingRestart: unlessEmpty(restarts),
		retryPauseMax: retryPauseOf(vpn, notes),
	});
}

function tinc(vpn: Vpn, notes: Notes): OverlaySpec {
	const {name, ends} = vpn;
	if (!/^(switch|hub)$/i.test(optionOf(vpn, 'mode') ?? 'router')) {
		noteMinor(
			notes,
			`${name} routes IP packets (\`Mode = router\`); the design’s tinc is a switch, which carries multicast too.`,
			ends[0]?.iface.from,
		);
	}
	const nodeOf = (tincName: string): string | undefined =>
		ends.find(({config}) => config?.options.get('name') === tincName)?.node.name;
	const connectTo = ends.map(({node, config}) => {
		const names = (config?.options.get('connectto') ?? '')
			.split(' ')
			.flatMap(to => nodeOf(to) ?? []);
		return [node.name, names] as const;
	});
	const isFull = connectTo.every(([, names]) => names.length === ends.length - 1);
	return stated({
		kind: 'tinc',
		members: membersOf(vpn),
		port: portOf(ends),
		connectTo: isFull ? null : Object.fromEntries(connectTo),
		pingInterval: seconds(optionOf(vpn, 'pinginterval')),
		pingTimeout: seconds(optionOf(vpn, 'pingtimeout')),
	});
}

function gre(vpn: Vpn): OverlaySpec {
	const key = optionOf(vpn, 'key');
	const bfd = (name: string): number | null => countOf(optionOf(vpn, `bfd:${name}`));
	const time = (name: string): string | null => (bfd(name) === null ? null : `${bfd(name)}ms`);
	const timers = stated<{minTx?: string; minRx?: string; multiplier?: number}>({
		minTx: time('min_tx'),
		minRx: time('min_rx'),
		multiplier: bfd('mult'),
	});
	return stated({
		kind: 'gre',
		between: membersOf(vpn),
		key: key === null ? null : Number(key),
		bfd: optionOf(vpn, 'bfd:enable') === 'true' ? timers : null,
	});
}
