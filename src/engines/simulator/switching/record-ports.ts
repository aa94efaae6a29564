/** Records which NICs of bonds and which ports of spanning trees forward. Whether users reach their guests is traced over those. */
import {portKey} from '../../../model/network/queries/lookup.ts';
import {speakingBridges} from '../../../model/network/queries/spanning-tree.ts';
import type {Happening} from '../../interface/history.types.ts';
import type {World} from '../world.ts';

type PortEvent = Extract<Happening, {kind: 'bond-port' | 'bridge-port'}>;

/** Records every port, because a scenario's history is read without what came before it. */
export function beginRecordingPorts(world: World): void {
	world.switching.recordedPorts = new Map();
	recordPorts(world);
}

/** Call it after bonds or bridges have changed. What begins to forward comes first, so that a hand-over shows no gap. */
export function recordPorts(world: World): void {
	const {recordedPorts} = world.switching;
	if (recordedPorts === null) {
		return;
	}
	const ports = [...bondPorts(world), ...bridgePorts(world)];
	for (const event of ports.sort((a, b) => Number(forwards(b)) - Number(forwards(a)))) {
		const key = portKey({device: event.node, port: event.port});
		if (recordedPorts.get(key) !== event.state) {
			recordedPorts.set(key, event.state);
			world.journal.record({...event, isSimulated: true});
		}
	}
}

const forwards = ({state}: PortEvent): boolean => state === 'attached' || state === 'forwarding';

function bondPorts({switching}: World): readonly PortEvent[] {
	return switching.bonds.flatMap(
		({
			bond: {
				device: {device},
				stack,
				nics,
				inUse,
			},
		}) => {
			const {name = null} = device.ports.find(({over}) => over === stack) ?? {};
			return nics.map(nic => ({
				kind: 'bond-port',
				node: device.id,
				bond: device.kind === 'server' ? name : null,
				port: nic.name,
				state: nic.isStaleAtSwitch || inUse.includes(nic) ? 'attached' : 'detached',
			}));
		},
	);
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
