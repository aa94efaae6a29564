/** The steps that switch off a part other than a server, and switch it on again. */
import {nameInId} from '../../../model/network/failure-ids.ts';
import {bracket, type Bracket, faultId} from '../../procedures/shell.ts';
import {AWAY, type PlannedOutage} from '../../procedures/power.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {faultSteps} from '../expected.ts';
import {allowedTimeMs} from '../../../model/network/times.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {switchesOf} from '../../../model/network/queries/lookup.ts';

/** The timetable allows this long for pressing a button, or for plugging a cable in and seeing its link. */
const BY_HAND_MS = 60_000;

export function partOff(
	network: Network,
	{
		part,
		isReboot = false,
		during,
		after,
		cost,
	}: PlannedOutage & {readonly part: Failure; readonly isReboot?: boolean},
): Bracket {
	const name = nameInId(part);
	const isCable = part.kind === 'cable' || part.kind === 'uplink';
	const [off, on] = isCable
		? ['Unplug', 'Plug in']
		: isReboot
			? ['Update and reboot', 'Wait for']
			: ['Switch off', 'Switch on'];
	const heldMs = mlagHoldMs(network, part.dead);
	const faults = faultSteps(part).map((step, index) => ({
		...step,
		id: faultId(network, `${part.kind.slice(0, 6)}${index === 0 ? '' : index}-off`, name),
	}));
	return bracket(
		{
			title: `${off} ${name}`,
			...(isReboot && {
				text: 'Save its configuration, install the vendor’s update, and reboot it.',
				wayBack: null,
			}),
			check: during.check,
			ifFails: isReboot
				? `Wait until ${name} is back, and stop there.`
				: 'Take the way back at once.',
			durationMs: isCable ? 0 : BY_HAND_MS,
			cost,
			scenario: [...faults, AWAY, during.expect],
		},
		{
			title: `${on} ${name}`,
			...(heldMs > 0 && {
				text: `A switch of an MLAG pair keeps its MLAG ports down for ${formatDurationMs(heldMs)} after a boot. It answers before they forward traffic.`,
			}),
			check: after.check,
			durationMs: isCable ? BY_HAND_MS : allowedTimeMs(network, 'switch-boot') + heldMs,
			// A switch that is back takes a while to forward, and no expectation would wait for that.
			scenario: [
				...faults.map(({id}) => ({heal: id})),
				{wait: `${Math.ceil(heldMs / 60_000) + 2}min`},
				after.expect,
			],
		},
	);
}

/** Returns how long the MLAG ports of these switches, or of all, stay down after a boot. One that finds no peer waits for the reload timer. */
export function mlagHoldMs(network: Network, booting?: ReadonlySet<DeviceId>): number {
	const unions = switchesOf(network).flatMap(({id, union}) =>
		booting?.has(id) === false ? [] : (union ?? []),
	);
	const isBothPeersOff = (name: string): boolean =>
		unions.filter(union => union.name === name).length > 1;
	return Math.max(
		0,
		...unions.map(({name, initDelayMs, reloadTimerMs}) =>
			Math.max(initDelayMs, isBothPeersOff(name) ? reloadTimerMs : 0),
		),
	);
}
