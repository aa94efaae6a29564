/** The record of a failure, guest by guest. */
import type {Evidence} from '../../engines/interface/engine.types.ts';
import {damagesData, dataLostOf, isAboutGuest, recoversByItself} from './consequence.ts';
import type {CostShare, DataLost, Row} from './consequence.types.ts';
import {readEffect} from './effect.ts';
import type {GuestGroup, GuestInterruption} from './effect.types.ts';

export type GuestEffect = GuestInterruption &
	DataLost & {
		/** It is `null` for a whole group whose guests the result does not name. */
		readonly name: string | null;
		readonly outcome: 'runs-twice' | 'stopped' | 'unreachable' | 'restarted' | 'paused';
		/** The first cause, if the guest does not come back by itself. */
		readonly cause: string | null;
		readonly evidence: Evidence;
	};

/** Lists each guest that notices the failure once, the gravest outcome first. */
export function listGuestEffects(row: Row): readonly GuestEffect[] {
	const {guests, lostToOwnUsers, storage} = readEffect(row);
	const longest = findLongestInterruptions(row);
	const all = [
		...listGroup('stopped', guests.stopped),
		...listGroup('unreachable', guests.unreachable),
		...listGroup('unreachable', lostToOwnUsers),
		...listGroup('restarted', guests.restarted),
		...listGroup('paused', guests.paused),
	];
	const gravest = new Map(all.toReversed().map(effect => [effect.name, effect]));
	return all
		.filter(effect => effect.name === null || gravest.get(effect.name) === effect)
		.map(effect => {
			const {lastsMs, evidence} =
				(effect.lastsMs === null ? undefined : longest.get(effect.name ?? '')) ?? effect;
			const isUntimed = effect.outcome === 'paused' && storage?.isPauseUnknown === true;
			return {...effect, lastsMs, evidence, ...(isUntimed && {unknown: true})};
		});
}

/** The same if the part fails with its links up. The row has that only where it costs more, and does not name the guests that pause. */
export function listSilentGuestEffects({silent}: Row): readonly GuestEffect[] {
	if (silent?.members === undefined) {
		return [];
	}
	const {members, pause, evidence} = silent;
	return [
		...(['stopped', 'unreachable', 'restarted'] as const).flatMap(outcome =>
			listShares(outcome, members[outcome]),
		),
		...listGroup(
			'paused',
			pause === undefined
				? null
				: {count: pause.guests, members: [], lastsMs: pause.lastsMs, evidence},
		),
	];
}

function listGroup(
	outcome: GuestEffect['outcome'],
	group: GuestGroup | null,
): readonly GuestEffect[] {
	if (group?.members.length !== 0) {
		return listShares(outcome, group?.members ?? []);
	}
	const {lastsMs, evidence = 'static'} = group;
	return [
		{
			name: null,
			outcome,
			cause: null,
			lastsMs,
			restarts: outcome === 'restarted',
			evidence,
			...dataLostOf([group]),
		},
	];
}

function listShares(
	outcome: GuestEffect['outcome'],
	shares: readonly CostShare[],
): readonly GuestEffect[] {
	return shares.flatMap(share =>
		share.names.map(name => ({
			name,
			outcome: damagesData(share) ? 'runs-twice' : outcome,
			cause: share.cause ?? null,
			lastsMs: recoversByItself(share) ? share.lastsMs : null,
			restarts: outcome === 'restarted',
			evidence: share.evidence,
			...dataLostOf([share]),
		})),
	);
}

/** A guest is back when it runs, and the path to it works too. */
function findLongestInterruptions({cells}: Row): ReadonlyMap<string, CostShare> {
	const shares = cells
		.filter(isAboutGuest)
		.flatMap(cell => cell.shares ?? [])
		.filter(recoversByItself)
		.sort((a, b) => (a.lastsMs ?? 0) - (b.lastsMs ?? 0));
	return new Map(shares.flatMap(share => share.names.map(name => [name, share])));
}
