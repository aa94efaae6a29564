/** Says where a result ends. None of this changes a verdict, so only a final result has it, and the search for repairs does not pay for it. */
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {deviceOf, lookupOf} from '../../model/network/queries/lookup.ts';
import {accessOf} from '../../model/network/queries/users.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {backupsOf, copiesOfGuest} from '../../model/workload/copies.ts';
import {guestMachines} from '../../model/workload/guest-machines.ts';
import {needsPublicSubnet} from '../../model/workload/public-addresses.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import type {NotJudged} from './impact.schema.ts';
import type {Result} from './result.types.ts';
import {withStoppedWork} from '../../outcome/forecast/stopped-work/stops.ts';
import {forecastCards} from '../impact/cards/failures.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {intersection, uniq} from 'es-toolkit/array';
import {feedsOf} from '../../model/network/queries/power.ts';

export function describeScope(
	network: Network,
	rows: readonly Row[],
): Pick<Result, 'consequences' | 'cards' | 'notJudged'> {
	const {services} = network.workload;
	const hasData = services.length > 0 || sharedStores(network).length > 0;
	const hasSite = rows.some(({id}) => isOfKind(id, 'site'));
	return {
		consequences: withStoppedWork(network, rows),
		cards: forecastCards(network),
		notJudged: [
			...(hasData ? [{what: 'disks'}] : []),
			...(hasData ? listUnjudgedBackups(network) : []),
			...listUnjudgedPower(network),
			...listUnjudgedFencing(network),
			...(hasSite ? [] : [{what: 'site'}]),
			...listUnjudgedAccess(network),
			...listUnjudgedPublicSubnets(network),
		],
	};
}

/** Backups on a server that has guests' disks are lost with those, and no row says so, since disks are not judged. */
function listUnjudgedBackups(network: Network): readonly NotJudged[] {
	const names = uniq(
		network.workload.services.flatMap(guest => listBackupHostsWithDisks(network, guest)),
	);
	const separate = names.length === 0 ? [] : [{what: 'separate-backups', names}];
	return network.traffic.backup?.ends[0] === undefined ? [{what: 'backups'}] : separate;
}

/** Lists the servers that hold both the disks of a guest and its backups. */
function listBackupHostsWithDisks(network: Network, guest: Guest): readonly DeviceId[] {
	return intersection(backupsOf(network, guest)?.hosts ?? [], copiesOfGuest(network, guest).hosts);
}

/** A shared risk may be a UPS as well as a rack, so a design that has one is not said to describe no power. */
function listUnjudgedPower(network: Network): readonly NotJudged[] {
	const {power, devices, failureDomains} = network;
	if (power.length === 0) {
		const hasSharedRisk = failureDomains.some(({kind}) => kind === 'shared-risk');
		return [{what: hasSharedRisk ? 'other-power' : 'power'}];
	}
	const described = new Set([
		...power.flatMap(feed => feed.devices),
		...guestMachines(network).map(({machine}) => machine),
	]);
	const names = devices.flatMap(({id, kind}) => (kind === 'router' || described.has(id) ? [] : id));
	return names.length === 0 ? [] : [{what: 'power-of', names}];
}

/** With two feeds, no single failure takes a node's power. If it does lose all, its BMC cannot confirm the fence. */
function listUnjudgedFencing(network: Network): readonly NotJudged[] {
	const names = (network.cluster?.fencing?.devices ?? []).flatMap(({member, sharesPower}) =>
		sharesPower && feedsOf(network, member).length > 1 ? member : [],
	);
	return names.length === 0 ? [] : [{what: 'power-loss', names}];
}

/** Users who come in at a switch do so through a router and a switch of their own, which the design does not have. */
function listUnjudgedAccess(network: Network): readonly NotJudged[] {
	const atSwitches = network.workload.services
		.flatMap(guest => accessOf(network, guest, guest.server).attachments)
		.filter(
			({at, gateway}) =>
				gateway === null && at.every(place => deviceOf(network, place).kind === 'switch'),
		);
	const {serverPorts} = lookupOf(network);
	const names = network.devices
		.flatMap(({ports}) => ports.flatMap(({gateway}) => gateway ?? []))
		.filter(address => !serverPorts.has(address));
	// Confirming a stand-in does not make its address real.
	const isMadeUp = network.unconfirmed.some(({assumption}) => assumption === 'gateway');
	const [name, other] = new Set(isMadeUp ? [] : names);
	return atSwitches.length > 0
		? [
				{what: 'router', ...(name !== undefined && other === undefined && {names: [name]})},
				// Users who are at one switch of the design sit on it, so it has a row.
				...(atSwitches.some(({at}) => at.length !== 1) ? [{what: 'users-switch'}] : []),
			]
		: [];
}

/** The design does not say how a hoster routes such a subnet, so the row of its public network leaves those users out. */
function listUnjudgedPublicSubnets(network: Network): readonly NotJudged[] {
	const names = network.devices.flatMap(device =>
		device.kind === 'switch' && needsPublicSubnet(network, device) ? device.id : [],
	);
	return names.length === 0 ? [] : [{what: 'public-subnet', names}];
}
