import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import {createPrng} from '../../../src/core/prng.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {createFabric, fabricDeviceOf, setLines} from '../../../src/engines/simulator/net/fabric.ts';
import {versionBetween} from '../../../src/engines/simulator/net/route-versions.ts';
import {companyDesign} from '../../_support/company-design.ts';

const network = loadNetwork(companyDesign(3, 3), 'company.yaml');

/** Whether a cut of the cable outdates the route between these servers. */
function outdates(cable: string, from: string, to: string): boolean {
	const fabric = createFabric(network, createPrng(1, 'wires'), 1);
	const version = () =>
		versionBetween(
			fabric,
			fabricDeviceOf(fabric, deviceId(from)),
			fabricDeviceOf(fabric, deviceId(to)),
		);
	setLines(fabric, [], 0);
	const before = version();
	const cut: Effect = {kind: 'cut', cable: cableId(cable), direction: 'both', mode: 'no-carrier'};
	setLines(fabric, [cut], 0);
	return version() !== before;
}

test('a cut of a server’s cable outdates the routes from and to that server only', t => {
	t.true(outdates('node1-ring1', 'node1', 'node2'));
	t.true(outdates('node1-ring1', 'node2', 'node1'));
	t.false(outdates('node1-ring1', 'node2', 'node3'));
});

test('a cut between switches outdates every route', t => {
	t.true(outdates('peer1', 'node2', 'node3'));
});
