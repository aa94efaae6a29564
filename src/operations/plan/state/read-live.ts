/** Reads a cluster's state from reports and command output, with the readers of `import`. */
import {uniq, compact} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import {invalid} from '../../../core/errors.ts';
import {groupBy} from '../../../core/group-by.ts';
import {naturalOrder} from '../../../core/name-ranges.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import {ownAddresses} from '../../import/cluster/names.ts';
import type {MachineFacts} from '../../import/facts.types.ts';
import {baseName} from '../../import/formats/_options.ts';
import {collect, type InputFile, joinFacts, type MachineFiles} from '../../import/input/collect.ts';
import {otherCephServicesOf} from '../../import/parts/ceph-services.ts';
import {createNotes} from '../../../model/draft/import-notes.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {readGuests} from './locate-guests.ts';
import type {Live} from './live.types.ts';
import {lostParts} from './lost-parts.ts';
import {readCorosync, serverAt, statesOf, byServer, serversAt} from './members.ts';
import {readReportTimes} from './report-age.ts';
import {readWarnings} from './warnings.ts';
import {namesOf} from '../../procedures/servers.ts';

/** @throws RingproofError (65) where the files hold nothing that a reader knows */
export function readLive(design: Network, files: readonly InputFile[]): Live {
	const {machines, unknownFiles} = collect(
		files.map(file => ({...file, path: file.name})),
		createNotes(),
	);
	const problems = files.flatMap(({problem}) => problem ?? []);
	if (machines.length === 0 && problems.length === 0) {
		throw invalid(
			'nothing-to-import',
			`Nothing in ${files.length === 0 ? 'the reports' : listed(namesOf(files))} shows the state of a cluster.`,
			'Give the output of `pvereport`, `pvecm status`, `corosync-cfgtool -n`, `ceph status` or `ha-manager status`.',
		);
	}
	const facts = joinFacts(machines.map(machine => machine.facts));
	const reports = byServer(
		[...groupBy(machines, machine => serverOf(design, machine))].map(([server, same]) => [
			server,
			joinFacts(same.map(machine => machine.facts)),
		]),
	);
	const corosync = readCorosync(design, facts);
	const ceph = readCeph(design, facts);
	const known = {
		...corosync,
		...ceph,
		...readGuests(design, {facts, machines}, reports),
		...readReportTimes(
			files,
			facts.state.map(({from}) => from.file),
		),
		freeMemoryBytes: readMemory(design, facts),
		freeDiskBytes: new Map(
			[...reports].map(([server, {storageSpace}]) => [
				server,
				new Map(storageSpace.map(({name, freeBytes}) => [name, freeBytes])),
			]),
		),
		lacksDisarmCommand: lacksDisarmCommand(facts),
		reported: new Set(reports.keys()),
		problems: compact([
			...problems,
			unknownFiles.length > 0 && `Not read, as of an unknown kind: ${listed(unknownFiles)}.`,
		]),
		strangers: uniq([...corosync.strangers, ...ceph.strangers]),
		nics: new Map([...reports].flatMap(([server, report]) => nicsOf(design, server, report))),
		withoutStorage: new Map(
			[...reports].map(([server, report]) => [server, inactiveGuestStorages(report, facts)]),
		),
		ha: readHa(design, facts),
		warnings: readWarnings(design, facts),
		otherCephServices: otherCephServicesOf(facts).map(service => ({
			...service,
			hosts: allServersAt(design, service.hosts),
		})),
	};
	return {...known, down: lostParts(design, known)};
}

/** The command that disarms HA came with pve-ha-manager 5.1.3, which every Proxmox VE 9.2 has. */
function lacksDisarmCommand({versions}: MachineFacts): boolean {
	const installed = (name: string): readonly string[] =>
		versions.filter(entry => entry.name === name).map(entry => entry.version);
	const haManagerVersions = installed('pve-ha-manager');
	const [found, first] =
		haManagerVersions.length > 0 ? [haManagerVersions, '5.1.3'] : [installed('pve-manager'), '9.2'];
	return found.some(version => naturalOrder(version, first) < 0);
}

/** The free memory of each node. If several reports differ, the lowest figure counts. */
const readMemory = (design: Network, facts: MachineFacts): Live['freeMemoryBytes'] =>
	byServer(
		statesOf(facts, 'memory')
			.toSorted((a, b) => b.freeBytes - a.freeBytes)
			.map(({node, freeBytes}) => [serverAt(design, node), freeBytes]),
	);

/** Finds a machine in the design by its host name, else by its addresses, else by the name of its file or folder. */
function serverOf(design: Network, {facts, source}: MachineFiles): DeviceId | undefined {
	const hosts =
		facts.hostname.length > 0
			? facts.hostname
			: [
					...ownAddresses(facts),
					baseName(source),
					...facts.state.map(({from}) => baseName(from.file)),
				];
	return serversAt(design, hosts)[0];
}

