/** What WireGuard does with packets, whoever manages its keys and peers. */
import {IP_HEADER_BYTES, UDP_HEADER_BYTES} from './_common.ts';

/** The WireGuard paper, 5.4.6: type, receiver and counter before the packet, the tag behind it. */
const WIREGUARD_BYTES = 4 + 4 + 8 + 16;

export const wireguardOverheadBytes = (
	_spec: unknown,
	underlayFamily: keyof typeof IP_HEADER_BYTES,
): number => IP_HEADER_BYTES[underlayFamily] + UDP_HEADER_BYTES + WIREGUARD_BYTES;

/** A session is renewed after 120 s and ends after 180 s, and a handshake is repeated every 5 s (the WireGuard paper, 6.1 to 6.4). */
export const WIREGUARD_TIMES = {
	rekeyAfterMs: 120_000,
	rejectAfterMs: 180_000,
	rekeyTimeoutMs: 5000,
	rekeyJitterMs: 334,
};

export const WIREGUARD_TRAITS = {
	carriesMulticast: false,
	encrypts: true,
	checksSenders: true,
} as const;
