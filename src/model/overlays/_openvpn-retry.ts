/**
 * How long OpenVPN pauses between two attempts to connect (init.c, socket_restart_pause; options.c, connect-retry).
 *
 *   version   first pause   who doubles it from the fifth failure on
 *   2.5       5 s           every end over UDP
 *   2.6, 2.7  1 s           only a client
 */
import {wholeSeconds} from '../../core/fields.ts';
import {parseDurationMs} from '../../core/units.ts';
import {inSeconds} from './_common.ts';
import type {Stack} from './_overlay.types.ts';

const FIRST_PAUSE_MS = 1000;
const FIRST_PAUSE_BEFORE_2_6_MS = 5000;
export const DEFAULT_PAUSE_MAX_MS = 300_000;
const FAILURES_BEFORE_DOUBLING = 4;
const DOUBLINGS_MAX = 15;

export const retryPauseMaxKey = wholeSeconds(
	'The longest pause between two attempts to connect: the second argument of OpenVPN’s `connect-retry`. Default: `300s`.',
);

/** The settings that both kinds of OpenVPN tunnel have. */
type Retries = {readonly kind: 'openvpn' | 'openvpn-p2p'; readonly retryPauseMaxMs: number};

export const retryPauseMaxMsOf = (written: string | undefined): number =>
	parseDurationMs(written ?? '') ?? DEFAULT_PAUSE_MAX_MS;

/**
 * Returns the pause after `failures` attempts in a row have failed. The count is 0 when a working tunnel is lost, and the
 * first attempt after that is not counted (init.c, `no_advance`). After a start of the daemon, every attempt is.
 */
export function retryPauseMs({cluster}: Stack, options: Retries, failures: number): number {
	const isBefore26 = cluster?.debian === 11;
	const firstMs = isBefore26 && isDefault(options) ? FIRST_PAUSE_BEFORE_2_6_MS : FIRST_PAUSE_MS;
	const backsOff = isBefore26 || options.kind === 'openvpn';
	const doublings = backsOff ? Math.max(0, failures - FAILURES_BEFORE_DOUBLING) : 0;
	return Math.min(firstMs * 2 ** Math.min(doublings, DOUBLINGS_MAX), options.retryPauseMaxMs);
}

export const retryLines = (options: Retries): readonly string[] =>
	isDefault(options)
		? []
		: [`connect-retry ${inSeconds(FIRST_PAUSE_MS)} ${inSeconds(options.retryPauseMaxMs)}`];

const isDefault = (options: Retries): boolean => options.retryPauseMaxMs === DEFAULT_PAUSE_MAX_MS;
