/** Which servers and daemons still run after failures. Servers are bits, by their numbers in the model. */
import type {DeviceId} from '../../../../core/ids.ts';
import {type Bits, clearBit} from '../bits.ts';
import type {DamageParts} from '../damage.ts';
import type {StaticModel} from './model.ts';

export type Running = {
	readonly powered: Bits;
	/** Members that run, with their corosync. */
	readonly alive: Bits;
	/** Members whose qdevice daemon runs. */
	readonly casting: Bits;
	/** Servers whose ceph-mon, and whose glusterd, would run where they have one. */
	readonly withMonitor: Bits;
	readonly withGlusterd: Bits;
	readonly hasQnetd: boolean;
};

export function allRunning({words, ballot}: StaticModel): Running {
	const everybody = new Uint32Array(words).fill(0xffffffff);
	const members = ballot?.members ?? new Uint32Array(words);
	return {
		powered: everybody,
		alive: members,
		casting: members,
		withMonitor: everybody,
		withGlusterd: everybody,
		hasQnetd: true,
	};
}

/** Returns what still runs after this damage. A set that does not change is shared with `before`, and not copied. */
export function runningAfter(
	{servers}: StaticModel,
	before: Running,
	damage: DamageParts,
): Running {
	const without = (set: Bits, gone: Iterable<DeviceId> = []): Bits => {
		const numbers = [...gone].flatMap(id => servers.get(id) ?? []);
		const left = numbers.length === 0 ? set : set.slice();
		numbers.forEach(number => clearBit(left, number));
		return left;
	};
	const {devices} = damage;
	return {
		powered: without(before.powered, devices),
		alive: without(without(before.alive, devices), damage.corosync),
		casting: without(before.casting, damage.qdevice),
		withMonitor: without(without(before.withMonitor, devices), damage.monitors),
		withGlusterd: without(without(before.withGlusterd, devices), damage.glusterd),
		hasQnetd: before.hasQnetd && damage.qnetd !== true,
	};
}
