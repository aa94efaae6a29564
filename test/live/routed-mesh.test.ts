/** Three servers cabled to each other, without a switch: FRR finds the way over the third one when a cable fails. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {liveLab} from '../../src/app/node.ts';
import {cableId, deviceId, type DeviceId} from '../../src/core/ids.ts';
import {chaos} from '../_support/chaos.ts';
import {noteIfInconclusive} from '../_support/inconclusive.ts';
import {whatHappened} from '../_support/what-happened.ts';
import {openLab} from './_support/lab.ts';
import {pings} from './_support/on-device.ts';

const OPENFABRIC = readFileSync(
	new URL('../../../test/fixtures/designs/routed-mesh.yaml', import.meta.url),
	'utf8',
);
const OSPF = OPENFABRIC.replace('openfabric', 'ospf').replace(
	'helloMultiplier: 3',
	'deadInterval: 3s',
);
const [N1, N2, N3] = [deviceId('n1'), deviceId('n2'), deviceId('n3')];

for (const [protocol, text] of Object.entries({OpenFabric: OPENFABRIC, OSPF})) {
	test.serial(`${protocol} leads around a lost and a silent cable, and nobody leaves`, async t => {
		await using lab = await openLab(loadNetwork(text, 'routed-mesh.yaml'));
		const {engine} = lab;
		t.true(await lab.isWhole());
		/** Whether packets for the peer are given to the next server. */
		const goes = (node: DeviceId, peer: DeviceId, next: DeviceId): boolean => {
			const last = engine
				.history()
				.findLast(event => event.kind === 'route' && event.node === node && event.peer === peer);
			return last?.kind === 'route' && last.via === next;
		};
		const waitFor = async (title: string, holds: () => boolean): Promise<void> => {
			const startMs = engine.nowMs();
			t.is(await engine.waitFor({title, holds}, 60_000), 'met', title);
			t.log(`${title} after ${(engine.nowMs() - startMs).toFixed(0)} ms`);
		};
		const isDirect = (): boolean =>
			[N1, N2, N3].every(a => [N1, N2, N3].every(b => a === b || goes(a, b, b)));
		// A start keeps the processors so busy that a neighbour may have been given up meanwhile.
		await waitFor('every way is direct', isDirect);
		const begin = engine.history().length;
		for (const mode of ['no-carrier', 'silent'] as const) {
			// One failure at a time: knet takes a link back some pings after its route, and outages that touch add up.
			await engine.pass(lab.network.cluster?.totem.effectiveTokenMs ?? 0);
			await engine.apply('cut', [{kind: 'cut', cable: cableId('n1-n2'), direction: 'both', mode}]);
			await waitFor(`${mode}: both ends go over n3`, () => goes(N1, N2, N3) && goes(N2, N1, N3));
			t.true(await pings(lab, 'n1', '10.15.15.2'));
			await engine.heal('cut');
			await waitFor(`${mode}: the repaired cable is used`, isDirect);
		}
		const left = engine
			.history()
			.slice(begin)
			.filter(event => event.kind === 'membership' && event.members.length < 3);
		t.deepEqual(left, [], await whatHappened(lab.network, engine.history()));
	});
}

test.serial('corosync sees a cut of `ring:0`', async t => {
	const body = 'steps: [{fault: cable-cut, target: "ring:0"}]\nexpect: {quorate: none}';
	const {result} = await chaos(body, {design: OPENFABRIC, engine: liveLab});
	noteIfInconclusive(t, result);
	t.is(result.outcome, 'passed');
	t.deepEqual(
		result.scenarios[0]?.settled.map(node => node.running && node.members),
		[[1], [2], [3]],
	);
});