/** Returns whether each NIC works. A NIC in an LACP bond counts as seen only if the bond's state was read and shows a partner. */
function nicsOf(
	design: Network,
	device: DeviceId,
	facts: MachineFacts,
): readonly (readonly [string, boolean])[] {
	const ports = design.devices.find(({id}) => id === device)?.ports ?? [];
	const members = facts.bonds.flatMap(bond => bond.members);
	const unusedByBond = facts.lacp.flatMap(state => state.idle);
	return ports.flatMap(({name}): readonly (readonly [string, boolean])[] => {
		const running = facts.running.find(
			iface => iface.name === name || iface.otherNames.includes(name),
		);
		const runningName = running?.name ?? name;
		const member = members.find(({nic}) => nic === runningName);
		const key = portKey({device, port: name});
		if (
			running?.isDown === true ||
			member?.isUp === false ||
			[...unusedByBond, ...facts.unplugged].includes(runningName)
		) {
			return [[key, false] as const];
		}
		const isInLacp = ports.some(
			({over}) => over?.kind === 'bond' && over.mode === '802.3ad' && over.ports.includes(name),
		);
		return (running ?? member) === undefined || (isInLacp && !hasLacpPartner(facts, runningName))
			? []
			: [[key, true] as const];
	});
}

function hasLacpPartner(facts: MachineFacts, nicOfBond: string): boolean {
	const bond =
		facts.bonds.find(bond => bond.members.some(({nic}) => nic === nicOfBond))?.bond ??
		facts.running.find(iface => iface.ports.includes(nicOfBond))?.name;
	return facts.lacp.some(state => state.bond === bond && state.hasPartner);
}

const inactiveGuestStorages = (report: MachineFacts, {storages}: MachineFacts): readonly string[] =>
	report.inactiveStorages.filter(name =>
		storages.some(storage => storage.name === name && storage.holdsGuests),
	);

/** Matches the placement group states with reduced redundancy. Scrubbing and moving complete copies are not among them. */
const LACKS_COPIES = /degraded|undersized|recover|peer|stale|down|incomplete|inconsistent|unfound/;

function readCeph(
	design: Network,
	facts: MachineFacts,
): Pick<Live, 'ceph' | 'osds' | 'pool' | 'strangers'> {
	const views = statesOf(facts, 'ceph').filter(({placementGroups}) => placementGroups.length > 0);
	const unclean = views.map(({placementGroups}) =>
		placementGroups.filter(state => LACKS_COPIES.test(state) || !/\bactive\b/.test(state)),
	);
	// If reports disagree about an OSD, it counts as down.
	const sorted = statesOf(facts, 'osd').toSorted((a, b) => Number(b.isUp) - Number(a.isUp));
	const osds = [...new Map(sorted.map(osd => [osd.id, osd])).values()];
	const byHost = [...groupBy(osds, ({host}) => host)];
	const [pool = null] = facts.pools
		.filter(({name}) => !/^(\.mgr|device_health_metrics)$/.test(name))
		.sort((a, b) => a.size - a.minSize - (b.size - b.minSize));
	const monitorsOut = statesOf(facts, 'ceph').flatMap(view => view.monitorsOut);

	return {
		ceph:
			views.length === 0
				? null
				: {
						unclean: unclean.find(states => states.length > 0) ?? [],
						managers: allServersAt(design, views[0]?.managers ?? []),
						blocks: uniq(views.flatMap(({blocks}) => blocks)),
						hasError: views.some(({hasError}) => hasError),
						monitorsOut: serversAt(design, monitorsOut),
					},
		osds:
			osds.length === 0
				? null
				: byServer(byHost.map(([host, hostOsds]) => [serverAt(design, host), hostOsds])),
		pool,
		strangers: [...byHost.map(([host]) => host), ...monitorsOut].filter(
			host => serverAt(design, host) === undefined,
		),
	};
}

function readHa(design: Network, facts: MachineFacts): Live['ha'] {
	const views = statesOf(facts, 'ha');
	const nodes = (names: readonly string[]): ReadonlySet<DeviceId> =>
		new Set(serversAt(design, names));
	const services = facts.haServices;
	const states = views.map(({armedState}) => armedState);
	const state =
		(['disarming', 'disarmed'] as const).find(candidate => states.includes(candidate)) ?? 'armed';
	// Disarming freezes every guest.
	const isBusy = (serviceState: string): boolean =>
		/^(fence|recovery|migrate|relocate)$/.test(serviceState) ||
		(serviceState === 'freeze' && state === 'armed');
	const standby = facts.cibs.flatMap(cib => cib.standbyNodes);
	return views.length + facts.cibs.length === 0
		? null
		: {
				state,
				maintenance: nodes([...views.flatMap(({maintenance}) => maintenance), ...standby]),
				isMasterSilent: views.some(({isMasterSilent}) => isMasterSilent),
				silent: nodes(views.flatMap(({silent}) => silent)),
				occupied: nodes(
					services.filter(service => service.state === 'started').map(({node}) => node),
				),
				busy: uniq(
					services
						.filter(service => isBusy(service.state))
						.map(service => `${service.id} (${service.state})`),
				),
			};
}

/** The servers of these hosts, or none if the design lacks one of them. */
function allServersAt(design: Network, hosts: readonly string[]): readonly DeviceId[] {
	const servers = hosts.map(host => serverAt(design, host));
	return servers.every(server => server !== undefined) ? servers : [];
}
