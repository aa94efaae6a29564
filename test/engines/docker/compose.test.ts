/** What the lab makes of a compose file, from what Compose 1 and Compose 5 print for test/fixtures/compose/compose.yaml. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {labProject} from '../../../src/engines/docker/compose/lab-project.ts';
import {parseProject} from '../../../src/engines/docker/compose/read-project.ts';
import {
	needsOwnHost,
	listComposeNotes,
	findComposeProblems,
} from '../../../src/engines/docker/compose/unhonoured.ts';

const [a, b] = [deviceId('a'), deviceId('b')];
const request = (place: Record<string, readonly (typeof a)[]>) => ({
	file: 'compose.yaml',
	nodes: new Map(Object.entries(place)),
});
const keysIn = (texts: readonly string[]): string[] =>
	texts.map(text => /`(.*?)`/.exec(text)?.[1] ?? '').sort();

for (const version of ['1.29', '5.5']) {
	test(`each node gets its own service and volume (Compose ${version})`, t => {
		const asked = request({seed: [a, b], web: [a, b], client: [b]});
		const project = parseProject(
			readFileSync(`test/fixtures/compose/printed-by-${version}.txt`, 'utf8'),
			asked,
		);
		t.deepEqual(findComposeProblems(project, asked.nodes), []);
		t.regex(listComposeNotes(project, asked).join('\n'), /^[^\n]* `networks` and `ports`[^\n]*$/);
		const places = new Map(
			[a, b].map(node => [node, {networkMode: `container:${node}`, labels: {}}]),
		);
		const {document, instances} = labProject(project, {
			nodes: asked.nodes,
			places,
			imagePrefix: 'own',
		});
		t.deepEqual(Object.keys(document.volumes), ['data.a', 'data.b']);
		t.like(document.services['web.b'], {network_mode: 'container:b', ports: undefined});
		t.deepEqual(Object.keys(document.services['web.b']?.['depends_on'] ?? {}), [
			'seed.a',
			'seed.b',
		]);
		t.like(instances.find(({key}) => key === 'web.a')?.request, {
			names: ['web', 'www'],
			ports: [{port: 8080, hostPort: 0}],
		});
		t.deepEqual(instances.find(({key}) => key === 'client.b')?.request.extraHosts, [
			{name: 'licence', address: '10.0.0.2'},
		]);
	});
}

test('a volume that leads to existing data is not made anew for each node, and is named as shared', t => {
	const asked = request({db: [a, b]});
	const volumes = {own: {}, kept: {external: true}, mounted: {driver_opts: {type: 'nfs'}}};
	const services = {db: {volumes: Object.keys(volumes).map(name => `${name}:/${name}`)}};
	const project = parseProject(JSON.stringify({services, volumes}), asked);
	const {document} = labProject(project, {
		nodes: asked.nodes,
		places: new Map(),
		imagePrefix: 'own',
	});
	t.deepEqual(Object.keys(document.volumes).sort(), ['kept', 'mounted', 'own.a', 'own.b']);
	t.deepEqual(keysIn(listComposeNotes(project, asked)), ['volumes: kept', 'volumes: mounted']);
});

test('what the lab cannot do for a host name or for /etc/hosts is named before the start', t => {
	const asked = request({named: [a], twice: [a, b], sealed: [a], mounted: [a]});
	const services = {
		named: {hostname: 'one'},
		twice: {hostname: 'both'},
		sealed: {read_only: true},
		mounted: {volumes: ['/srv/hosts:/etc/hosts:ro']},
	};
	const project = parseProject(JSON.stringify({services}), asked);
	const refused = (givesOwnHost: boolean) =>
		keysIn(findComposeProblems(project, asked.nodes, {givesOwnHost}).map(({message}) => message));
	t.deepEqual(refused(true), ['volumes']);
	t.deepEqual(refused(false), ['read_only', 'volumes']);
	t.regex(listComposeNotes(project, asked).join(), /^compose.yaml, twice: .*`hostname`/);
	t.regex(
		listComposeNotes(project, asked, {givesOwnHost: false}).join(),
		/named and twice: .*`hostname`/,
	);
});

test('a build keeps its name, and brings along the service that it builds on', t => {
	const asked = request({app: [a, b], base: [], other: []});
	const app = {build: {context: '/app', additional_contexts: {base: 'service:base'}}};
	const services = {app, base: {build: {context: '/base'}}, other: {build: {context: '/other'}}};
	const {builds} = labProject(parseProject(JSON.stringify({services}), asked), {
		nodes: asked.nodes,
		places: new Map(),
		imagePrefix: 'own',
	});
	t.deepEqual(Object.keys(builds), ['app', 'base']);
});

test('what cannot work is refused, and a folder that leads around the cables is named', t => {
	const asked = request({one: [a], two: [b], typo: [a]});
	const services = {
		one: {
			network_mode: 'service:two',
			deploy: {replicas: 3},
			volumes: ['/srv:/srv:rw', '/etc/x:/x:ro'],
		},
		two: {volumes_from: ['one'], volumes: ['/srv:/srv:rw', '/etc/x:/x:ro']},
		forgotten: {},
	};
	const project = parseProject(JSON.stringify({services}), asked);
	const problems = findComposeProblems(project, asked.nodes);
	t.deepEqual(
		problems.slice(0, 2).map(({code}) => code),
		['unknown-name', 'missing-key'],
	);
	t.deepEqual(keysIn(problems.slice(2).map(({message}) => message)), [
		'deploy.replicas',
		'network_mode',
		'volumes_from',
	]);
	t.deepEqual(keysIn(listComposeNotes(project, asked)), ['volumes: /srv']);
});

test('what Compose prints without quotes stays text, unless it is a plain number', t => {
	const texts = ['8e12345', '1234e56', '0815', '0o17', '1.0', '12345678901234567890'];
	const printed = `services:
  app:
    hostname: 8e12345
    command: [${texts.join(', ')}]
    labels: {089: a, 89: b}
    environment: {PIN: 0815, UNSET: null}
    read_only: true
    cpus: 0.5
    oom_score_adj: -5`;
	t.like(parseProject(printed, request({app: [a]})).services['app'], {
		hostname: '8e12345',
		command: texts,
		labels: {'089': 'a', 89: 'b'},
		environment: {PIN: '0815', UNSET: null},
		read_only: true,
		cpus: 0.5,
		oom_score_adj: -5,
	});
});

test('a `pre_start` hook gets the lab’s names from a host container, and a note where there is none', t => {
	const asked = request({app: [a], db: [b]});
	const services = {app: {pre_start: [{command: ['migrate']}]}, db: {}};
	const project = parseProject(JSON.stringify({services}), asked);
	t.deepEqual(
		Object.values(project.services).map(service => needsOwnHost(service)),
		[true, false],
	);
	t.deepEqual(listComposeNotes(project, asked), []);
	t.deepEqual(keysIn(listComposeNotes(project, asked, {givesOwnHost: false})), ['pre_start']);
});
