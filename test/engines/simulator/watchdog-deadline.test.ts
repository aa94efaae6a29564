import test from 'ava';
import {openDesign} from '../../../src/app/design/design.ts';
import {runDesign} from '../../../src/app/prove/prove.ts';
import {listResetNodes} from '../../../src/engines/interface/resets.ts';
import {shippedText} from '../../_support/networks.ts';

const SCENARIO = `schemaVersion: 2
steps:
  - {fault: cable-cut, target: "cable:node3-switch2", mode: no-carrier, id: cut}
  - {heal: cut, at: 34ms}
  - {fault: daemon-kill, target: "node:node1", daemon: pve-ha-manager, at: 40715ms}
  - {wait: settled}
expect: {services: running}
`;

test('a watchdog whose deadline lies between two ticks of the clock resets its node', async t => {
	const {found} = await runDesign(openDesign(shippedText('tap-overlay')), {
		scenario: SCENARIO,
		seeds: 1,
	});
	t.like(found.runs, [{status: 'completed', reason: null}]);
	t.deepEqual(listResetNodes(found.runs[0]?.events ?? []), ['node1'] as unknown);
});
