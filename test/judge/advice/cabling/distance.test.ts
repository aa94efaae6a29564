/** No repair shortens a distance. A radio or a power line gives way to a cable, and a new line follows those that are there. */
import test from 'ava';
import {check} from '../../../../src/app/index.ts';
import {repairsFor} from '../../../../src/judge/advice/index.ts';
import {NO_PROBLEM} from '../../../../src/judge/advice/_problems.ts';
import {
	cableAdvice,
	distanceAdvice,
} from '../../../../src/judge/checks/latency/_distance-advice.ts';
import {slowPathAdvice} from '../../../../src/judge/checks/latency/_speed-advice.ts';
import {listOpenFindings} from '../../../../src/judge/scoring/findings/read.ts';
import type {DesignSpec} from '../../../../src/model/design/design.types.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {addCable, addCableLike} from '../../../../src/model/edit/cables.ts';
import {addLink} from '../../../../src/model/edit/switches.ts';
import {networkOf} from '../../../_support/networks.ts';

type Places = readonly [string, string];

const HEAD =
	'schemaVersion: 1\nname: apart\nstack: {preset: proxmox-ve-9}\nrequirements: {purpose: home, maxRtt: 2ms}';

const sitesAt = (places?: Places): string =>
	`sites: {north: {${places ? `place: ${places[0]}` : ''}}, south: {${places ? `place: ${places[1]}` : ''}}}`;

const overLine = (line: string, places?: Places): string => `${HEAD}
${sitesAt(places)}
servers:
  n1: {site: north, interfaces: {eth0: {address: 10.0.0.1/24}}}
  n2: {site: south, interfaces: {eth0: {address: 10.0.0.2/24}}}
switches: {s1: {site: north}, s2: {site: south}}
cables:
  c1: {ends: [n1.eth0, s1]}
  c2: {ends: [n2.eth0, s2]}
  line: {ends: [s1, s2], ${line}}
`;

const overInternet = (uplink: string, places?: Places): string => `${HEAD}
${sitesAt(places)}
providers: {internet: {preset: internet}}
servers:
  n1: {site: north, interfaces: {eth0: {address: 198.51.100.10/24, gateway: 198.51.100.1}}}
  n2: {site: south, interfaces: {eth0: {address: 203.0.113.20/24, gateway: 203.0.113.1}}}
uplinks:
  u1: {from: n1.eth0, to: internet, ${uplink}}
  u2: {from: n2.eth0, to: internet, ${uplink}}
`;

const latencyFinding = (text: string) =>
	listOpenFindings(check(text).result).find(({id}) => id === 'ring-latency');

/** Everything that a design says about how long its lines take. */
const delaysOf = ({sites, cables, uplinks, providers}: DesignSpec): string =>
	JSON.stringify({sites, cables, uplinks, providers}, (key, value: unknown) =>
		['loss', 'rate'].includes(key) ? undefined : value,
	);

const STATED = 'oneWayDelay: 7ms, jitter: 1ms, loss: 2%, reverse: {oneWayDelay: 8ms, loss: 1%}';

for (const [what, text] of [
	['a stated line', overLine(STATED)],
	['a long fibre', overLine('length: 900km')],
	['a line between two places', overLine('rate: 1Gbit', ['fsn1', 'hel1'])],
	['stated uplinks', overInternet(STATED)],
	['DSL', overInternet('medium: dsl', ['gra', 'rbx'])],
] as const) {
	test(`over ${what}, the advice is to split the cluster, and no repair changes a delay`, t => {
		const [spec, network] = [specOf(text), networkOf(text)];
		const finding = latencyFinding(text);
		t.is(finding?.repair, undefined);
		t.is(cableAdvice(network), null);
		t.true(finding?.remedy?.endsWith(distanceAdvice(network) ?? '?'));
		for (const cause of [
			'ring-latency',
			'ring-jitter',
			'packet-loss',
			'figures-after-failure',
		] as const) {
			for (const {id, change} of repairsFor({spec, network}, {...NO_PROBLEM, cause})) {
				const draft = structuredClone(spec);
				change(draft);
				t.is(delaysOf(draft), delaysOf(spec), id);
			}
		}
	});
}

test('a power line between two rooms is replaced by a cable', t => {
	const text = overLine('medium: powerline, length: 20m');
	t.deepEqual(latencyFinding(text)?.repair, ['better-lines:cable']);
	t.not(cableAdvice(networkOf(text)), null);
	t.is(cableAdvice(networkOf(text)), slowPathAdvice(networkOf(text)));
});

test('a slow cable within a site is not blamed on the distance', t => {
	const text = overLine('length: 20m').replace('[n1.eth0, s1]', '$&, oneWayDelay: 5ms');
	t.is(distanceAdvice(networkOf(text)), null);
});

test('a new line between two sites takes the route of the one that is there, and no delay of its own', t => {
	for (const line of ['length: 12km, medium: wifi', 'oneWayDelay: 3ms', 'rate: 1Gbit']) {
		const text = overLine(line);
		const spec = specOf(text);
		addLink(spec, networkOf(text));
		addCable(spec, ['s1', 's2']);
		addCableLike(spec, ['s1', 's2'], spec.cables?.['line']);
		const routes = Object.values(spec.cables ?? {})
			.filter(({ends}) => ends.every(end => !end.includes('.')))
			.map(({oneWayDelay, length, medium}) => ({oneWayDelay, length, medium}));
		t.deepEqual(
			routes,
			Array.from({length: 4}, () => routes[0]),
			line,
		);
	}
});
