/**
 * LACP at one end of one cable of a bond: whether both ends agree that the cable may carry frames. After Open vSwitch's
 * lib/lacp.c, with the waiting of IEEE 802.1AX (6.4.15, wait_while) that Linux and most switches add.
 *
 *   current ──silence of three periods──▶ expired ──3 s more──▶ defaulted
 *      ▲───────────────── a message of the other end ──────────────────│
 *
 * An end whose neighbour it does not know speaks every 30 s only, which is why a cable that was cut silently may take
 * half a minute to come back. The cable carries frames while each end has attached it and has heard that the other has.
 */
import {LACP_TIMES} from './times.ts';

export type LacpEnd = {
	/** It asks the other end to speak every second, and gives it up after three. */
	readonly fast: boolean;
	/** How long it waits for the bond's other cables before it attaches one. */
	readonly waitMs: number;
	readonly send: (message: Lacpdu) => void;
	carrier: boolean;
	status: 'current' | 'expired' | 'defaulted';
	attached: boolean;
	attachDueMs: number;
	/** The state that the other end last reported, or the most cautious one while that is unknown. */
	partner: LacpActorState;
	/** This end's state as the partner has it: the one last sent, or the one that the partner last echoed. */
	knownToPartner: LacpActorState | null;
	txDueMs: number;
	rxDueMs: number;
};

export type LacpActorState = {readonly attached: boolean; readonly fast: boolean};

export type Lacpdu = {readonly actor: LacpActorState; readonly partner: LacpActorState};

const NO_PARTNER: LacpActorState = {attached: false, fast: false};

export function createLacpEnd({
	fast,
	waitMs,
	send,
}: Pick<LacpEnd, 'fast' | 'waitMs' | 'send'>): LacpEnd {
	return {
		fast,
		waitMs,
		send,
		carrier: false,
		status: 'defaulted',
		attached: false,
		attachDueMs: Infinity,
		partner: NO_PARTNER,
		knownToPartner: null,
		txDueMs: Infinity,
		rxDueMs: Infinity,
	};
}

/** Whether this end lets frames through. */
export function isCarrying({carrier, attached, partner}: LacpEnd): boolean {
	return carrier && attached && partner.attached;
}

export function setCarrier(end: LacpEnd, carrier: boolean, nowMs: number): void {
	if (end.carrier === carrier) {
		return;
	}
	end.carrier = carrier;
	expire(end, nowMs);
	if (carrier) {
		end.txDueMs = nowMs;
	} else {
		end.txDueMs = Infinity;
		end.attached = false;
		end.attachDueMs = Infinity;
	}
	settle(end, nowMs);
}

export function receiveLacpdu(end: LacpEnd, {actor, partner}: Lacpdu, nowMs: number): void {
	if (!end.carrier) {
		return;
	}
	end.status = 'current';
	end.rxDueMs = nowMs + LACP_TIMES.missed * periodMs(end.fast);
	end.knownToPartner = partner;
	end.partner = actor;
	settle(end, nowMs);
}

export function expireLacp(end: LacpEnd, nowMs: number): void {
	if (end.rxDueMs <= nowMs) {
		if (end.status === 'current') {
			expire(end, nowMs);
		} else {
			end.status = 'defaulted';
			end.partner = NO_PARTNER;
			end.rxDueMs = Infinity;
		}
	}
	settle(end, nowMs);
}

/** Moves the moment of a slow sender's message to now, as if it had just arrived. */
export function beginSlowPeriod(sender: LacpEnd, receiver: LacpEnd, nowMs: number): void {
	if (!receiver.fast && receiver.status === 'current') {
		sender.txDueMs = nowMs + LACP_TIMES.slowMs;
		receiver.rxDueMs = nowMs + LACP_TIMES.missed * LACP_TIMES.slowMs;
	}
}

/** When time alone changes something next. */
export function lacpDeadlineMs({attachDueMs, txDueMs, rxDueMs}: LacpEnd): number {
	return Math.min(attachDueMs, txDueMs, rxDueMs);
}

/** Expires a silent partner. It is asked to send every second, and the link forwards no traffic meanwhile. */
function expire(end: LacpEnd, nowMs: number): void {
	end.status = 'expired';
	end.partner = {attached: false, fast: true};
	end.rxDueMs = end.carrier ? nowMs + LACP_TIMES.missed * LACP_TIMES.fastMs : Infinity;
}

/** Attaches or detaches the cable, and sends an LACPDU if one is due or the partner's picture of this end is out of date. */
function settle(end: LacpEnd, nowMs: number): void {
	if (end.status === 'defaulted') {
		end.attached = false;
		end.attachDueMs = Infinity;
	} else if (!end.attached && end.attachDueMs === Infinity && end.carrier) {
		end.attachDueMs = nowMs + end.waitMs;
	}
	if (end.attachDueMs <= nowMs) {
		end.attached = true;
		end.attachDueMs = Infinity;
	}
	const isPartnerOutdated =
		end.knownToPartner?.attached !== end.attached || end.knownToPartner.fast !== end.fast;
	if (end.carrier && (end.txDueMs <= nowMs || isPartnerOutdated)) {
		const actor = {attached: end.attached, fast: end.fast};
		end.knownToPartner = actor;
		end.txDueMs = nowMs + periodMs(end.partner.fast);
		end.send({actor, partner: end.partner});
	}
}

function periodMs(fast: boolean): number {
	return fast ? LACP_TIMES.fastMs : LACP_TIMES.slowMs;
}
