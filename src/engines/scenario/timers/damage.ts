/** What is broken at a moment of a run, as far as it can start a timer. */
import type {CableId, DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import {type Removal, removal} from '../../../model/network/queries/removal.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {effectiveCable} from '../../interface/effective.ts';
import {GUEST_BOOT} from '../../interface/guest-servers.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';

export type Damage = {
	/** The effects of the active faults, by their id. */
	readonly faults: ReadonlyMap<string, readonly Effect[]>;
	/** The devices that do not run, whether by a fault or by their watchdog. */
	readonly idle: ReadonlyMap<DeviceId, 'off' | 'frozen'>;
	/** The switches that have announced for how long they keep their MLAG ports down after their boot. */
	readonly mlagDelaysMs: ReadonlyMap<string, number>;
	/** The servers that are guests and have begun to boot, each with the time at which it will have done so. */
	readonly bootEndsMs: ReadonlyMap<string, number>;
};

export const NO_DAMAGE: Damage = {
	faults: new Map(),
	idle: new Map(),
	mlagDelaysMs: new Map(),
	bootEndsMs: new Map(),
};

/** Returns the same object if the event changes nothing. */
export function damageAfter(damage: Damage, event: HistoryEvent): Damage {
	if (event.kind === 'fault') {
		const effects = event.action === 'start' ? event.effects : null;
		return {...damage, faults: replaced(damage.faults, event.id, effects)};
	}
	if (event.kind === 'device' && (event.state !== 'running' || damage.idle.has(event.device))) {
		const state = event.state === 'running' ? null : event.state === 'frozen' ? 'frozen' : 'off';
		return {
			...damage,
			idle: replaced(damage.idle, event.device, state),
			mlagDelaysMs: replaced(damage.mlagDelaysMs, event.device, null),
			bootEndsMs:
				state === null ? replaced(damage.bootEndsMs, event.device, null) : damage.bootEndsMs,
		};
	}
	return event.kind === 'note' ? damageAfterNote(damage, event) : damage;
}

function damageAfterNote(
	damage: Damage,
	{topic, atMs, values: {device, delayMs}}: Extract<HistoryEvent, {kind: 'note'}>,
): Damage {
	if (topic === 'mlag-delay') {
		return {
			...damage,
			mlagDelaysMs: replaced(damage.mlagDelaysMs, String(device), Number(delayMs)),
		};
	}
	return topic === GUEST_BOOT
		? {...damage, bootEndsMs: replaced(damage.bootEndsMs, String(device), atMs + Number(delayMs))}
		: damage;
}

function replaced<Key, Value>(
	map: ReadonlyMap<Key, Value>,
	key: Key,
	value: Value | null,
): ReadonlyMap<Key, Value> {
	const others = [...map].filter(([other]) => other !== key);
	return new Map(value === null ? others : [...others, [key, value]]);
}

export const effectsOf = memoize(({faults}: Damage): readonly Effect[] =>
	[...faults.values()].flat(),
);

export const isOff = ({idle}: Damage, device: DeviceId): boolean => idle.get(device) === 'off';

/** A `silent` cable keeps its link, and loses every frame in at least one direction. */
export type CableCondition = 'open' | 'silent' | 'unlinked';

export function cableCondition(network: Network, damage: Damage, id: CableId): CableCondition {
	const cable = cableOf(network, id);
	const {carrier, aToB, bToA} = effectiveCable(network, cable, effectsOf(damage));
	if (!carrier || isOff(damage, cable.a.device) || isOff(damage, cable.b.device)) {
		return 'unlinked';
	}
	return [aToB, bToA].some(({cut, lossRatio}) => cut || lossRatio === 1) ? 'silent' : 'open';
}

/** The parts that pass no frames, or no multicast. A frozen device is not among them, because its kernel forwards. */
export const removalByDamage = memoize((damage: Damage): Removal => {
	const effects = effectsOf(damage);
	const cuts = effects.flatMap(effect =>
		effect.kind === 'cut' || (effect.kind === 'impair' && effect.settings.lossRatio === 1)
			? effect
			: [],
	);
	const cutsBothWays = ({cable, direction}: (typeof cuts)[number]): boolean =>
		direction === 'both' ||
		cuts.some(other => other.cable === cable && other.direction !== direction);
	return removal({
		devices: [...damage.idle.keys()].filter(device => isOff(damage, device)),
		cables: cuts.filter(cutsBothWays).map(({cable}) => cable),
		oneWayCuts: cuts.flatMap(cut =>
			cut.direction === 'both' || cutsBothWays(cut) ? [] : [[cut.cable, cut.direction] as const],
		),
		multicastBlockedAt: effects.flatMap(effect =>
			effect.kind === 'block-multicast' && effect.overlay === undefined ? effect.device : [],
		),
	});
});

/** Wraps a function that depends only on the damage for use in a timer, and memoizes it for each `Damage`. */
export function byDamage<List>(
	listOf: (damage: Damage) => List,
): (now: {readonly damage: Damage}) => List {
	const known = memoize(listOf);
	return ({damage}) => known(damage);
}
