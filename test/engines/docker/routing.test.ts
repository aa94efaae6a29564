/** What the lab tells FRR, and what it reads from the kernel's routes. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {deviceId} from '../../../src/core/ids.ts';
import {deviceSteps} from '../../../src/engines/docker/addressing.ts';
import {formatFrrConf} from '../../../src/engines/docker/routing/frr-conf.ts';
import {routeReader} from '../../../src/engines/docker/routing/route-log.ts';

const TEXT = readFileSync(
	new URL('../../../../test/fixtures/designs/routed-mesh.yaml', import.meta.url),
	'utf8',
);
const network = loadNetwork(TEXT, 'routed-mesh.yaml');

test('each server has a name of its own in OpenFabric, and the design’s timers', t => {
	const texts = (network.routing?.servers ?? []).map(server =>
		network.routing === null ? '' : formatFrrConf(network.routing, server),
	);
	t.is(new Set(texts.map(text => /net (\S+)/.exec(text)?.[1])).size, 3);
	t.true(
		texts[0]?.includes(
			'interface eth1\n ip router openfabric 1\n openfabric hello-interval 1\n openfabric hello-multiplier 3\n',
		),
	);
});

test('fixed routes lead to each neighbour by the card between them', t => {
	const text = TEXT.replace(/\n\s+hello\w+: \w+/g, '').replace('openfabric', 'static');
	const fixed = loadNetwork(text, 'routed-mesh.yaml');
	const [first] = fixed.devices;
	const steps = first === undefined ? [] : deviceSteps(fixed, first);
	t.deepEqual(
		steps.map(({words}) => words.join(' ')).filter(words => words.startsWith('route')),
		[
			'route replace 10.15.15.2 dev eth1 src 10.15.15.1',
			'route replace 10.15.15.3 dev eth2 src 10.15.15.1',
		],
	);
});

test('a new route and a lost one are reported with the neighbour that they lead over', t => {
	const read = routeReader(network, deviceId('n1'));
	const line = '10.15.15.2 nhid 14 via 10.15.15.3 dev eth2 proto openfabric metric 20 onlink';
	const route = {kind: 'route', node: 'n1', peer: 'n2'};
	const happeningOf = (text: string): unknown => read(text)?.happening;
	t.deepEqual(happeningOf(`[2026-12-21T08:52:31.704133] ${line}`), {...route, via: 'n3'});
	t.deepEqual(happeningOf(`[2026-12-21T08:52:35.120450] Deleted ${line}`), {...route, via: null});
	t.is(read('[2026-12-21T08:52:35.120450] 10.1.0.0/24 dev eth0 scope link'), null);
});

test('over IPv6 the routers are numbered, and a link-local next hop is the neighbour on its cable', t => {
	const six = loadNetwork(TEXT.replaceAll(/10\.15\.15\.(\d)/g, "'fd00:$1::1'"), 'routed-mesh.yaml');
	const {routing} = six;
	const texts = routing?.servers.map(server => formatFrrConf(routing, server)) ?? [];
	t.deepEqual(
		texts.map(text => /net (\S+)/.exec(text)?.[1]),
		[1, 2, 3].map(number => `49.0001.0000.0000.000${number}.00`),
	);
	const line = 'fd00:2::1 nhid 14 via fe80::1 dev eth2 proto openfabric metric 20 pref medium';
	t.like(routeReader(six, deviceId('n1'))(`[2026-12-21T08:52:31.704133] ${line}`)?.happening, {
		peer: 'n2',
		via: 'n3',
	});
});
