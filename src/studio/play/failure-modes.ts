/** Every way in which something on the page can be broken, as the steps that a scenario would take. */
import {difference, uniq} from 'es-toolkit/array';
import {clusterDaemons, isHaManaged} from '../../engines/interface/cluster-daemons.ts';
import {workloadDaemons} from '../../engines/interface/workload-daemons.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import type {Device, Network} from '../../model/network/network.types.ts';
import {haManagerOf} from '../../model/network/queries/moved-guests.ts';
import {hasDaemon} from '../../model/overlays/index.ts';
import {nodesOf} from '../../model/workload/participants.ts';
import {deviceOf, memberIds} from '../../model/network/queries/lookup.ts';
import {findCombination} from '../../outcome/catalogue/combine.ts';
import type {FaultStep} from '../../outcome/catalogue/failure.types.ts';
import {findFailure, tableFailuresOf} from '../../outcome/catalogue/failures.ts';
import {failureStep, unplugStep} from '../../outcome/catalogue/steps.ts';
import {keepLinksUp} from '../../outcome/catalogue/silent.ts';
import type {SilentRow} from '../../outcome/row.schema.ts';

/** A fault step, without the id by which it is later repaired. */
export type HarmfulStep = {
	readonly fault: string;
	readonly target: string | readonly string[];
} & Readonly<Record<string, unknown>>;

/** One way to fail. It has several simultaneous steps if different kinds of parts fail together. */
export type FailureMode = {readonly title: string; readonly harms: readonly HarmfulStep[]};

export type ClickablePart = {
	readonly kind: Device['kind'] | 'cable' | 'tunnel';
	readonly id: string;
};

const written = ({fault, target, params}: FaultStep): HarmfulStep => ({fault, target, ...params});

const cut = (cable: string): HarmfulStep => written(unplugStep(cable));

/** Returns the plainest fault of a device. */
function outageOf(network: Network, id: string): HarmfulStep {
	const device = network.devices.find(candidate => candidate.id === id);
	return device === undefined || device.kind === 'server'
		? {fault: 'node-kill', target: `node:${id}`}
		: written(failureStep(device));
}

/** Lists all failure modes of a part, starting with the plainest. */
export function listFailureModes(network: Network, part: ClickablePart): readonly FailureMode[] {
	const plain = outageOf(network, part.id);
	switch (part.kind) {
		case 'cable':
			return cableWays(network, part.id);
		case 'tunnel':
			return tunnelWays(network, part.id);
		case 'server':
			return serverWays(network, part.id, plain);
		case 'switch':
		case 'router':
			return [
				{title: part.kind === 'switch' ? 'No power' : 'Outage', harms: [plain]},
				...(plain.fault === 'switch-down'
					? [
							{title: 'Reboots', harms: [{...plain, fault: 'switch-restart'}]},
							{title: 'Hangs', harms: [{...plain, fault: 'switch-hang'}]},
						]
					: []),
				{
					title: 'Blocks multicast',
					harms: [{fault: 'multicast-block', target: plain.target}],
				},
			];
	}
}

function serverWays(network: Network, node: string, plain: HarmfulStep): readonly FailureMode[] {
	return [
		{title: 'No power', harms: [plain]},
		...(isOneOfSeveralNodes(network, node)
			? [{title: 'Cut off from the others', harms: [{...plain, fault: 'partition'}]}]
			: []),
		// Only a BMC tells a crash from a power loss.
		...(network.cluster?.fencing?.devices.some(
			({member, sharesPower}) => member === node && sharesPower,
		) === true
			? [{title: 'Crashed', harms: [{...plain, fault: 'node-crash'}]}]
			: []),
		{title: 'Shut down cleanly', harms: [{...plain, fault: 'node-stop'}]},
		{title: 'Frozen', harms: [{...plain, fault: 'node-freeze'}]},
		...(network.devices.some(({id}) => id === node && isHaManaged(network, id))
			? [{title: 'In maintenance', harms: [{...plain, fault: 'node-maintenance'}]}]
			: []),
		...daemonWays(network, node),
		...nicHarms(network, node),
	];
}

function cableWays({cables}: Network, id: string): readonly FailureMode[] {
	const cable = cables.find(candidate => candidate.id === id);
	const target = `cable:${id}`;
	return cable === undefined
		? []
		: [
				{title: 'Cut', harms: [cut(id)]},
				{
					title: `Nothing gets to ${cable.b.device}`,
					harms: [{fault: 'cable-cut', target, direction: 'aToB'}],
				},
				{
					title: `Nothing gets to ${cable.a.device}`,
					harms: [{fault: 'cable-cut', target, direction: 'bToA'}],
				},
				{title: 'Blocks multicast', harms: [{fault: 'multicast-block', target}]},
			];
}

