/** Explains the faults that no requirement covers, such as a hung switch: how they come about, and what helps against them. */
import {formatCommand} from '../../../core/design-commands.ts';
import type {FaultEvent} from '../../../engines/interface/history.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Cable, Network} from '../../../model/network/network.types.ts';
import {plugsBelow} from '../../../model/network/queries/guest-network.ts';
import {
	cableOf,
	portOf,
	lookupOf,
	portKey,
	deviceOf,
} from '../../../model/network/queries/lookup.ts';
import {hasNodeWithoutRack} from '../../../model/network/queries/rented.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {findStore} from '../../../model/workload/storage/index.ts';

export type FaultBackground = {readonly how: string; readonly helps: string};

/** Looks up a run's background by the kind of the run's first fault. */
export function explainFaultBackground(network: Network, {events}: ScenarioRun): FaultBackground {
	const fault = events.find(event => event.kind === 'fault');
	return (
		(fault && explainSilentFault(network, fault)) ??
		backgroundsByFault(network).get(fault?.fault ?? '') ?? {
			how: `The scenario injects it: ${fault?.title ?? 'see its steps'}.`,
			helps: `The scenario’s timeline shows what stopped first; \`${formatCommand('explore', network)}\` finds what else leads there.`,
		}
	);
}

const SILENT_FAULTS = new Set(['cable-cut', 'impairment', 'switch-hang']);

const SILENT_CABLE =
	'A dirty fibre, a failing transceiver or a broken wire pair drops frames while the link stays up';
const SHUT_PORT = 'If it happens, shut the port down.';

/** Explains a silent fault that LACP cannot help against, as on an uplink or a routed link. Returns `undefined` if the default text fits. */
function explainSilentFault(
	network: Network,
	{fault, effects}: FaultEvent,
): FaultBackground | undefined {
	const cables = effects.flatMap(effect => {
		if (effect.kind === 'device') {
			return network.cables.filter(({a, b}) => [a.device, b.device].includes(effect.device));
		}
		return 'cable' in effect ? cableOf(network, effect.cable) : [];
	});
	if (!SILENT_FAULTS.has(fault) || cables.length === 0) {
		return undefined;
	}
	if (cables.every(({kind}) => kind === 'uplink')) {
		return {
			how: 'A fault in the provider’s network drops frames while the link stays up.',
			helps: 'Monitor the loss between the nodes. If it happens, report it to the provider.',
		};
	}
	return cables.every(cable => isMultipathCable(network, cable))
		? {
				how: 'A dirty fibre, a failing transceiver or a hung switch drops frames while the link stays up, so multipath leaves the path only after a timeout.',
				helps:
					'Watch the error counters of the storage ports, and use the timeouts that the array’s vendor recommends. If it happens, shut the port down.',
			}
		: fault === 'switch-hang'
			? undefined
			: explainWithoutBond(network, cables);
}

const hasBondWithoutFastLacp = (network: Network, cables: readonly Cable[]): boolean =>
	cables
		.flatMap(({a, b}) => [a, b])
		.some(end => {
			const over = lookupOf(network).masters.get(portKey(end))?.over;
			return over?.kind === 'bond' && over.lacpRate !== 'fast';
		});

/** Explains a silent cable that faster LACP does not help against. Returns `undefined` if it is in a bond without fast LACP, where the default text fits. */
function explainWithoutBond(
	network: Network,
	cables: readonly Cable[],
): FaultBackground | undefined {
	const {routing} = network;
	const ends = cables.flatMap(({a, b}) => [a, b]);
	if (hasBondWithoutFastLacp(network, cables)) {
		return undefined;
	}
	const isRouted = ends.every(
		end =>
			routing?.servers.some(
				({device, ports}) => device === end.device && ports.includes(end.port),
			) === true,
	);
	const ofMesh =
		routing?.protocol === 'static'
			? 'Use a routing protocol, since static routes keep using that link.'
			: 'Use shorter hello timers, so that routing leaves that link sooner.';
	const isBetweenSwitches = ends.every(({device}) => deviceOf(network, device).kind === 'switch');
	const ofCable = isBetweenSwitches
		? 'Use UDLD or loop guard between the switches.'
		: 'Watch the ports’ error counters.';
	return {how: `${SILENT_CABLE}.`, helps: `${isRouted ? ofMesh : ofCable} ${SHUT_PORT}`};
}

/** Whether the cable ends in an HBA, or in a NIC without a bond that is one of several paths to a disk. */
function isMultipathCable(network: Network, {id, a, b}: Cable): boolean {
	const paths = network.workload.sharedDisks
		.filter(({multipath}) => multipath !== null)
		.flatMap(({store}) => findStore(network, store)?.networks.flat() ?? [])
		.map(end => plugsBelow(network, end))
		.flatMap(plugs => (plugs.length === 1 ? plugs : []));
	return (
		[a, b].some(end => portOf(network, end).fabricAddress !== undefined) ||
		paths.some(({cable}) => cable.id === id)
	);
}

function backgroundsByFault(network: Network): ReadonlyMap<string, FaultBackground> {
	const links = workingLinks(network).length;
	const other = hasNodeWithoutRack(network) ? 'another network' : 'other switches';
	const addLink = links < 2 ? `Add a second corosync link over ${other}. ` : '';
	const allLinks = links < 2 ? '' : ' on every corosync link';
	const pair = {
		how: `This takes a firewall rule or a duplicate address that blocks just that pair${allLinks}.`,
		helps: `${addLink}Change one link at a time. If it happens, stop corosync on one of the two.`,
	};
	const partition = {
		how: `This takes a cut duct, a switching loop or a wrong VLAN that separates running nodes${allLinks}.`,
		helps: `${addLink}Lay the links along separate routes, and change one at a time.`,
	};
	const silentCable = {
		how: `${SILENT_CABLE}, so the bond keeps using it.`,
		helps: `Use LACP with \`lacpRate: fast\`. ${SHUT_PORT}`,
	};
	const lacp = hasBondWithoutFastLacp(network, network.cables)
		? 'LACP with `lacpRate: fast`, '
		: '';
	const silentSwitch = {
		how: 'A firmware fault or a switching loop stops traffic while all links stay up, so nothing fails over by link state.',
		helps: `${addLink}Use ${lacp}spanning tree and storm control, and keep the corosync links on separate switches.`,
	};
	const hungNode = {
		how: 'A node stops answering without going down, as under memory pressure or with a hung disk.',
		helps:
			'Leave memory for the host, keep corosync’s disk apart from guests’ disks, and use a hardware watchdog.',
	};
	return new Map([
		['non-transitive-partition', pair],
		['partition', partition],
		['cable-cut', silentCable],
		['impairment', silentCable],
		['switch-hang', silentSwitch],
		['broadcast-storm', silentSwitch],
		['node-freeze', hungNode],
		['daemon-freeze', hungNode],
	]);
}
