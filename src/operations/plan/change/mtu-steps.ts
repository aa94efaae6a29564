/**
 * The steps that change an MTU. No cable may pass less than the servers send, so servers lower their MTU before the
 * switches, and raise it after them.
 */
import {chunk} from 'es-toolkit/array';
import {PING_HEADERS_BYTES} from '../../../core/address-family.ts';
import {groupBy, groupsOf} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {shellLine} from '../../../core/shell-line.ts';
import type {Network, Port} from '../../../model/network/network.types.ts';
import {lookupOf, portKey, serversOf} from '../../../model/network/queries/lookup.ts';
import {subnetOf} from '../../../model/network/subnet.ts';
import {SCENARIO_LIMITS} from '../../../engines/scenario/limits.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import type {Commands, PlanStep, ScenarioStep} from '../../procedures/step.types.ts';
import {asRanges, runOn, instruction, manualStep} from '../../procedures/shell.ts';
import {permanentLines, permanentText, pingLoop} from '../../procedures/health.ts';
import {runEach, formatNameRanges, sentences} from '../../procedures/blocks.ts';
import type {DesignDifference} from './differences.ts';
import {type ChangeScope, withPortsBeneath} from './scope.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';

type Sizes = {readonly fromBytes: number; readonly toBytes: number};
type PortChange = Sizes & {readonly device: DeviceId; readonly port: Port};
type CableChange = Sizes & {readonly cable: string; readonly owners: readonly string[]};

type Fault = ScenarioStep & {readonly id: string};

/**
 * Plans the MTU changes. The simulated network has the larger MTU everywhere, so a fault stands for the smaller one.
 * Lowering an MTU starts that fault, and raising it ends the fault.
 */
export function mtuSteps(
	scope: ChangeScope,
	differences: readonly DesignDifference[],
): {readonly before: readonly ScenarioStep[]; readonly steps: readonly PlanStep[]} {
	const written = differences.filter(({kind}) => kind === 'mtu');
	const ports = written.length === 0 ? [] : portChanges(scope);
	const cables = cableChanges(scope, written);

	const isRaised = (sizes: Sizes): boolean => !isLowered(sizes);
	return {
		before: [...portFaults(ports.filter(isRaised)), ...cableFaults(cables.filter(isRaised))],
		steps: [
			...serverStep(scope, ports.filter(isLowered)),
			...switchStep(cables.filter(isLowered)),
			...switchStep(cables.filter(isRaised)),
			...serverStep(scope, ports.filter(isRaised)),
		],
	};
}

function portChanges({old, next}: ChangeScope): readonly PortChange[] {
	const {ports} = lookupOf(old);
	return serversOf(next)
		.flatMap(({id: device, ports: serverPorts}) =>
			serverPorts.map(port => ({
				device,
				port,
				fromBytes: ports.get(portKey({device, port: port.name}))?.mtuBytes ?? port.mtuBytes,
				toBytes: port.mtuBytes,
			})),
		)
		.filter(({port, fromBytes, toBytes}) => port.overlay === null && fromBytes !== toBytes);
}

/** Returns the cables whose own MTU, or whose switch's MTU, changes. */
function cableChanges(
	{old, next}: ChangeScope,
	written: readonly DesignDifference[],
): readonly CableChange[] {
	const named = (section: string) =>
		written.filter(({path}) => path[0] === section).map(({path}) => path[1] ?? '');
	return next.cables.flatMap(({id, a, b, impairment}) => {
		const switches = named('switches').filter(name => name === a.device || name === b.device);
		const owners = [...switches, ...named('cables').filter(name => name === id)];
		const fromBytes = old.cables.find(cable => cable.id === id)?.impairment.aToB.mtuBytes;
		return owners.length === 0 || fromBytes === undefined
			? []
			: {cable: id, owners, fromBytes, toBytes: impairment.aToB.mtuBytes};
	});
}

const isLowered = ({fromBytes, toBytes}: Sizes): boolean => toBytes < fromBytes;

const smaller = ({fromBytes, toBytes}: Sizes): number => Math.min(fromBytes, toBytes);

const idOf = (sizes: Sizes, what: string): string =>
	`mtu-${sizes.fromBytes}-${sizes.toBytes}-${what}`;

function portFaults(changes: readonly PortChange[]): readonly Fault[] {
	return [...groupBy(changes, change => idOf(change, change.port.name))].map(([id, sameFault]) => ({
		fault: 'interface-mtu',
		target: asRanges(devicesOfEnds(sameFault)).map(name => `node:${name}`),
		interface: sameFault[0].port.name,
		mtu: smaller(sameFault[0]),
		id,
	}));
}

function cableFaults(changes: readonly CableChange[]): readonly Fault[] {
	const changed = changes.filter(({fromBytes, toBytes}) => fromBytes !== toBytes);
	return [...groupBy(changed, change => idOf(change, 'cables'))].flatMap(([id, cableGroup]) =>
		chunk(cableGroup, SCENARIO_LIMITS.targets).map((some, part) => ({
			fault: 'impairment',
			target: some.map(({cable}) => `cable:${cable}`),
			mtu: smaller(cableGroup[0]),
			id: part === 0 ? id : `${id}-${part}`,
		})),
	);
}

