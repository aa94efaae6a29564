import {readdirSync, readFileSync} from 'node:fs';
import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {init} from '../../src/app/init/init.ts';
import {nameRanges} from '../../src/core/name-ranges.ts';
import {weakPoints} from '../../src/report/weak-points.ts';
import {overviewOf, topologyDrawing} from '../../src/report/drawing/topology.ts';
import {pictureOf} from '../../src/report/picture/layout.ts';
import {legendOf} from '../../src/report/picture/legend.ts';
import {shortNames} from '../../src/report/picture/names.ts';
import type {PictureLayout, Point, Rectangle} from '../../src/report/picture/picture.types.ts';
import {companyDesign} from '../_support/company-design.ts';
import {shippedText} from '../_support/networks.ts';
import {SAN_DESIGN} from '../_support/priced-designs.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {twoBonds} from '../judge/impact/_support/two-bonds.ts';
import {twoCards} from '../judge/impact/_support/two-cards.ts';

const company = (nodes: number) => loadNetwork(companyDesign(nodes, 2), 'company.yaml');

const rooms = loadNetwork(
	`schemaVersion: 1
name: rooms
title: Six nodes in two rooms
sites: {room1..2: {}, witness: {}}
servers:
  node1..3: {site: room1, interfaces: &nics {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}}
  node4..6: {site: room2, interfaces: *nics}
  arbiter: {site: witness, role: arbiter, interfaces: {eth0: {address: 10.1.0.9/24}}}
switches: {room1-switch1..2: {site: room1}, room2-switch1..2: {site: room2}}
cables:
  node1..3-a: {ends: [node$n.eth0, room1-switch1]}
  node1..3-b: {ends: [node$n.eth1, room1-switch2]}
  node4..6-a: {ends: [node$n.eth0, room2-switch1]}
  node4..6-b: {ends: [node$n.eth1, room2-switch2]}
  line1..2: {ends: [room1-switch$n, room2-switch$n]}
  witness: {ends: [arbiter.eth0, room1-switch1]}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}, {over: eth1}], quorum: {device: {net: {host: arbiter}}}}}
`,
	'rooms.yaml',
);
const san = loadNetwork(SAN_DESIGN, 'san.yaml');

const networks = [
	rooms,
	san,
	...['topology', 'topology/gallery'].flatMap(folder =>
		readdirSync(folder)
			.filter(name => name.endsWith('.yaml'))
			.map(name => loadNetwork(readFileSync(`${folder}/${name}`, 'utf8'), name)),
	),
	...Array.from({length: 20}, (_, seed) =>
		loadNetwork(realisticDesign(seed, seed < 5 ? {nodes: 16} : {}), `seed-${seed}`),
	),
	company(32),
];

const overlap = (a: Rectangle, b: Rectangle): boolean =>
	a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

const stretches = (points: readonly Point[]): readonly Rectangle[] =>
	points.slice(1).map((to, index) => {
		const {x, y} = points[index] ?? to;
		return {
			x: Math.min(x, to.x),
			y: Math.min(y, to.y),
			width: Math.abs(x - to.x),
			height: Math.abs(y - to.y),
		};
	});

function collisions({boxes, lines}: PictureLayout): readonly string[] {
	const runs = lines.flatMap(line =>
		stretches(line.points).map(at => ({at, line, net: line.bus ?? line})),
	);
	const covers = (a: Rectangle, b: Rectangle): boolean =>
		(a.width + b.width === 0 &&
			a.height * b.height > 0 &&
			overlap({...a, width: 2}, {...b, width: 2})) ||
		(a.height + b.height === 0 &&
			a.width * b.width > 0 &&
			overlap({...a, height: 2}, {...b, height: 2}));
	return [
		...boxes.filter(a => boxes.some(b => a !== b && overlap(a, b))).map(({id}) => `a box on ${id}`),
		...boxes
			.filter(box => runs.some(({at}) => overlap(box, at)))
			.map(({id}) => `a line through ${id}`),
		...runs
			.filter(a => runs.some(b => a.net !== b.net && covers(a.at, b.at)))
			.map(({line}) => `a line on ${line.from} – ${line.to}`),
	];
}

test('every device and cable is drawn, in its site, and nothing covers anything else (long)', t => {
	for (const network of networks) {
		const unfolded = [360, 1000].map(width => pictureOf(network, {detail: 'every-part', width}));
		for (const picture of [overviewOf(network, new Set()), ...unfolded]) {
			t.is(picture.cables.size, network.cables.length, network.name);
			t.deepEqual(collisions(picture), [], network.name);
			for (const {id, site} of network.devices) {
				const box = picture.devices.get(id);
				const around =
					box && picture.sites.filter(field => overlap(field, box)).map(field => field.id);
				t.deepEqual(around, site === null ? [] : [site], `${network.name}: ${id}`);
			}
		}
	}
});

