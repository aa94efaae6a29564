/** The timers that corosync computes from its configuration (exec/totemconfig.c:311-365 and 1145-1173). */
import type {TotemSettings} from './cluster.types.ts';

export type WrittenTotem = Omit<TotemSettings, 'effectiveTokenMs' | 'consensusMs'> & {
	/** The consensus timeout, or `null` if corosync computes it from the token timeout. */
	readonly consensusMs: number | null;
};

/** The shortest retransmit timeout with which corosync starts (exec/totemconfig.c, MINIMUM_TIMEOUT). */
export const RETRANSMIT_MS_MIN = 30;

export function retransmitMsOf(totem: TotemSettings): number {
	return Math.trunc(totem.effectiveTokenMs / (totem.tokenRetransmitsBeforeLossConst + 0.2));
}

/** The inverse of `totemSettings`. A consensus timeout that equals the computed one counts as not written. */
export function writtenTotemOf({effectiveTokenMs, ...written}: TotemSettings): WrittenTotem {
	// With two nodes no coefficient is added, so the effective token timeout stays as it is.
	const computed = totemSettings({...written, tokenMs: effectiveTokenMs, consensusMs: null}, 2);
	return computed.consensusMs === written.consensusMs ? {...written, consensusMs: null} : written;
}

/** `nodeCount` is the length of the nodelist, not of the live membership. */
export function totemSettings(written: WrittenTotem, nodeCount: number): TotemSettings {
	const effectiveTokenMs =
		written.tokenMs + Math.max(0, nodeCount - 2) * written.tokenCoefficientMs;
	return {
		...written,
		effectiveTokenMs,
		// corosync goes through a single-precision float before it truncates.
		consensusMs: written.consensusMs ?? Math.trunc(Math.fround(effectiveTokenMs * 1.2)),
	};
}
