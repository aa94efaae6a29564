/** What failures mean to the people who use the cluster, in sentences without the names of guests or stores. */
import {maxOf} from '../../../core/lists.ts';
import {capital, oneOrMany} from '../../../core/text.ts';
import {
	type CombinedEffect,
	combineEffects,
	type GuestCount,
	pickInterrupted,
} from '../combined-effect.ts';
import {damagesData} from '../consequence.ts';
import type {Row} from '../consequence.types.ts';
import {mayPause, readEffect} from '../effect.ts';
import {countGuests, dataLostText} from './amounts.ts';
import {describeAddressLoss} from './cells.ts';
import {describeOthersPause, interruptionText, roughTime} from './interruption.ts';

/** Describes the worst effect of these failures. `total` is the number of guests in the design. */
export function effectText(rows: readonly Row[], total: number): string {
	const combined = combineEffects(rows, total);
	const {effects, stopped, unreachable, lostToOwnUsers} = combined;
	// In a cold start no guest was running, so none stops.
	const isColdStart = rows.every(row => row.class === 'cold-start');
	const outages = describeOutages(combined, total);
	const takesGuests = !isColdStart && (stopped ?? unreachable ?? lostToOwnUsers) !== null;
	const stopsAll = !isColdStart && stopped?.most === total;
	const lost = dataLostText(combined.dataLost);
	const sentences = [
		rows.some(damagesData) && 'Data can be damaged.',
		...describeServices(rows, takesGuests),
		...(isColdStart ? [] : outages),
		lost !== null && `A restarted guest loses ${lost}.`,
		effects.some(({quorum}) => quorum?.isFrozen === true) &&
			!stopsAll &&
			'No guest can be started or moved.',
	].filter(sentence => sentence !== false);
	return sentences.join(' ') || describeBriefEffect(combined, total);
}

/** Gives each group of guests that notices the failures a sentence. */
function describeOutages(combined: CombinedEffect, total: number): readonly string[] {
	const {stopped, unreachable, lostToOwnUsers, othersPause} = combined;
	const name = (count: GuestCount): string => countGuests(count, total, 'long');
	const cutOff = unreachable ?? lostToOwnUsers;
	const users = unreachable === null ? 'The users connected to it' : 'Users';
	const interrupted = pickInterrupted(combined);
	return [
		stopped &&
			`${capital(name(stopped))} ${oneOrMany(stopped.most, 'is', 'are')} down until someone acts.`,
		cutOff &&
			`${users} cannot reach ${cutOff.most === total && cutOff.isSame ? 'any guest' : name(cutOff)}.`,
		interrupted && `${capital(name(interrupted))} will ${interruptionText(interrupted)}.`,
		othersPause && `Other guests ${describeOthersPause(othersPause)}.`,
	].filter(sentence => sentence !== null);
}

/** Describes lost storage and a failed address. They matter more than guests that come back by themselves, but less than lost guests. */
function describeServices(rows: readonly Row[], takesGuests: boolean): readonly string[] {
	const stops = (service: 'storage' | 'addresses') => (row: Row) =>
		!takesGuests && readEffect(row)[service]?.state === 'down';
	const ofAddress = rows.find(missesGoalByAddress) ?? rows.find(stops('addresses'));
	return [
		rows.some(stops('storage')) && 'The shared storage stops.',
		ofAddress !== undefined && `A shared address fails: ${describeAddressLoss(ofAddress)}.`,
	].filter(sentence => sentence !== false);
}

const missesGoalByAddress = (row: Row): boolean =>
	row.status === 'violated' &&
	row.cause === 'address' &&
	(readEffect(row).addresses?.state ?? 'up') !== 'up';

/** Describes failures that stop or interrupt no guest. */
function describeBriefEffect({effects}: CombinedEffect, total: number): string {
	const subject = total === 0 ? 'The cluster keeps' : 'Guests keep';
	if (effects.some(({storage, addresses}) => mayPause(storage) || addresses?.state === 'paused')) {
		return `${subject} running, but may pause.`;
	}
	const pauseMs = maxOf(
		effects.flatMap(({unnoticedPauseMs, storage, addresses}) => [
			unnoticedPauseMs,
			storage?.lastsMs ?? 0,
			addresses?.lastsMs ?? 0,
		]),
		0,
	);
	return `${subject} running${pauseMs < 1000 ? '' : `, after a pause of up to ${roughTime(pauseMs)}`}.`;
}
