/** The needed steps of a proof make the design ready, none is spare, and their drawbacks are reported. */
import {readdirSync, readFileSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {init} from '../../src/app/index.ts';
import {provenSteps} from '../judge/advice/_support/proof-laws.ts';

const shipped = ['topology', 'topology/gallery'].flatMap(folder =>
	readdirSync(folder)
		.filter(name => name.endsWith('.yaml'))
		.map(name => ({name, textOf: () => readFileSync(`${folder}/${name}`, 'utf8')})),
);

const HA = {purpose: 'company-ha', storage: 'zfs'} as const;

const drafts = (['wireguard', 'tinc', 'openvpn'] as const).flatMap(vpn =>
	(
		[
			{where: 'rented', nodes: 2},
			{where: 'rented', nodes: 2, ...HA},
			{where: 'rented', nodes: 3},
			{where: 'rented', nodes: 3, ...HA, storage: 'ceph'},
			{where: 'sites', nodes: 2, places: ['20km']},
			{where: 'sites', nodes: 3, places: ['20km'], ...HA},
		] as const
	).map(answers => ({
		name: `the draft for ${vpn} ${Object.values(answers).join(' ')}`,
		textOf: () => init({...answers, vpn}).text,
	})),
);

const promises = new Set<string>();

for (const {name, textOf} of [...shipped, ...drafts]) {
	test.serial(`the steps of ${name} keep the laws in the simulator`, async t => {
		t.timeout(600_000);
		// AVA hears of the tests before this one only when the event loop turns.
		await setImmediate();
		const {afterNeededSteps, broken} = await provenSteps(textOf());
		if (afterNeededSteps?.blocker === null) {
			promises.add(name);
			t.is(afterNeededSteps.evidence, 'simulated');
		}
		t.deepEqual(broken, []);
	});
}

test.serial('the promise is made for shipped designs and for drafts', t => {
	for (const designs of [shipped, drafts]) {
		t.true(designs.filter(({name}) => promises.has(name)).length >= 6);
	}
});
