import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addSecondFirewall, vpnNote} from '../../../model/edit/firewalls.ts';
import {
	copyOf,
	writtenDevices,
	endsFrom,
	entryOf,
	linesAt,
	nextName,
	applySetting,
} from '../../../model/edit/spec.ts';
import {type CausedLoss, isCut, isDeviceLost} from '../_caused-losses.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {deviceKindInSpec} from '../shared-risks/_supplies.ts';
import {asName} from '../../../core/text.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {isRented} from '../../../model/network/queries/rented.ts';
import {type GuestMachine, guestMachines} from '../../../model/workload/guest-machines.ts';

/** Adds a standby firewall with its own uplink, if users are cut off when a firewall, its cable or its uplink fails. */
export const secondFirewall: RepairKind = ({spec, network}, {losses}) => {
	const hostOf = (name: string): string =>
		guestMachines(network).find(({machine}) => machine === name)?.server ?? name;
	const first = Object.keys(spec.servers).find(
		name =>
			deviceKindInSpec(spec, name) === 'firewall' &&
			!Object.values(spec.addresses ?? {}).some(({holders}) => Object.hasOwn(holders, name)) &&
			losses.some(
				loss =>
					isDeviceLost(loss, name) ||
					isDeviceLost(loss, hostOf(name)) ||
					linesAt(spec, name).some(line => isCut(loss, line.name)),
			),
	);
	if (first === undefined) {
		return [];
	}
	const guest = guestMachines(network).find(({machine}) => machine === first);
	if (guest !== undefined) {
		return secondGuest({spec, network}, guest, losses);
	}
	return [
		{
			id: `second-firewall:${first}`,
			title: after => describeStandby(after, first),
			change: draft => void addSecondFirewall(draft, first),
		},
	];
};

/** Writes the title from the edited design, because the standby is cabled like the first firewall, whose cables another step may change. */
function describeStandby(after: DesignSpec, first: string): string {
	const {holders = {}} =
		Object.values(after.addresses ?? {}).find(address => Object.hasOwn(address.holders, first)) ??
		{};
	const [, second = ''] = Object.keys(holders);
	const lines = linesAt(after, second);
	const cables = lines.filter(({section}) => section === 'cables');
	const switches = formatNamesBriefly(cables.map(line => endsFrom(line, second)[1]));
	return (
		`Add a second firewall, ${second}, on ${switches}${lines.length > cables.length ? ' and with a line of its own' : ''}. ` +
		`It takes the gateway address over from ${first} by VRRP.${vpnNote(after, first)}`
	);
}

/** A firewall that is a guest gets a standby on another node. */
function secondGuest(
	{spec, network}: DesignAsWritten,
	guest: GuestMachine,
	losses: readonly CausedLoss[],
): readonly Repair[] {
	const {name, machine, server} = guest;
	const others = memberIds(network).filter(node => node !== server);
	const host = others.find(
		node => !losses.some(loss => isDeviceLost(loss, server) && isDeviceLost(loss, node)),
	);
	if (host === undefined) {
		return [];
	}
	const second = nextName(machine, writtenDevices(spec));
	const uplinks = linesAt(spec, machine).filter(({section}) => section === 'uplinks');
	const needsUnicast = network.devices.some(
		device =>
			device.kind === 'switch' &&
			!device.carriesMulticast &&
			uplinks.some(({ends}) => ends.includes(device.id)),
	);
	// The standby gets a copy of the first one's uplinks. A rented node has its own; elsewhere, surviving their loss takes a second line.
	const needsLine =
		!isRented(network) && uplinks.some(line => losses.some(loss => isCut(loss, line.name)));
	return [
		{
			id: `second-firewall:${machine}`,
			sparesGuests: true,
			title:
				`Run a second firewall guest on ${asName(host)}${needsLine ? ' with a line of its own' : ''}, which takes the gateway address over from ${asName(name)} ` +
				`by ${needsUnicast ? 'unicast ' : ''}CARP or VRRP.${vpnNote(spec, machine)}`,
			extras: {'firewall-line': needsLine ? uplinks.length : 0},
			...(uplinks.length > 0 &&
				!needsLine && {
					weakens: `The line to the provider has to reach ${asName(host)} too, and give both firewalls an address.`,
				}),
			change(draft) {
				addSecondFirewall(draft, machine);
				for (const address of Object.values(draft.addresses ?? {})) {
					if (needsUnicast && Object.hasOwn(address.holders, second)) {
						address.unicast = true;
					}
				}
				const {memory, disk} = entryOf(draft.services, name);
				const standby = nextName(name, Object.keys(draft.services ?? {}));
				applySetting(draft, {
					path: ['services', standby],
					value: copyOf({machine: second, server: host, memory, disk}),
				});
			},
		},
	];
}
