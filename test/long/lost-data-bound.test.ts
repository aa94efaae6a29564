/** The forecast's lost data is a bound: no test of the same single failure loses more. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {listLostWrites} from '../../src/outcome/history/lost-writes.ts';
import {chaos} from '../_support/chaos.ts';
import {networkOf} from '../_support/networks.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {DRAWS} from './_draws.ts';
import {buildImpactTable} from '../../src/judge/impact/table.ts';
import {observationsOf} from '../../src/outcome/history/single-fault.ts';
import {dataLostMsOf, dataLostOf, disruptionsOf} from '../../src/outcome/disruptions.ts';

function faultOf(id: string): object | undefined {
	const [kind = '', name, daemon] = id.split(/[/:]/);
	return {
		server: {fault: 'node-kill', target: `node:${name}`},
		cable: {fault: 'cable-cut', target: id, mode: 'no-carrier'},
		switch: {fault: 'switch-down', target: id},
		daemon:
			daemon === 'corosync' ? {fault: 'daemon-kill', target: `node:${name}`, daemon} : undefined,
	}[kind];
}

for (let seed = 1701; seed < 1701 + DRAWS; seed += 1) {
	test.serial(`the lost data of design ${seed} is a bound`, async t => {
		t.timeout(600_000);
		await setImmediate();
		const design = realisticDesign(seed, {
			storage: seed % 3 === 0 ? 'drbd' : 'replicated',
			nodes: 2 + (seed % 2),
			guests: 3,
			hasHa: true,
			hasQdevice: seed % 2 === 0,
			hasRules: false,
			memory: 'ample',
		}).replace(/( +)quorum: (majority|off)/, '$&\n$1protocol: A');
		const network = networkOf(design);
		const rows = buildImpactTable(network, []) ?? [];
		const bodies = rows
			.flatMap(({id}) => faultOf(id) ?? [])
			.map(fault => `steps: ${JSON.stringify([fault, {wait: '6min'}])}\nexpect: {dataLostMax: 1d}`);
		const {runs} = await chaos(bodies, {design, seed});
		const compared = observationsOf(network, runs).flatMap(({run, fault, failures, timeline}) =>
			rows
				.filter(({id}) => failures.includes(id))
				.flatMap(row =>
					listLostWrites(network, run)
						.filter(
							({failover}) => fault.fromMs <= failover.fromMs && failover.toMs <= timeline.repairMs,
						)
						.map(({name, lostMs}) => {
							const boundMs = dataLostMsOf(
								dataLostOf(disruptionsOf(row.outcome.disruptions, 'guests', name)),
							);
							return {id: row.id, name, lostMs, boundMs};
						}),
				),
		);
		t.not(compared.length, 0);
		t.deepEqual(
			compared.filter(({lostMs, boundMs}) => lostMs > boundMs),
			[],
		);
	});
}
