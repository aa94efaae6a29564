/** A stand-in for the live lab in tests of what a proof does around it. */
import {labNetwork} from '../../src/engines/docker/lab-network.ts';
import {listUnsupportedInAnyLab} from '../../src/engines/docker/unsupported.ts';
import type {Engine, EngineOptions} from '../../src/engines/interface/engine.types.ts';
import {createSimulator} from '../../src/engines/simulator/simulator.ts';

/** The simulator with what a lab has: no HA manager, and no DRBD. */
export function labLike(options: EngineOptions): Engine {
	const network = labNetwork(options.network);
	const services = network.workload.services.map(one => ({...one, highlyAvailable: false}));
	return {
		...createSimulator({
			...options,
			network: {...network, workload: {...network.workload, services}},
		}),
		kind: 'docker',
		evidence: 'measured',
		lacks: () => Promise.resolve(listUnsupportedInAnyLab(options.network)),
	};
}