test('nodes stand between their two switches, and the legend has the speed of their cables', t => {
	const {devices, cables, legend} = overviewOf(company(5), new Set());
	const [upper = 0, node = 0, lower = 0] = ['switch1', 'node1', 'switch2'].map(
		id => devices.get(id)?.y,
	);
	t.true(upper < node && node < lower);
	t.like(cables.get('node1-ceph1'), {from: 'switch1', isBond: true});
	t.is(legend.at(-1)?.label, '25G');
	t.deepEqual(
		legend.map(({name}) => name),
		['corosync link 0', 'corosync link 1', 'Ceph'],
	);
});

test('where the nodes need several rows, an MLAG pair stands side by side, and a bond to it is one line', t => {
	const {devices, cables, groups} = pictureOf(company(5), {detail: 'overview', width: 150});
	t.is(devices.get('switch1')?.y, devices.get('switch2')?.y);
	t.is(cables.get('node1-ceph1'), cables.get('node1-ceph2'));
	t.like(cables.get('node1-ceph1'), {from: groups[0]?.id, label: '2 × 25G'});
});

test('in two rooms with six nodes every cable of a node is one straight line', t => {
	const {lines, buses} = pictureOf(rooms, {detail: 'every-part', width: 940, boxWidth: 108});
	const ofNodes = lines.filter(({to}) => to.startsWith('node'));
	t.deepEqual(buses, []);
	t.deepEqual(
		ofNodes.map(({points}) => new Set(points.map(({x}) => x)).size),
		Array.from({length: 12}, () => 1),
	);
});

test('equal rooms are drawn identically at every width', t => {
	for (let width = 280; width < 1300; width += 60) {
		const {sites, boxes} = pictureOf(rooms, {detail: 'every-part', width, boxWidth: 108});
		const [first, second] = ['room1', 'room2'].map(room => {
			const frame = sites.find(({id}) => id === room);
			const roomBoxes = boxes.filter(({devices}) => devices[0].site === room);
			const rows = [...new Set(roomBoxes.map(({y}) => y))].sort((a, b) => a - b);
			return roomBoxes.map(box => [box.x - (frame?.x ?? 0), box.width, rows.indexOf(box.y)]);
		});
		t.deepEqual(first, second, `${width} px`);
	}
});

test('no bus joins what stands above its switch with what stands below', t => {
	for (const width of [360, 1200]) {
		const {lines, buses, devices} = pictureOf(san, {detail: 'every-part', width});
		t.true(
			lines.filter(({to}) => to === 'firewall').every(line => line.unsharedPoints === line.points),
		);
		for (const {from, points} of buses) {
			t.is(new Set(points.map(({y}) => y > (devices.get(from)?.y ?? 0))).size, 1);
		}
	}
});

test('a feed and a chassis carry their own marks, and what hangs on a feed has its letter', t => {
	const {network, result} = check(SAN_DESIGN);
	const weak = weakPoints(network, result);
	t.deepEqual(
		['shared-risk:ups1', 'shared-risk:box', 'device:switch1', 'device:san1'].map(id =>
			weak.has(id),
		),
		[true, true, false, false],
	);
	const {devices, groups} = overviewOf(network, weak);
	t.deepEqual(
		['node1', 'switch1', 'switch2'].map(id =>
			devices
				.get(id)
				?.risks.map(({letter}) => letter)
				.join(''),
		),
		['AB', 'A', 'B'],
	);
	t.like(groups, [{id: 'shared-risk:box', title: 'array, 12 TB', members: ['san1', 'san2']}]);
	t.deepEqual([devices.get('san1')?.isStorage, devices.get('node1')?.isStorage], [true, false]);
});

