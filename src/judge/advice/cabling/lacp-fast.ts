import {uniq} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {applySetting} from '../../../model/edit/spec.ts';
import {slowerLacpRate} from '../../../model/network/bond-timing.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {lookupOf, portKey} from '../../../model/network/queries/lookup.ts';
import {switchGroups} from '../../../model/network/queries/mlag.ts';
import {portRole} from '../../../model/workload/roles.ts';
import {nicKeysBeneath, nicsBeneath} from './_cabling.ts';
import {listWrittenBonds, type WrittenBonds} from './_bond.ts';
import {findBetterBondMode} from './_bond-modes.ts';
import type {DesignAsWritten, Repair, RepairKind} from '../_change.ts';
import {serversText} from '../_names.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {corosyncLinks, endsOfLinks} from '../../checks/_network.ts';

/** Sets the fast LACP rate, which detects a dead cable in 3 s. The slow rate takes 90 s, which is longer than a watchdog waits. */
export const lacpFast: RepairKind = design =>
	proposeFastRate(
		design,
		listWrittenBonds(design.spec).filter(bond => !carriesOnlyJobsToOneSwitch(design, bond)),
	);

/** Whether a bond ends at one switch and carries only jobs. It cannot fail over from that switch, and no guest waits for one of its cables. */
function carriesOnlyJobsToOneSwitch(
	{network}: DesignAsWritten,
	{server, nic, farEnds}: WrittenBonds[number],
): boolean {
	const nics = network.devices.flatMap(({id}) =>
		id === server ? nicsBeneath(network, {device: id, port: nic}) : [],
	);
	const corosyncNics = nicKeysBeneath(network, endsOfLinks(corosyncLinks(network)));
	const carriesOnlyJobs = (end: PortRef): boolean =>
		['backup', 'migration', 'replication'].includes(portRole(network, end) ?? '') &&
		!corosyncNics.includes(portKey(end));
	return uniq(farEnds).length === 1 && nics.every(carriesOnlyJobs);
}

/** Speeds up the slow ones of these bonds, and the slow LAGs between switches. */
export function proposeFastRate(
	{spec, network}: DesignAsWritten,
	wanted: WrittenBonds,
): readonly Repair[] {
	const bonds = slowBonds(spec, network, wanted);
	const lags = slowLags(network);
	const parts = [
		...(bonds.length > 0
			? [
					`${formatNamesBriefly(bonds.map(({port}) => port))} on ${serversText(
						network,
						bonds.map(({server}) => server),
					)}`,
				]
			: []),
		...(lags.length > 0 ? [`the LAG ${formatNamesBriefly(lags)}`] : []),
	];
	const change = (draft: DesignSpec): void => {
		for (const {server, port} of bonds) {
			const path = ['servers', server, 'interfaces', port];
			applySetting(draft, {path: [...path, 'lacpRate'], value: 'fast'});
			applySetting(draft, {path: [...path, 'switchLacpRate'], value: undefined});
		}
		for (const cable of Object.values(draft.cables ?? {})) {
			if (cable.lag !== undefined && lags.includes(cable.lag)) {
				cable.lacpRate = 'fast';
			}
		}
	};
	const proposal = {
		id: 'lacp-fast',
		title: `Set the LACP rate of ${joined(parts)} to fast, ${bonds.length > 0 ? 'also on the switches' : 'at both ends'}.`,
		costs: 'One line for each bond, and the same on the switches.',
		change,
	};
	return parts.length === 0 ? [] : [proposal];
}

/** Lists the bonds with slow LACP, except those that have to give LACP up. */
function slowBonds(
	spec: DesignSpec,
	network: Network,
	bonds: WrittenBonds,
): readonly {server: string; port: string}[] {
	return bonds.flatMap(bond => {
		const {server, nic} = bond;
		const over = lookupOf(network).ends.get(`${server}.${nic}`)?.port.over;
		const isSlow = over?.kind === 'bond' && slowerLacpRate(over) === 'slow';
		return isSlow && findBetterBondMode(spec, bond) !== 'active-backup' ? {server, port: nic} : [];
	});
}

/** The slow LAGs between switches. A peer link is left alone, because its vendor sets its timers. */
function slowLags(network: Network): readonly string[] {
	const peerPorts = switchGroups(network).flatMap(group => group.peerPorts);
	return network.devices.flatMap(({id, ports}) =>
		ports.flatMap(({name, over}) => {
			const isPeerLink = peerPorts.some(({device, port}) => device === id && port === name);
			return over?.kind === 'bond' && over.lacpRate === 'slow' && !isPeerLink
				? (over.lag ?? [])
				: [];
		}),
	);
}
