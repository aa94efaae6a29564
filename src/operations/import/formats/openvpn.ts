/** Reads the configuration file of openvpn(8). Inline certificates and keys are skipped. */
import type {Excerpt, Format, Option} from '../facts.types.ts';
import {peerOf} from './_interface.ts';
import {hasLines, wordsOf, writtenLines} from './_lines.ts';
import {
	baseName,
	countOf,
	firstOf,
	folderOf,
	optionMap,
	optionValuesOf,
	wordsAt,
} from './_options.ts';
import {maskBits} from './tunnel-script.ts';

/** The options that a design can express, besides those that have a field of their own below. */
const WANTED = [
	'keepalive',
	'ping',
	'ping-restart',
	'connect-retry',
	'client-to-client',
	'cipher',
	'data-ciphers',
];

export const openvpnFormat: Format = {
	name: 'OpenVPN',
	command: /^cat \/etc\/openvpn\/\S+\.conf$/,
	isLike: hasLines(
		/^\s*dev(-type)?\s+\S/,
		/^\s*(remote|client|server|mode|proto|ifconfig|secret)\b/,
	),
	keys: {
		of: optionsOf,
		used: `${WANTED.join(' ')} mode server(-ipv6|-bridge)? client remote local [lr]?port proto
			dev(-type|-node)? ifconfig(-ipv6)? tun-mtu up`,
		irrelevant: `verb mute persist-(tun|key) ca cert key pkcs12 dh secret crl-verify tls-* remote-cert-tls ns-cert-type verify-x509-name
			peer-fingerprint user group log(-append)? status(-version)? resolv-retry nobind float comp-lzo compress allow-compression auth
			auth-* topology push ifconfig-pool(-persist)? client-config-dir ccd-exclusive script-security down writepid daemon fast-io sndbuf
			rcvbuf mssfix fragment ncp-* data-ciphers-fallback explicit-exit-notify duplicate-cn max-clients management pull route* reneg-sec
			remote-random setenv up-restart multihome txqueuelen mtu-disc chroot cd engine providers iproute inactive hand-window connect-*`,
	},
	read: excerpt => {
		const options = optionsOf(excerpt);
		const [first] = options;
		const word = (key: string): string | null => wordsAt(options, key)[0] ?? null;
		if (first === undefined) {
			return {};
		}
		const device = word('dev');
		const isTap = (word('dev-type') ?? device ?? '').startsWith('tap');
		const tunnel = {
			from: first.from,
			kind: 'openvpn' as const,
			network: networkOf(excerpt.path),
			// `dev tun` without a number takes the first that is free (openvpn(8), --dev).
			device: device === 'tun' || device === 'tap' ? `${device}0` : device,
			addresses: addressesOf(options, isTap),
			mtu: countOf(word('tun-mtu')),
			local: word('local'),
			port: countOf(word('lport') ?? word('port')),
			peers: optionValuesOf(options, 'remote').map(remote => {
				// It is `remote host [port] [proto]`.
				const [endpoint = null, port] = wordsOf(remote);
				return peerOf({endpoint, port: countOf(port ?? word('rport') ?? word('port'))});
			}),
			options: new Map([
				['mode', modeOf(options)],
				['dev-type', isTap ? 'tap' : 'tun'],
				...optionMap(options.filter(({key}) => WANTED.includes(key))),
			]),
			script: word('up'),
		};
		return {tunnels: [tunnel]};
	},
};

function modeOf(options: readonly Option[]): 'server' | 'client' | 'p2p' {
	const has = (...keys: string[]): boolean => options.some(({key}) => keys.includes(key));
	return has('server', 'server-bridge') || firstOf(options, 'mode') === 'server'
		? 'server'
		: has('client', 'pull')
			? 'client'
			: 'p2p';
}

/** Returns the options, without inline blocks such as `<ca>` … `</ca>`. */
function optionsOf(excerpt: Excerpt): readonly Option[] {
	let block: string | null = null;
	return writtenLines(excerpt).flatMap(({text, from}) => {
		const [, closes, name] = /^<(\/?)([\w-]+)>$/.exec(text) ?? [];
		if (name !== undefined) {
			block = closes === '/' || name === 'connection' ? null : name;
			return [];
		}
		const [, key, value = ''] =
			/^(?:--)?([a-z][a-z0-9-]*)(?:\s+(.*?))?(?:\s+[#;].*)?$/.exec(text) ?? [];
		return block !== null || key === undefined ? [] : [{key, value, from}];
	});
}

/** Names a VPN after its file, or after its folder if the file has a generic name such as `server.conf`. */
function networkOf(path: string): string {
	const name = baseName(path).replace(/\.(conf|ovpn)$/, '');
	const folder = baseName(folderOf(path));
	const isPlain = /^(openvpn|server|client)$/;
	return isPlain.test(name) && folder !== '' && !isPlain.test(folder) ? folder : name;
}

function addressesOf(options: readonly Option[], isTap: boolean): readonly string[] {
	const [localAddress, mask = ''] = wordsAt(options, 'ifconfig');
	const [subnet, subnetMask = ''] = wordsAt(options, 'server');
	const ipv6 = wordsAt(options, 'ifconfig-ipv6').slice(0, 1);
	const prefixed = ipv6.map(text => (text.includes('/') ? text : `${text}/64`));
	if (localAddress !== undefined) {
		// On a point-to-point tun device, the second argument is the peer's address and not a mask.
		const bits = isTap || mask.startsWith('255.') ? maskBits(mask) : 30;
		return [`${localAddress}/${bits}`, ...prefixed];
	}
	// The server takes the subnet’s first address (openvpn(8), --server).
	return subnet === undefined
		? prefixed
		: [`${subnet.replace(/\.0$/, '.1')}/${maskBits(subnetMask)}`, ...prefixed];
}
