/** What the kinds `openvpn` and `openvpn-p2p` share: the daemon's log lines, its throughput and its package. */
import type {DeviceId} from '../../core/ids.ts';
import {daemonQueue} from './_common.ts';
import type {Throughput, TunnelLog} from './_overlay.types.ts';

const UP = /Initialization Sequence Completed/;

/** What a server logs when a client's tunnel is up. Not `Peer Connection Initiated`: frames pass once the data channel has its keys, up to a second later. */
const CLIENT_IS_UP = /Data Channel: [Cc]ipher /;

const ENDED =
	/SIG(?:USR1|TERM|HUP|INT)\[[^\]]*\] received|Inactivity timeout \(--ping-restart\)|Connection reset, restarting/;

/**
 * A client has one tunnel, to its server; a server has one for each client, whom it names by the common name of the
 * client's certificate, which the lab sets to the device's name. Wording as in OpenVPN 2.4 to 2.6 (init.c, forward.c,
 * multi.c, ssl.c, sig.c).
 */
export const OPENVPN_LOG: TunnelLog = {
	title: 'OpenVPN',
	program: 'openvpn',
	servicePrefix: 'ovpn-',
	ownWords: /--ping-restart|TLS Error|Initialization Sequence Completed/,
	started: /\bOpenVPN \d\S* \S+ \[SSL/,
	stopped: /SIG(?:TERM|INT)\[[^\]]*\] received, process exiting/,
	up: UP,
	down: /Inactivity timeout \(--ping-restart\)|Connection reset, restarting|TLS Error: TLS key negotiation failed|SIGUSR1\[soft,(?:tls-error|ping-restart)\]/,
	read: (line, {peer, isServer}) => {
		if (isServer && !isAboutPeer(line, peer)) {
			return null;
		}
		return (isServer ? CLIENT_IS_UP : UP).test(line) ? 'up' : ENDED.test(line) ? 'down' : null;
	},
};

/** `2026-11-21 08:51:31 serveur2/192.0.2.2:1194 text`, with or without the date. */
function isAboutPeer(line: string, peer: DeviceId): boolean {
	return line.startsWith(`${peer}/`) || line.includes(` ${peer}/`);
}

/** The kernel's data channel offload is faster, but cannot carry a tap. */
export const OPENVPN_THROUGHPUT: Throughput = {
	// The median of four tests, among them 258 Mbit/s in the WireGuard paper, 540 Mbit/s in github.com/ocochard/netbenches and 660 Mbit/s in
	// FreeBSD’s status report of mid-2022. All used a cipher.
	typicalBps: 400e6,
	rangeBps: [230e6, 660e6],
	queue: daemonQueue,
};

export const OPENVPN_MANUAL = {
	title: 'openvpn(8): keepalive',
	url: 'https://manpages.debian.org/bookworm/openvpn/openvpn.8.en.html',
};

export const OPENVPN_PACKAGE = {
	packages: ['openvpn'],
	units: (id: string) => [`openvpn@${id}`],
	moved: (id: string) => ({[`/etc/openvpn/${id}/openvpn.conf`]: `/etc/openvpn/${id}.conf`}),
};
