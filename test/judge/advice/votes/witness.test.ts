/** One witness holds every third vote, wherever the cluster is. */
import test from 'ava';
import {
	changeDesign,
	proposalsFor,
	withProposals,
} from '../../../../src/app/design/changed-design.ts';
import {openDesign} from '../../../../src/app/design/design.ts';
import {check, init} from '../../../../src/app/index.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {editDesignData} from '../../../../src/model/edit/edit-design.ts';
import {placeWitness} from '../../../../src/model/edit/witness.ts';
import type {Network} from '../../../../src/model/network/network.types.ts';
import {describeClusterPurchase} from '../../../../src/report/sheet/purchase.ts';
import {WITHOUT_WITNESS} from '../../../_support/shared-gateway.ts';
import {exported} from '../../../operations/_support/runbook.ts';

const CEPH = 'ceph: {monitors: [n1..3], over: eth0, osds: {n1..4: 2}}';
const DRBD = 'drbd: {r: {nodes: [n1, n3], over: eth0}}';
const GLUSTER = 'gluster: {over: eth0, volumes: {v: {bricks: [n1, n3], clients: [n1..4]}}}';

/** Two nodes at each of two sites, which are joined by two fibres. */
const twoSites = (store: string) => `
schemaVersion: 1
name: two-sites
sites: {east: {}, west: {}}
servers:
  n1..2: {site: east, interfaces: {eth0: {address: 10.0.0.$n/24}}}
  n3..4: {site: west, interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {a: {site: east}, b: {site: west}}
cables:
  n1..2-lan: {ends: [n$n.eth0, a], rate: 25Gbit}
  n3..4-lan: {ends: [n$n.eth0, b], rate: 25Gbit}
  fibre1..2: {ends: [a, b], rate: 25Gbit, length: 8km, lag: sites, lacpRate: fast}
stack:
  preset: proxmox-ve-8
  corosync: {links: [{over: eth0}]}
  ${store}
requirements: {purpose: two-sites-ha}
`;

const RENTED = `
schemaVersion: 1
name: rented
providers: {private: {preset: hetzner-vswitch}, public: {preset: routed}}
servers:
  n1..2:
    interfaces:
      eth0: {address: 198.18.$n.2/24, gateway: 198.18.$n.1}
      eth0.4000: {kind: vlan, of: eth0, tag: 4000, mtu: 1400, address: 10.1.0.$n/24}
uplinks:
  n1..2-private: {from: n$n.eth0.4000, to: private}
  n1..2-public: {from: n$n.eth0, to: public}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0.4000}]}}
requirements: {purpose: company}
`;

/** Makes the first needed step, and returns it with the design that it leads to. */
function firstStep(text: string) {
	const [step] = check(text).result.nextSteps;
	const changed = changeDesign(openDesign(text), [step?.change ?? '']);
	if (step === undefined || changed === null) {
		throw new Error(`No step can be made: ${step?.text ?? 'none'}`);
	}
	return {...step, network: changed.network, after: changed.text};
}

const holdersIn = ({cluster, workload: {ceph, drbd, gluster}}: Network): readonly string[] =>
	[
		cluster?.qdevice?.device,
		ceph?.tiebreaker,
		...drbd.map(({nodes}) => nodes[2]?.device),
		...gluster.map(({bricks}) => bricks[2]?.device),
	].filter(holder => typeof holder === 'string');

const linesOf = ({cables}: Network, server: string) =>
	cables.filter(({a, b}) => a.device === server || b.device === server);

const lostSites = (text: string): readonly string[] =>
	check(text)
		.result.consequences.filter(({id, status}) => id.startsWith('site:') && status === 'violated')
		.map(({id}) => id);

for (const [name, store, votes, lines] of [
	['no storage', '', 1, '2 slow lines'],
	['Ceph', CEPH, 2, '2 slow lines'],
	['DRBD', DRBD, 2, '2 slow lines'],
	['Gluster, whose arbiter is in the path of writes,', GLUSTER, 2, '2 lines between sites'],
] as const) {
	test(`two sites with ${name} get one witness with one path to each (long)`, t => {
		const {toBuy, network, after} = firstStep(twoSites(store));
		t.deepEqual(toBuy, ['1 additional site', '1 small server', lines]);
		t.deepEqual(holdersIn(network), Array.from({length: votes}).fill('arbiter'));
		t.deepEqual(lostSites(after), []);
	});
}

test('sites with a subnet each reach the witness without the other (long)', t => {
	const text = editDesignData(twoSites(''), ({servers, cables}) => {
		['n3', 'n4'].forEach((node, index) =>
			Object.assign(servers[node]?.interfaces ?? {}, {
				eth0: {address: `10.0.1.${index + 3}/24`, gateway: '10.0.1.254'},
			}),
		);
		['n1', 'n2'].forEach(node =>
			Object.assign(servers[node]?.interfaces['eth0'] ?? {}, {gateway: '10.0.0.254'}),
		);
		const interfaces = {east: {address: '10.0.0.254/24'}, west: {address: '10.0.1.254/24'}};
		servers['router'] = {site: 'east', role: 'bystander', forwards: true, interfaces};
		Object.assign(cables ?? {}, {
			fibre1: {ends: ['router.east', 'a']},
			fibre2: {ends: ['router.west', 'b'], length: '8km'},
		});
	});
	t.deepEqual(lostSites(firstStep(text).after), []);
});