function scenarioOf(sizes: Sizes, faults: readonly Fault[]): readonly ScenarioStep[] {
	return [
		...(isLowered(sizes) ? faults : faults.map(({id}) => ({heal: id}))),
		{expect: {mtu: 'fits'}},
	];
}

function switchStep(changes: readonly CableChange[]): readonly PlanStep[] {
	const [first] = changes;
	if (first === undefined) {
		return [];
	}
	const names = formatNameRanges(changes.flatMap(({owners}) => owners));
	const verb = isLowered(first) ? 'Lower' : 'Raise';
	return [
		manualStep({
			title: `${first.toBytes === first.fromBytes ? 'Set' : verb} the MTU of ${names}`,
			text:
				'Use the values of the new design, with the vendor’s commands. ' +
				'Some switches count the Ethernet header too, and some restart a port for this: change one at a time.',

			check: instruction('Every port shows the new MTU, and has its link.'),
			wayBack: instruction('Set the old MTU again. No switch may pass less than the servers send.'),
			scenario: scenarioOf(first, cableFaults(changes)),
		}),
	];
}

function serverStep({old, next}: ChangeScope, changes: readonly PortChange[]): readonly PlanStep[] {
	const [first] = changes;
	if (first === undefined) {
		return [];
	}

	const shown = blocks(changes, (deviceChanges, device) => [
		...deviceChanges.map(({port}) => shellLine(['ip', 'link', 'show', 'dev', port.name])),
		...permanentLines(next, {device, ports: deviceChanges.map(({port}) => port.name)}, 'mtu'),
	]);
	const hasStorage = sharedStores(old).length > 0;
	return [
		{
			title: `${isLowered(first) ? 'Lower' : 'Raise'} the MTU on ${formatNameRanges(devicesOfEnds(changes))}`,
			text: sentences(
				isLowered(first) &&
					'Run this on all of them in quick succession: large packets to a server that has the new MTU are lost until the sender has it too.',
				'Write it into the permanent network configuration too.',
			),
			commands: setMtu(next, changes),
			// Pings of a lower size also pass between servers that still have the old MTU.
			check: instruction(
				`Every interface shows the new \`mtu\`, and packets of the full size get through.${permanentText(shown, 'mtu')}`,
				[...shown, ...fullSizePings(changes)],
			),
			wayBack: instruction(
				'Set the old MTU again, while the switches pass it, and write it into the permanent network configuration.',
				setMtu(
					next,
					changes.map(change => ({
						...change,
						fromBytes: change.toBytes,
						toBytes: change.fromBytes,
					})),
				),
			),
			durationMs: 60_000,
			cost:
				isLowered(first) && hasStorage
					? {
							consequence: 'interrupted',
							text:
								'Open storage connections keep their segment size. ' +
								'Writes to a server that has the new MTU can stall until the sender has it too. This is not simulated.',
						}
					: null,
			scenario: scenarioOf(first, portFaults(changes)),
		},
	];
}

/** Groups the commands into blocks. Servers with the same lines share one. */
function blocks(
	changes: readonly PortChange[],
	linesOf: (deviceChanges: readonly PortChange[], device: DeviceId) => readonly string[],
): readonly Commands[] {
	const byServer = groupBy(changes, ({device}) => device);
	return runEach([...byServer.keys()], device => linesOf(byServer.get(device) ?? [], device));
}

/** Sets the MTUs in an order in which no interface ever has a larger one than those beneath it. */
function setMtu(network: Network, changes: readonly PortChange[]): readonly Commands[] {
	const rank = ({device, port, fromBytes, toBytes}: PortChange): number =>
		Math.sign(toBytes - fromBytes) * withPortsBeneath(network, {device, port: port.name}).length;
	return blocks(changes, deviceChanges =>
		deviceChanges
			.toSorted((a, b) => rank(a) - rank(b))
			.map(({port, toBytes}) =>
				shellLine(['ip', 'link', 'set', 'dev', port.name, 'mtu', String(toBytes)]),
			),
	);
}

/** Returns full-size pings between the changed servers of each subnet. */
function fullSizePings(changes: readonly PortChange[]): readonly Commands[] {
	const ends = changes.flatMap(change =>
		change.port.addresses.map(address => ({...change, address})),
	);
	return groupsOf(ends, ({address}) => subnetOf(address)).flatMap(subnetEnds => {
		const bytes =
			Math.min(...subnetEnds.map(({toBytes}) => toBytes)) -
			PING_HEADERS_BYTES[subnetEnds[0].address.family];
		return runOn(
			devicesOfEnds(subnetEnds),
			pingLoop(
				subnetEnds.map(({address}) => address.address),
				`-M do -s ${bytes} `,
			),
		);
	});
}
