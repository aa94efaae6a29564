/** How a silent fault comes about depends on the cable that has it. */
import test from 'ava';
import {init, openDesign} from '../../../src/app/index.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {explainFaultOrigin} from '../../../src/judge/impact/changes/beyond-required.ts';

function originOfSilentCable(text: string): string {
	const {network} = openDesign(text);
	const cable = network.cables.find(({id}) => id.includes('node1'))?.id;
	const effects = [{kind: 'cut', cable, direction: 'both', mode: 'silent'}];
	const run = {events: [{kind: 'fault', fault: 'cable-cut', effects}]} as unknown as ScenarioRun;
	return explainFaultOrigin(network, run);
}

test('a rented server’s line fails at the provider, and an own cable in its parts', t => {
	t.regex(originOfSilentCable(init({where: 'rented'}).text), /provider/);
	t.regex(originOfSilentCable(init({network: 'redundant'}).text), /transceiver/);
});
