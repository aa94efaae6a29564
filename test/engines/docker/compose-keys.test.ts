/** Single keys of a compose file, by which nodes could share what real servers do not. */
import test from 'ava';
import {RingproofError} from '../../../src/core/errors.ts';
import {deviceId} from '../../../src/core/ids.ts';
import {requireOwnPorts} from '../../../src/engines/docker/compose/compose.ts';
import {labProject} from '../../../src/engines/docker/compose/lab-project.ts';
import {parseProject} from '../../../src/engines/docker/compose/read-project.ts';
import {needsOwnHost, findComposeProblems} from '../../../src/engines/docker/compose/unhonoured.ts';

const [a, b] = [deviceId('a'), deviceId('b')];
const LABELS = {owner: 'lab'};

function opened(file: object, place: Record<string, readonly (typeof a)[]>) {
	const request = {file: 'compose.yaml', nodes: new Map(Object.entries(place))};
	const {nodes} = request;
	const project = parseProject(JSON.stringify(file), request);
	const places = new Map([a, b].map(node => [node, {networkMode: node, labels: LABELS}]));
	const {document} = labProject(project, {nodes, places, imagePrefix: 'own'});
	return {request, project, ...document, problems: findComposeProblems(project, nodes)};
}

test('a service mounts its node’s volume, and an external one stays without the labels by which the lab removes its own', t => {
	const long = {type: 'volume', source: 'own', target: '/long'};
	const {services, volumes} = opened(
		{
			services: {db: {volumes: ['own:/short:ro', long, 'kept:/kept', '/srv:/srv']}},
			volumes: {own: {name: 'fixed'}, kept: {external: true, name: 'real'}},
		},
		{db: [a, b]},
	);
	for (const node of [a, b]) {
		t.deepEqual(services[`db.${node}`]?.['volumes'], [
			`own.${node}:/short:ro`,
			{...long, source: `own.${node}`},
			'kept:/kept',
			'/srv:/srv',
		]);
	}
	t.deepEqual(volumes, {
		'own.a': {labels: LABELS},
		'own.b': {labels: LABELS},
		kept: {external: true, name: 'real'},
	});
});

test('a service shares the processes of another on each of its nodes, or is refused', t => {
	const file = {services: {db: {}, agent: {pid: 'service:db', ipc: 'private'}}};
	const together = opened(file, {db: [a, b], agent: [a, b]});
	t.deepEqual(together.problems, []);
	t.like(together.services['agent.b'], {pid: 'service:db.b', ipc: 'private'});
	t.like(opened(file, {db: [a], agent: [a, b]}).problems, [{code: 'compose-key'}]);
});

test('a service waits for what it links to, and for a list of dependencies', t => {
	const web = {links: ['db:store'], depends_on: ['cache']};
	const {services} = opened({services: {db: {}, cache: {}, web}}, {db: [a], cache: [b], web: [b]});
	const started = {condition: 'service_started'};
	t.deepEqual(services['web.b']?.['depends_on'], {'db.a': started, 'cache.b': started});
});

test('two services may have one port only on different nodes', t => {
	const file = {services: {one: {ports: ['8080:80']}, two: {ports: [80]}}};
	const placing = (two: typeof a) => () => {
		const {project, request} = opened(file, {one: [a], two: [two]});
		requireOwnPorts(project, request);
	};
	t.notThrows(placing(b));
	t.throws(placing(a), {instanceOf: RingproofError});
});

test('only a read-only /etc is in the way of the nodes’ names', t => {
	const refused = (mount: string) =>
		opened({services: {db: {volumes: [mount]}}}, {db: [a]}).problems.length;
	t.deepEqual(['/srv:/etc:ro', '/srv:/etc:rw', '/srv:/srv:ro'].map(refused), [1, 0, 0]);
});

test('a read-only service, and one with a host name on a single node, need a host of their own', t => {
	const services = {plain: {}, sealed: {read_only: true}, named: {hostname: 'one'}};
	const read = Object.values(opened({services}, {}).project.services);
	t.deepEqual(
		read.map(service => [needsOwnHost(service, [a]), needsOwnHost(service, [a, b])]),
		[
			[false, false],
			[true, true],
			[true, false],
		],
	);
});
