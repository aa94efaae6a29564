/**
 * What an MLAG pair does over time (Cumulus Linux 5.9, Multi-Chassis Link Aggregation: roles and clagctl timers):
 *
 *   a switch boots     its MLAG ports stay down for `initDelay`, or for `reloadTimer` if its peer is down
 *   both boot          no delay, also where the second comes up while the first still waits
 *   the primary dies   with `lacpIdFallback`, the secondary has its own LACP system id until the primary is back
 */
import type {CableId, DeviceId} from '../../../core/ids.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {effectiveDevice} from '../../interface/effective.ts';
import {suspendedBy, switchGroups, type SwitchGroup} from '../../../model/network/queries/mlag.ts';
import {fabricDeviceOf, setLines} from '../net/fabric.ts';
import {settleFrames} from '../net/frames.ts';
import {activeEffects, after, type World} from '../world.ts';

/** Call it after switches have lost or got power, before the lines are set. `onRelease` is called when ports come up later. */
export function holdMlagPorts(
	world: World,
	booted: readonly DeviceId[],
	onRelease: () => void,
): void {
	const holds = world.fabric.mlagHolds;
	for (const group of switchGroups(world.network)) {
		const running = group.members.filter(id => fabricDeviceOf(world.fabric, id).powered);
		const starting = running.filter(id => booted.includes(id) || holds.has(id));
		for (const id of group.members) {
			if (!running.includes(id) || starting.length > 1) {
				holds.delete(id);
			} else if (booted.includes(id)) {
				hold(world, {group, id, hasPeer: running.length > 1}, onRelease);
			}
		}
	}
}

type Boot = {readonly group: SwitchGroup; readonly id: DeviceId; readonly hasPeer: boolean};

function hold(world: World, {group, id, hasPeer}: Boot, onRelease: () => void): void {
	const {fabric, network, journal} = world;
	const {device} = fabricDeviceOf(fabric, id);
	const union = device.kind === 'switch' ? device.union : null;
	const delayMs = (hasPeer ? union?.initDelayMs : union?.reloadTimerMs) ?? 0;
	const cables: ReadonlySet<CableId> = new Set(suspendedBy(network, group, [id]));
	if (delayMs === 0 || cables.size === 0) {
		return;
	}
	fabric.mlagHolds.set(id, cables);
	journal.record({
		kind: 'note',
		topic: 'mlag-delay',
		text: `${id} keeps its MLAG ports down for ${formatDurationMs(delayMs)} after its boot${hasPeer ? '' : ', because its peer is down'}.`,
		values: {device: id, delayMs},
	});
	after(world, delayMs, () => {
		if (fabric.mlagHolds.get(id) === cables) {
			fabric.mlagHolds.delete(id);
			settleFrames(world.queue, world.nowMs);
			setLines(fabric, activeEffects(world), world.nowMs);
			onRelease();
		}
	});
}

/** The secondaries that have left their pair's LACP system id. */
export function switchesWithOwnLacpId(world: World): readonly DeviceId[] {
	return switchGroups(world.network).flatMap(({lacpIdFallback, members: [primary, ...others]}) =>
		lacpIdFallback &&
		primary !== undefined &&
		effectiveDevice(primary, activeEffects(world)) === 'killed'
			? others
			: [],
	);
}
