/** What helps against a silent fault depends on the cable that has it. */
import test from 'ava';
import {init, openDesign} from '../../../src/app/index.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {explainFaultBackground} from '../../../src/judge/impact/changes/beyond-required.ts';
import type {Network} from '../../../src/model/network/network.types.ts';

function helpsAgainstSilent(network: Network, name: RegExp): string {
	const cable = network.cables.find(({id}) => name.test(id))?.id;
	const effects = [{kind: 'cut', cable, direction: 'both', mode: 'silent'}];
	const run = {events: [{kind: 'fault', fault: 'cable-cut', effects}]} as unknown as ScenarioRun;
	return explainFaultBackground(network, run).helps;
}

for (const protocol of ['fc', 'iscsi'] as const) {
	test(`LACP is advised for a LAN cable, and not for a path of ${protocol}`, t => {
		const {network} = openDesign(init({network: 'redundant', storage: 'san', protocol}).text);
		t.regex(helpsAgainstSilent(network, /^node1-guests/), /LACP/);
		t.regex(helpsAgainstSilent(network, /^san1-/), /^Watch the error counters/);
	});
}

test('a rented server’s line is left to the provider', t => {
	const {network} = openDesign(init({where: 'rented'}).text);
	t.regex(helpsAgainstSilent(network, /node1/), /report it to the provider/);
});