test('sites that each have their own internet line get a VPS, and no further line (long)', t => {
	const text = editDesignData(twoSites(''), draft => {
		draft.providers = {internet: {preset: 'internet'}};
		for (const [index, [site, lan]] of Object.entries({east: 'a', west: 'b'}).entries()) {
			const gateway = `10.0.0.${251 + index}`;
			const wan = {address: `198.18.${index}.2/24`, gateway: `198.18.${index}.1`};
			Object.values(draft.servers)
				.filter(server => server.site === site)
				.forEach(({interfaces}) => Object.assign(interfaces['eth0'] ?? {}, {gateway}));
			const interfaces = {lan: {address: `${gateway}/24`}, wan};
			draft.servers[`fw-${site}`] = {site, role: 'bystander', forwards: true, interfaces};
			(draft.cables ??= {})[`fw-${site}-lan`] = {ends: [`fw-${site}.lan`, lan]};
			(draft.uplinks ??= {})[`fw-${site}-wan`] = {from: `fw-${site}.wan`, to: 'internet'};
		}
	});
	const {toBuy, after} = firstStep(text);
	t.deepEqual(toBuy, ['1 small server']);
	t.deepEqual(lostSites(after), []);
});

test('a witness joins the VPN of the sites’ routers, unless every write waits for it', t => {
	const spec = specOf(`
schemaVersion: 1
name: routers
sites: {site1..2: {}}
providers: {internet: {preset: internet}}
servers:
  n1..2: {site: site$n, interfaces: {eth0: {address: 10.0.$n.2/24, gateway: 10.0.$n.1}}}
  fw1..2:
    site: site$n
    role: bystander
    forwards: true
    interfaces: {lan: {address: 10.0.$n.1/24}, wan: {address: 198.18.$n.2/24, gateway: 198.18.$n.1}}
switches: {lan1..2: {site: site$n}}
cables: {n1..2-lan: {ends: [n$n.eth0, lan$n]}, fw1..2-lan: {ends: [fw$n.lan, lan$n]}}
uplinks: {fw1..2-wan: {from: fw$n.wan, to: internet}}
overlays:
  vpn:
    kind: wireguard
    subnet: 10.9.0.0/24
    underlay: wan
    members: [fw1..2]
    addresses: {fw1: 10.9.0.1, fw2: 10.9.0.2}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
`);
	const networks = [['n1', 'n2'].map(device => ({device, port: 'eth0'}))];
	t.is(placeWitness(spec, {networks, isBound: true})?.kind, 'vpn');
	t.is(placeWitness(spec, {networks, isBound: true, isInWritePath: true})?.kind, 'lines');
});

test('a node at a third site is the tie-breaker of stretch mode (long)', t => {
	const text = editDesignData(twoSites(CEPH), ({sites, servers, cables}) => {
		Object.assign(sites ?? {}, {north: {}});
		const eth = {kind: 'bond', ports: ['p1', 'p2'], mode: 'active-backup'} as const;
		const eth0 = {...eth, ports: [...eth.ports], address: '10.0.0.5/24'};
		servers['n5'] = {site: 'north', interfaces: {p1: {}, p2: {}, eth0}};
		Object.assign(cables ?? {}, {
			'n5-a': {ends: ['n5.p1', 'a'], length: '8km'},
			'n5-b': {ends: ['n5.p2', 'b'], length: '8km'},
		});
	});
	const {toBuy, network} = firstStep(text);
	t.deepEqual([toBuy, holdersIn(network)], [[], ['n5']]);
});

test('a witness at one of the two sites is moved, and only its paths are bought (long)', t => {
	const text = editDesignData(twoSites(CEPH), ({servers, cables, stack}) => {
		servers['box'] = {site: 'east', role: 'arbiter', interfaces: {eno1: {address: '10.0.0.9/24'}}};
		Object.assign(cables ?? {}, {'box-lan': {ends: ['box.eno1', 'a'], rate: '10Gbit'}});
		Object.assign(stack.corosync ?? {}, {quorum: {device: {net: {host: 'box'}}}});
	});
	const {toBuy, network, after} = firstStep(text);
	t.deepEqual(toBuy, ['1 additional site', '2 slow lines', '1 NIC port']);
	t.deepEqual(holdersIn(network), ['box', 'box']);
	t.deepEqual(lostSites(after), []);
});

