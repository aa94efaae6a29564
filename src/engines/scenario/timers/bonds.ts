/** A bond gives up a dead NIC after LACP's timeout or its `downdelay`, and takes a repaired one back once LACP has agreed. */
import type {CableId} from '../../../core/ids.ts';
import {LACP_TIMES} from '../../../model/cluster/layer2/times.ts';
import {carrierDelayMs, slowerLacpRate} from '../../../model/network/bond-timing.ts';
import type {BondPort} from '../../../model/network/layer2.types.ts';
import {cablesBeneath} from '../../../model/network/queries/cables-beneath.ts';
import {byDamage, type CableCondition, cableCondition, removalByDamage} from './damage.ts';
import type {Countdown, Timer} from './timer.types.ts';

const {fastMs, slowMs, missed, aggregateWaitMs} = LACP_TIMES;

/** The silence after which LACP gives up a cable. */
export const LACP_TIMEOUT_MS = {slow: missed * slowMs, fast: missed * fastMs};

/** After a timeout, a port sends at the slow rate whatever its setting is. */
export const LACP_BACK_MS = slowMs + aggregateWaitMs;

/** A port whose link comes up sends at once. */
const LACP_LINKED_MS = fastMs + aggregateWaitMs;

export const bondTimer: Timer = network => {
	const nics = network.devices.flatMap(({id, ports}) =>
		ports.flatMap(({name, over: bond}) =>
			bond?.kind === 'bond' ? cablesBeneath(network, id, name).map(cable => ({bond, cable})) : [],
		),
	);
	const timed = nics.filter(({bond}) => bond.lacpRate !== null || carrierDelayMs(bond) > 0);
	if (timed.length === 0) {
		return null;
	}
	const conditions = byDamage(damage =>
		timed.map(nic => ({
			...nic,
			condition: cableCondition(network, damage, nic.cable),
			isOneWay: removalByDamage(damage).oneWayCuts.has(nic.cable),
		})),
	);
	let silentSinceMs = new Map<CableId, number>();
	return now => {
		const before = silentSinceMs;
		const sinceMs = (cable: CableId): number => before.get(cable) ?? now.nowMs;
		const silent = conditions(now).filter(({condition}) => condition === 'silent');
		silentSinceMs = new Map(silent.map(({cable}) => [cable, sinceMs(cable)]));
		return [
			...conditions(now).flatMap(nic => countdownsOf(nic, now.nowMs - sinceMs(nic.cable))),
			...[...now.damage.mlagDelaysMs].map(([device, delayMs]): Countdown => [
				`${device} has booted`,
				delayMs + LACP_LINKED_MS,
			]),
		];
	};
};

type Nic = {
	readonly bond: BondPort;
	readonly cable: CableId;
	readonly condition: CableCondition;
	readonly isOneWay: boolean;
};

/** `silentMs` is how long the cable has been silent up to now. */
function countdownsOf(
	{bond, cable, condition, isOneWay}: Nic,
	silentMs: number,
): readonly Countdown[] {
	const rate = slowerLacpRate(bond);
	if (rate === null) {
		const delayMs = carrierDelayMs(bond);
		return condition === 'unlinked' && delayMs < Infinity
			? [[`${cable} has no link`, delayMs]]
			: [];
	}
	// The last message before the silence may have been one period old.
	const mayHaveTimedOut = silentMs >= (LACP_TIMEOUT_MS[rate] * (missed - 1)) / missed;
	// An end that still hears the other learns of the timeout only when that one detaches the cable.
	const timeoutMs = LACP_TIMEOUT_MS[rate] + (isOneWay ? LACP_TIMEOUT_MS.fast : 0);
	const hearing: Countdown =
		condition === 'silent'
			? [`${cable} is silent`, timeoutMs]
			: [`${cable} is not silent`, mayHaveTimedOut ? LACP_BACK_MS : 0];
	return condition === 'unlinked' ? [hearing] : [hearing, [`${cable} has a link`, LACP_LINKED_MS]];
}