const isOneOfSeveralNodes = (network: Network, id: string): boolean =>
	nodesOf(network).length > 1 && nodesOf(network).some(node => node === id);

/** A larger mesh offers no route of a single pair. */
const ROUTES_MAX = 6;

function tunnelWays({overlays}: Network, id: string): readonly FailureMode[] {
	const target = `overlay:${id}`;
	return overlays
		.filter(overlay => overlay.id === id)
		.flatMap(overlay => [
			{
				title: 'Down',
				harms: [
					hasDaemon(overlay)
						? {fault: 'daemon-kill', target, daemon: 'overlay'}
						: {fault: 'interface-down', target},
				],
			},
			...(overlay.tunnels.length > ROUTES_MAX ? [] : overlay.tunnels).map(({a, b}) => ({
				title: `No route ${a}–${b}`,
				harms: [{fault: 'route-loss', target: [`node:${a}`, `node:${b}`]}],
			})),
			{title: 'Blocks multicast', harms: [{fault: 'multicast-block', target}]},
		]);
}

function daemonWays(network: Network, id: string): readonly FailureMode[] {
	const device = network.devices.find(candidate => candidate.id === id);
	const inTunnels = network.overlays.some(
		overlay => hasDaemon(overlay) && overlay.members.some(member => member.device === id),
	);
	const daemons = [
		...(device === undefined
			? []
			: [...clusterDaemons(network, device.id), ...workloadDaemons(network, device.id)]),
		...(device !== undefined && isHaManaged(network, device.id) ? [haManagerOf(network)] : []),
		...(inTunnels ? ['overlay'] : []),
	];
	// Mounts and floating addresses have their own processes, which no fault targets.
	return daemons
		.filter(daemon => !daemon.includes(':'))
		.map(daemon => ({
			title: `${daemon === 'overlay' ? 'Tunnel daemon' : daemon} crashed`,
			harms: [{fault: 'daemon-kill', target: `node:${id}`, daemon}],
		}));
}

/** Lists a failure for each cabled NIC. A dead NIC has the same effect as cutting its cable. */
function nicHarms({devices}: Network, id: string): readonly FailureMode[] {
	const ports = devices.find(candidate => candidate.id === id)?.ports ?? [];
	return ports.flatMap(({name, cable}) =>
		cable === null ? [] : [{title: `NIC ${name} dead`, harms: [cut(cable)]}],
	);
}

/** Lists the failures of sites and shared risks. */
export function listSharedFailureModes(network: Network): readonly FailureMode[] {
	const sites = uniq(nodesOf(network).flatMap(node => deviceOf(network, node).site ?? []));
	return [
		...tableFailuresOf(network)
			.filter(({kind}) => kind === 'site' || kind === 'shared-risk')
			.map(({title, steps}) => ({title, harms: steps.map(written)})),
		...(sites.length > 1 ? sites : []).map(site => ({
			title: `${site} is cut off`,
			harms: [{fault: 'partition', target: `site:${site}`}],
		})),
	];
}

/** Returns the steps that play a row of the failure table, or none if the page cannot play it. */
export function listStepsOfFailure(network: Network, id: string): readonly HarmfulStep[] {
	const failure = findFailure(network, id) ?? findCombination(network, id);
	return failure?.steps.map(written) ?? coldStartHarms(network, id);
}

/** Returns the steps that play the row of a cable or a switch that fails with its links up. */
export function listSilentSteps(network: Network, {id, silent}: SilentRow): readonly HarmfulStep[] {
	const failure = findFailure(network, id);
	const steps = failure ? keepLinksUp(network, failure).steps.map(written) : [];
	return silent.way === 'one-way-cable' ? steps.map(step => ({...step, direction: 'aToB'})) : steps;
}

/** A power cut for all nodes, after which the one that the row names stays away. */
function coldStartHarms({cluster}: Network, id: string): readonly HarmfulStep[] {
	if (!isOfKind(id, 'cold-start')) {
		return [];
	}
	const members = memberIds({cluster});
	const missing = members.filter(member => id === `cold-start:${member}`);
	const others = difference(members, missing);
	return [
		...missing.map(member => ({fault: 'node-kill', target: `node:${member}`})),
		{fault: 'node-kill', target: others.map(member => `node:${member}`), for: '10s'},
	];
}