test('a rented pair gets a VPS on the public network, whatever the order of the file', t => {
	const reversed = RENTED.replace(/(private: \{.*?\}), (public: \{.*?\})/, '$2, $1').replace(
		/(.*-private.*\n)(.*-public.*\n)/,
		'$2$1',
	);
	for (const text of [RENTED, reversed]) {
		const {toBuy, network} = firstStep(text);
		t.deepEqual(toBuy, ['1 small server']);
		t.deepEqual(
			linesOf(network, 'arbiter').map(({b}) => String(b.device)),
			['public'],
		);
	}
});

test('a backup server that the nodes reach by a route is used before a VPS is rented', t => {
	const text = editDesignData(RENTED, ({servers, uplinks}) => {
		const eth0 = {address: '198.18.9.2/24', gateway: '198.18.9.1'};
		servers['pbs'] = {role: 'bystander', interfaces: {eth0}};
		Object.assign(uplinks ?? {}, {'pbs-public': {from: 'pbs.eth0', to: 'public'}});
	});
	t.like(firstStep(text), {change: 'witness:pbs', toBuy: []});
});

test('a NAS that is a guest gets a machine of its own, and is no witness', t => {
	const text = `
schemaVersion: 1
name: guest-nas
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
  nas: {role: bystander, interfaces: {eth0: {address: 10.0.0.9/24}}}
switches: {lan: {}}
cables: {n1..3-lan: {ends: [n$n.eth0, lan]}, nas-lan: {ends: [nas.eth0, lan]}}
stack: {preset: proxmox-ve-9, nfs: {data: {server: nas, clients: [n1..3], over: eth0}}}
services:
  filer: {server: n1, machine: nas}
  vm2..3: {server: n2..3, storage: 'nfs:data', highlyAvailable: true}
requirements: {purpose: home-ha}
`;
	t.like(firstStep(text), {change: 'own-machine', toBuy: ['1 small server']});
});

for (const where of ['rooms', 'sites'] as const) {
	for (const network of ['single', 'mlag'] as const) {
		test(`a draft for two ${where} with ${network} networks has one line from each to its witness`, t => {
			const answers = {
				nodes: 4,
				storage: 'ceph',
				purpose: 'company-ha',
				surviveSite: 'yes',
			} as const;
			const compiled = openDesign(init({...answers, where, network}).text).network;
			const place = where.slice(0, -1);
			t.deepEqual(
				linesOf(compiled, 'arbiter').map(({b}) => String(b.device)),
				[`${place}1-switch1`, `${place}2-switch1`],
			);
			t.regex(describeClusterPurchase(compiled), /third site .* 2 lines .*1 and .*2/);
		});
	}
}

test('a step offers a rented VM for one routed NIC, and says of a bond that its links have to drop', t => {
	for (const [design, isRouted] of [
		[WITHOUT_WITNESS, true],
		[twoSites(''), false],
	] as const) {
		const {text, toBuy, network, after} = firstStep(design);
		t.is(linesOf(network, 'arbiter').length, isRouted ? 1 : 2);
		t.is(/VPS|VPN|rented VM/.test(text + toBuy.join()), isRouted);
		t.is(text.includes('Use direct lines'), !isRouted);
		t.is(exported(after).left.includes('drop the link'), !isRouted);
	}
});

test('every repair names the quorum options that it deletes', t => {
	for (const quorum of [
		{expected_votes: 2},
		{auto_tie_breaker: 1, auto_tie_breaker_node: 'highest'},
		{last_man_standing: 1, last_man_standing_window: 20_000},
	]) {
		const design = openDesign(
			editDesignData(twoSites(''), ({stack}) => Object.assign(stack.corosync ?? {}, {quorum})),
		);
		for (const proposal of proposalsFor(design.text, design.network)) {
			const kept =
				specOf(withProposals(design, [proposal])?.text ?? design.text).stack.corosync?.quorum ?? {};
			for (const option of Object.keys(quorum)) {
				t.is(
					proposal.title.includes(`\`${option}\``),
					!Object.hasOwn(kept, option),
					proposal.title,
				);
			}
		}
	}
});

test('the takeover in a step fits the QDevice that an earlier step adds', t => {
	const pair = twoSites('')
		.replaceAll('n1..2', 'n1..1')
		.replaceAll('n3..4', 'n3..3')
		.replace('two-sites-ha', 'two-sites');
	const {nextSteps} = check(`${pair}services: {erp: {server: n1, replication: {to: [n3]}}}`).result;
	t.regex(
		nextSteps.map(({text}) => text).join(),
		/QDevice.*east.*`corosync-quorumtool -v 2` on n3/,
	);
});

test('no step moves a witness that none has added', t => {
	const text = `${WITHOUT_WITNESS.replace('two-sites-ha', 'two-sites')}services: {erp: {server: n1, replication: {to: [n2]}}}`;
	t.true(
		check(text)
			.result.nextSteps.find(({change}) => change === 'witness')
			?.toBuy.includes('1 small server'),
	);
});
