/** What failures together take away: of the network, and of the daemons that count votes on it. */
import type {DeviceId} from '../../../core/ids.ts';
import {removal, type Removal} from '../../../model/network/queries/removal.ts';

export type DamageParts = Parameters<typeof removal>[0] & {
	/** Members whose corosync is dead while the server runs on, and still relays for others. */
	readonly corosync?: readonly DeviceId[];
	/** Members that cast no device vote whatever the arbiter says. */
	readonly qdevice?: readonly DeviceId[];
	readonly qnetd?: boolean;
	/** Servers whose ceph-mon, or whose glusterd with its bricks, is dead while the server runs on. */
	readonly monitors?: readonly DeviceId[];
	readonly glusterd?: readonly DeviceId[];
};

/** What the damage takes from the network. A cable that is cut one way by one part and the other way by another is cut. */
export function removalBy(parts: readonly DamageParts[]): Removal {
	const cuts = parts.flatMap(({oneWayCuts = []}) => [...oneWayCuts]);
	const both = cuts.filter(([cable, direction]) =>
		cuts.some(([other, way]) => other === cable && way !== direction),
	);
	return removal({
		devices: parts.flatMap(({devices = []}) => [...devices]),
		cables: [...parts.flatMap(({cables = []}) => [...cables]), ...both.map(([cable]) => cable)],
		oneWayCuts: cuts,
		silentCables: parts.flatMap(({silentCables = []}) => [...silentCables]),
		overlays: parts.flatMap(({overlays = []}) => [...overlays]),
		tunnels: parts.flatMap(({tunnels = []}) => [...tunnels]),
		multicastBlockedAt: parts.flatMap(({multicastBlockedAt = []}) => [...multicastBlockedAt]),
	});
}