test('each part has the icon of what it is', t => {
	const iconsOf = (text: string) => {
		const network = loadNetwork(text, 'a.yaml');
		const picture = pictureOf(network, {detail: 'every-part', width: 1000});
		const drawn = topologyDrawing(network, picture, new Set()).markup.match(/data-icon=/g);
		const withUsers = picture.boxes.filter(({users}) => users !== null);
		t.is(drawn?.length, picture.boxes.length + withUsers.length + picture.risks.length);
		return Object.fromEntries([...picture.boxes, ...picture.risks].map(({id, icon}) => [id, icon]));
	};
	t.like(iconsOf(shippedText('gallery/company-san')), {
		node1: 'node',
		switch1: 'switch',
		san1: 'storage',
		fw1: 'firewall',
		internet: 'internet',
		'shared-risk:ups1': 'power',
	});
	t.like(iconsOf(shippedText('gallery/two-nodes-and-a-pi')), {pi: 'qdevice'});
	const office = `schemaVersion: 1
name: office
servers:
  node1: {interfaces: {eth0: {address: 10.0.0.1/24}}}
  desk: {role: bystander, interfaces: {eth0: {address: 10.0.0.2/24}}}
  printer: {role: bystander, interfaces: {eth0: {address: 10.0.0.3/24}}}
  gate: {role: bystander, forwards: true, interfaces: {eth0: {address: 10.0.0.4/24}}}
switches: {lan: {}}
cables: {a: {ends: [node1.eth0, lan]}, b: {ends: [desk.eth0, lan]}, c: {ends: [printer.eth0, lan]}, d: {ends: [gate.eth0, lan]}}
services: {web: {server: node1, users: desk}}
stack: {preset: none}
`;
	t.like(iconsOf(office), {desk: 'users', printer: 'server', gate: 'router'});
});

test('an overview folds equal nodes before it gives up straight cables', t => {
	const {isOneRow, boxes} = pictureOf(company(5), {detail: 'overview', width: 400});
	t.true(isOneRow);
	t.true(boxes.some(({name}) => name === '5 nodes'));
});

test('long names are cut so that they still differ', t => {
	const cases = [
		['room1-switch1', 'room1-switch2', 'room2-switch1', 'room2-switch2'],
		['frankfurt1-pve-node-01', 'frankfurt1-pve-node-02', 'frankfurt2-pve-node-01'],
		[
			'company-east-hypervisor-prod',
			'company-west-hypervisor-prod',
			'company-west-hypervisor-test',
		],
	];
	for (const names of cases) {
		const short = names.map(shortNames(names, 11));
		t.is(new Set(short).size, names.length, short.join(' '));
		t.true(short.every(({length}) => length <= 11));
	}
});

test('identical nodes are folded, but not one that is wired differently or is a weak point', t => {
	const names = ({boxes}: PictureLayout): readonly string[] =>
		boxes.filter(({devices}) => devices[0].kind === 'server').map(({name}) => name);
	t.deepEqual(names(overviewOf(company(16), new Set())), ['node1', '14 nodes', 'node16']);
	const apart = ['node1', '13 nodes', 'node9', 'node16'];
	t.deepEqual(names(overviewOf(company(16), new Set(['device:node9']))), apart);
	const miswired = companyDesign(16, 2).replace('node9.eth3, switch2', 'node9.eth3, switch1');
	t.deepEqual(names(overviewOf(loadNetwork(miswired, 'x.yaml'), new Set())), apart);
});

test('names are sorted and abbreviated by their numbers', t => {
	t.deepEqual(nameRanges(['n10', 'n9', 'n8', 'n2', 'n1', 'nas']), ['n1', 'n2', 'n8 to n10', 'nas']);
	t.deepEqual(nameRanges(['pve08', 'pve09', 'pve10']), ['pve08 to pve10']);
});

test('the same traffic has the same colour in every design, and no two networks share one', t => {
	const legends = ['company', 'company-san'].map(
		name =>
			legendOf(loadNetwork(readFileSync(`topology/gallery/${name}.yaml`, 'utf8'), name)).entries,
	);
	const coloursOf = (pattern: RegExp) =>
		new Set(legends.map(legend => legend.find(({name}) => pattern.test(name))?.colour));
	t.deepEqual([/^guests/, /^(Ceph|storage)/].map(coloursOf), [new Set([2]), new Set([3])]);
	for (const legend of legends) {
		t.is(new Set(legend.map(({colour}) => colour)).size, legend.length);
	}
});

test('the users are drawn where they come in, and a guess is marked', t => {
	const drawn = (text: string) => {
		const network = loadNetwork(text, 'users.yaml');
		const picture = overviewOf(network, new Set());
		const drawing = topologyDrawing(network, picture, new Set()).markup;
		return {
			at: picture.boxes.flatMap(({id, users}) => (users === null ? [] : id)),
			words: drawing.match(/(?<=class="users-name"[^>]*>)[^<]+/g),
		};
	};
	const atSecond = twoBonds().replace('users: [switch1, switch2]', 'users: [switch2]');
	t.deepEqual(drawn(atSecond), {at: ['switch2'], words: ['users']});
	t.deepEqual(drawn(twoCards()), {at: ['a', 'b'], words: ['users?', 'users?']});
	t.deepEqual(drawn(init({where: 'rented', hoster: 'hetzner'}).text).words, ['users']);
});
