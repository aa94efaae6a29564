/** How a silent fault comes about depends on the cable that has it. */
import test from 'ava';
import {openDesign} from '../../../src/app/design/design.ts';
import {init} from '../../../src/app/index.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {explainFaultOrigin} from '../../../src/outcome/words/fault-origin.ts';

function originOfCut(text: string, mode = 'silent'): string {
	const {network} = openDesign(text);
	const cable = network.cables.find(({id}) => id.includes('node1'))?.id;
	const effects = [{kind: 'cut', cable, direction: 'both', mode}];
	const run = {events: [{kind: 'fault', fault: 'cable-cut', effects}]} as unknown as ScenarioRun;
	return explainFaultOrigin(network, run);
}

test('a rented server’s line fails at the provider, and an own cable in its parts', t => {
	t.regex(originOfCut(init({where: 'rented'}).text), /provider/);
	t.regex(originOfCut(init({network: 'redundant'}).text), /transceiver/);
});

test('a cut that takes the link down is no silent fault', t => {
	t.notRegex(originOfCut(init({network: 'redundant'}).text, 'no-carrier'), /link stays up/);
});
