import {readdirSync} from 'node:fs';
import test from 'ava';
import {parse, stringify} from 'yaml';
import {changeDesign, proposalsFor} from '../../../src/app/design/changed-design.ts';
import {CHANGES} from '../../../src/judge/advice/index.ts';
import type {DesignSpec} from '../../../src/model/design/design.types.ts';
import {sampler} from '../../_support/long.ts';
import {networkOf, shippedNetwork, shippedText} from '../../_support/networks.ts';
import {listRepairFiles} from './_support/repair-files.ts';

const DESIGNS = readdirSync('topology')
	.filter(name => name.endsWith('.yaml'))
	.map(name => name.replace('.yaml', ''));

const read = (name: string) => ({
	text: shippedText(name),
	network: shippedNetwork(name),
	file: `topology/${name}.yaml`,
});

/** The owner's comments, without the one that holds what a change has set aside. */
const commentsIn = (text: string): readonly string[] =>
	text.split('\n').filter(line => /^\s*#(?!> | Set aside by edits)/.test(line));

test('the catalogue lists the one kind of repair that each file of the folder has', async t => {
	const kinds = await Promise.all(
		listRepairFiles().map(async path => {
			const exported: unknown = await import(
				`../../../src/judge/advice/${path.replace(/ts$/, 'js')}`
			);
			return Object.values(exported ?? {}).filter(value => new Set<unknown>(CHANGES).has(value))
				.length;
		}),
	);
	t.true(kinds.every(count => count === 1));
	t.is(kinds.length, new Set(CHANGES).size);
});

test('a change that is not proposed for a design cannot be made to it', t => {
	t.is(changeDesign(read('reference-three-node'), ['client-to-client:vpn']), null);
});

const sampled = sampler();

for (const name of DESIGNS) {
	test(`every change that is proposed for ${name} makes a valid design of it, and keeps its comments${sampled()}`, t => {
		const design = read(name);
		const proposals = proposalsFor(design.text, design.network);
		for (const {id} of proposals) {
			const changed = changeDesign(design, [id]);
			t.not(changed, null, id);
			t.notThrows(() => networkOf(changed?.text ?? ''), id);
			if (!id.startsWith('mesh:')) {
				// Another kind of tunnel has other settings: what was stated about those of the star goes with them.
				t.deepEqual(commentsIn(changed?.text ?? ''), commentsIn(design.text), id);
			}
			t.not(changed?.text, design.text, id);
		}
		t.true(proposals.length < 20);
	});
}

/** The OpenVPN star on a release that has knet, and still on multicast. */
function withKnetAtHand() {
	const design = parse(read('openvpn-three-node').text) as DesignSpec;
	design.stack.preset = 'proxmox-ve-8';
	((design.stack.corosync ??= {}).totem ??= {}).transport = 'udp';
	const text = stringify(design);
	return {text, network: networkOf(text), file: 'design.yaml'};
}

test('a second change is proposed for what the first one has made of the design', t => {
	const design = withKnetAtHand();
	const ids = proposalsFor(design.text, design.network).map(({id}) => id);
	t.false(ids.includes('ring-beside-tunnels'));
	const changed = changeDesign(design, ['knet-transport', 'ring-beside-tunnels']);
	t.is(changed?.network.cluster?.rings[0]?.over, 'eth0');
});

test('a link is not taken out of its tunnel onto a port that has a link already', t => {
	const tunnelled = changeDesign(withKnetAtHand(), ['knet-transport'])?.text ?? '';
	const design = parse(tunnelled) as DesignSpec;
	const isProposed = (text: string): boolean =>
		proposalsFor(text, networkOf(text)).some(({id}) => id === 'ring-beside-tunnels');
	t.true(isProposed(tunnelled));
	design.stack.corosync?.links?.push({over: 'eth0'});
	t.false(isProposed(stringify(design)));
});

for (const [preset, transport] of Object.entries({
	'proxmox-ve-5': 'udpu',
	'proxmox-ve-8': 'knet',
	'corosync-2': 'udpu',
	'rhel-ha': 'knet',
})) {
	test(`moving ${preset} from multicast to ${transport} keeps its platform and its limits`, t => {
		const text = `
schemaVersion: 1
name: rented
providers: {lan: {preset: hetzner-vswitch}}
servers: {pve1..5: {interfaces: {eth0: {address: 10.1.0.$n/24, mtu: 1400}}}}
uplinks: {pve1..5-up: {from: pve$n.eth0, to: lan, oneWayDelay: 2ms}}
stack: {preset: ${preset}, corosync: {totem: {transport: udp}, links: [{over: eth0}]}}
`;
		const network = networkOf(text);
		const ids = proposalsFor(text, network).flatMap(({id}) =>
			id.endsWith('-transport') ? id : [],
		);
		const changed = changeDesign({text, network, file: 'design.yaml'}, ids);
		t.is(ids.length, 1);
		t.is<unknown, unknown>(changed?.network.cluster?.transport, transport);
		t.is<unknown, unknown>((parse(changed?.text ?? '') as DesignSpec).stack.preset, preset);
		t.deepEqual(changed?.network.requirements.lines, network.requirements.lines);
	});
}
