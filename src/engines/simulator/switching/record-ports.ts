/** Records which NICs of bonds and which ports of spanning trees forward. Whether users reach their guests is traced over those. */
import {isCarrying} from '../../../model/cluster/layer2/lacp.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import {speakingBridges} from '../../../model/network/queries/spanning-tree.ts';
import type {Happening} from '../../interface/history.types.ts';
import type {World} from '../world.ts';
import type {BondNode} from './switching.types.ts';

type PortEvent = Extract<Happening, {kind: 'bond-port' | 'bridge-port'}>;

/** Records every port, because a scenario's history is read without what came before it. */
export function beginRecordingPorts(world: World): void {
	world.switching.recordedPorts = new Map();
	recordPorts(world);
}

/** Call it after bonds or bridges have changed. */
export function recordPorts(world: World): void {
	record(world, [
		...world.switching.bonds.flatMap(node => bondPorts(world, node)),
		...bridgePorts(world),
	]);
}

/** Call it after LACP has changed at the far end of a cable that the bond has given up. */
export function recordBond(world: World, node: BondNode): void {
	record(world, bondPorts(world, node));
}

/** What begins to forward comes first, so that a hand-over shows no gap. */
function record({switching: {recordedPorts}, journal}: World, ports: readonly PortEvent[]): void {
	if (recordedPorts === null) {
		return;
	}
	for (const event of ports.toSorted((a, b) => Number(forwards(b)) - Number(forwards(a)))) {
		const key = portKey({device: event.node, port: event.port});
		if (recordedPorts.get(key) !== event.state) {
			recordedPorts.set(key, event.state);
			journal.record({...event, isSimulated: true});
		}
	}
}

const forwards = ({state}: PortEvent): boolean => state === 'attached' || state === 'forwarding';

/** Each end of a cable stops sending by its own timer. Behind a one-way cut, the end that still hears the other goes on for 3 s more. */
function bondPorts({switching}: World, {bond, nics}: BondNode): readonly PortEvent[] {
	const {device} = bond.device;
	const {name = null} = device.ports.find(({over}) => over === bond.stack) ?? {};
	return nics.map(({nic, lacp}) => {
		const isLeaving =
			lacp !== null &&
			isCarrying(lacp.near) !== isCarrying(lacp.far) &&
			switching.recordedPorts?.get(portKey({device: device.id, port: nic.name})) === 'attached';
		return {
			kind: 'bond-port',
			node: device.id,
			bond: device.kind === 'server' ? name : null,
			port: nic.name,
			state: isLeaving || bond.inUse.includes(nic) ? 'attached' : 'detached',
		};
	});
}

function bridgePorts({network, fabric}: World): readonly PortEvent[] {
	return speakingBridges(network).flatMap(({name, ports}) =>
		ports.flat().map(ref => ({
			kind: 'bridge-port',
			node: ref.device,
			bridge: name,
			port: ref.port,
			state: fabric.blockedPorts.has(portKey(ref)) ? 'discarding' : 'forwarding',
		})),
	);
}
