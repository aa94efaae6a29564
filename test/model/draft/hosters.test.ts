/** Drafts and the gallery have the private networks that hosters deliver. src/model/draft/hosters.ts names the sources. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {addressTieAt} from '../../../src/model/network/queries/guest-address.ts';
import {init} from '../../../src/app/init/init.ts';
import {GALLERY_GROUPS} from '../../../scripts/site/gallery-groups.ts';
import {galleryPlace} from '../../../src/model/draft/gallery.ts';
import {findGuestsWithTiedAddress} from '../../../src/judge/advice/routing/_stranded.ts';
import {openDesign} from '../../../src/app/design/design.ts';
import type {ProblemToRepair} from '../../../src/judge/advice/_problems.ts';
import {exportDesign} from '../../../src/app/export/export.ts';
import {failoverAddress} from '../../../src/judge/advice/routing/failover-address.ts';
import {macAddressesFit} from '../../../src/judge/checks/configuration/mac-addresses-fit.ts';
import {specOf} from '../../../src/model/design/load-design.ts';
import type {Answers} from '../../../src/model/draft/answers.types.ts';
import {linesOnNic} from '../../../src/model/network/queries/lines-on-nic.ts';
import {portOf} from '../../../src/model/network/queries/lookup.ts';
import {check} from '../../../src/app/check/check.ts';
import {networkOf} from '../../_support/networks.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

const DELIVERED = {
	ovh: {isLostWithPublic: false, tag: null, mtuBytes: 1500, publicPrefix: 24},
	hetzner: {isLostWithPublic: true, tag: 4000, mtuBytes: 1400, publicPrefix: 32},
	scaleway: {isLostWithPublic: true, tag: 100, mtuBytes: 1500, publicPrefix: 24},
	dedibox: {isLostWithPublic: false, tag: 100, mtuBytes: 1500, publicPrefix: 24},
} as const;

const HOSTERS = ['ovh', 'hetzner', 'scaleway', 'dedibox'] as const;

/** How each node is attached to the private network. */
function layoutsOf(design: string) {
	const network = networkOf(design);
	const {cables, devices} = network;
	const sharing = cables.flatMap(cable => linesOnNic(devices, cable));
	return cables
		.filter(({b}) => b.device !== 'public')
		.map(({id, a}) => {
			const {over, mtuBytes} = portOf(network, a);
			const ports = devices.find(device => device.id === a.device)?.ports ?? [];
			return {
				isLostWithPublic: sharing.includes(id),
				tag: over?.kind === 'vlan' ? over.tag : null,
				mtuBytes,
				publicPrefix: ports.find(({gateway}) => gateway !== null)?.addresses[0]?.prefixLength,
			};
		});
}

const thrice = <T>(layout: T): T[] => [layout, layout, layout];

for (const hoster of HOSTERS) {
	test(`a draft for ${hoster} has its layout, also with a QDevice, a storage box and a backup server`, t => {
		t.deepEqual(layoutsOf(init({where: 'rented', hoster}).text), thrice(DELIVERED[hoster]));
		for (const storage of ['gluster', 'san'] as const) {
			const pair = {nodes: 2, network: 'redundant', storage, backupEvery: '1d'} as const;
			const result = withoutAdvice(init({where: 'rented', hoster, ...pair}).text);
			t.not(result.verdict, 'not-ready', storage);
		}
	});
}

test('without a hoster the draft is OVHcloud’s, and says so', t => {
	const {text, unanswered} = init({where: 'rented'});
	t.deepEqual(layoutsOf(text), thrice(DELIVERED.ovh));
	t.regex(unanswered.find(({answer}) => answer === 'hoster')?.brief ?? '', /OVHcloud/);
	t.throws(() => init({hoster: 'hetzner'}), {message: /--hoster.*--where rented/});
});

test('a hoster may have any name, and the draft says what it assumes of one that it does not know', t => {
	const {text, questions} = init({where: 'rented', hoster: 'netcup'});
	t.regex(text, /Private network at netcup/);
	t.true(questions.some(({weight, text: words}) => weight > 1 && words.includes('netcup')));
	t.deepEqual(
		layoutsOf(init({where: 'rented', hoster: 'Hetzner'}).text),
		thrice(DELIVERED.hetzner),
	);
	t.throws(() => init({where: 'rented', hoster: ['ovh', 'node1']}), {message: /hoster’s name/});
});

test('the address of a guest stays at the hoster of its own node', t => {
	const {text} = init({
		where: 'rented',
		hoster: ['Hetzner', 'OVHcloud', 'My Host'],
		storage: 'zfs',
		purpose: 'home-ha',
	});
	const network = networkOf(text);
	const ties = network.workload.services.map(guest =>
		addressTieAt(network, guest, deviceId(guest.server === 'node1' ? 'node2' : 'node1')),
	);
	t.deepEqual(
		ties,
		['hetzner', 'ovh', 'my-host'].map(provider => ({kind: 'provider', provider})),
	);
});

test('each rented design of the gallery has the layout of its hoster', t => {
	const layouts = (GALLERY_GROUPS['Rented servers'] ?? []).map(name => [
		name,
		layoutsOf(readFileSync(galleryPlace(name), 'utf8')),
	]);
	t.deepEqual(Object.fromEntries(layouts), {
		'rented-wireguard': thrice(DELIVERED.ovh),
		vswitch: thrice(DELIVERED.hetzner),
	});
});

const WITH_HA = {where: 'rented', storage: 'zfs', purpose: 'company-ha'} as const;

test('with HA, a guest’s address moves: in a public subnet where the hoster sells one, or else by a script', t => {
	const usersAt = HOSTERS.map(hoster => {
		const {network, result} = check(init({...WITH_HA, hoster}).text);
		t.deepEqual(findGuestsWithTiedAddress(network), [], hoster);
		t.not(result.verdict, 'not-ready', hoster);
		return network.workload.services[0]?.users?.at.join();
	});
	t.deepEqual(usersAt, ['private', 'private', 'public', 'public']);
});

test('a rented pair gets by with a QDevice on the public network', t => {
	for (const hoster of ['ovh', 'hetzner'] as const) {
		t.not(withoutAdvice(init({...WITH_HA, hoster, nodes: 2}).text).verdict, 'not-ready', hoster);
	}
});

test('a draft has a corosync link on each network, migrates on the private one, and needs no step', t => {
	for (const hoster of HOSTERS) {
		for (const nodes of [2, 3]) {
			const {network, result} = check(init({...WITH_HA, hoster, nodes, places: ['together']}).text);
			const [first, second] =
				network.cluster?.rings.map(({addresses}) => addresses[0]?.address) ?? [];
			t.deepEqual([first, second], ['10.1.0.11', '198.18.11.2'], hoster);
			t.is(network.traffic.migration.ends?.[0]?.address, first);
			t.deepEqual(result.nextSteps, [], hoster);
		}
	}
});

test('no address moves between two zones of Scaleway, and none is advised', t => {
	const {text, obstacle} = init({...WITH_HA, hoster: 'scaleway', places: ['fr-par-1', 'fr-par-2']});
	const {result} = check(text);
	t.is(result.verdict, 'not-ready');
	t.regex(obstacle ?? '', /zone/);
	t.false(result.findings.some(({repair = []}) => repair.includes('failover-address')));
});

test('the MAC addresses in a vSwitch are counted after a failover, with the node’s own', t => {
	const judged = (guests: number, hoster: 'hetzner' | 'ovh' = 'hetzner') =>
		macAddressesFit.judge({
			network: networkOf(init({...WITH_HA, storage: 'ceph', hoster, guests}).text),
			runs: [],
		});
	t.like(judged(62), {status: 'pass', values: {macs: 62 / 2 + 1}});
	t.like(judged(64), {status: 'fail', values: {macs: 64 / 2 + 1, macsMax: 32}});
	t.is(judged(64, 'ovh').status, 'not-applicable');
});

test('the advised subnet comes with a bridge, which takes the node’s address and corosync', t => {
	for (const hoster of ['ovh', 'hetzner'] as const) {
		const text = init({...WITH_HA, hoster, purpose: 'company'}).text.replaceAll(
			/^( +)cpuCores: 2$/gm,
			'$1highlyAvailable: true\n$&',
		);
		const spec = structuredClone(specOf(text));
		const [subnet] = failoverAddress({spec, network: networkOf(text)}, {} as ProblemToRepair);
		subnet?.change(spec);
		const network = networkOf(JSON.stringify(spec));
		const [port] = network.workload.services[0]?.users?.ports ?? [];
		t.like(port && portOf(network, port), {name: 'vmbr1', over: {kind: 'bridge'}}, hoster);
		t.is(network.cluster?.rings[0]?.over, 'vmbr1');
	}
});

test('the runbook has the hoster’s conditions for guests, and no port table for its network', t => {
	const runbookOf = (answers: Partial<Answers>): string =>
		exportDesign(openDesign(init(answers).text)).find(({path}) => path === 'RUNBOOK.md')?.text ??
		'';
	for (const hoster of HOSTERS) {
		const runbook = runbookOf({where: 'rented', hoster});
		t.regex(runbook, /MAC address that the hoster has issued/, hoster);
		t.notRegex(runbook, /port tables|PortFast/, hoster);
	}
	t.regex(runbookOf({...WITH_HA, hoster: 'hetzner'}), /MTU of 1400[^]*32 MAC addresses/);
	t.regex(runbookOf({switch: 'managed'}), /port tables[^]*PortFast/);
});

test('servers with one port are drafted at any hoster, with a tunnel where no private network reaches them', t => {
	for (const [answers, hasPrivateNetwork] of [
		[{hoster: 'contabo', vpn: 'tinc', ports: '1x1G'}, false],
		[{hoster: 'contabo', vpn: 'tinc'}, false],
		[{hoster: 'contabo', ports: 1}, false],
		[{hoster: 'ovh', ports: 1}, false],
		[{ports: 1}, false],
		[{hoster: 'hetzner', ports: 1}, true],
		[{hoster: 'dedibox', ports: 1, network: 'redundant'}, true],
		[{hoster: 'contabo', ports: 1, storage: 'san'}, true],
	] as const) {
		const {servers, providers = {}, overlays} = specOf(init({where: 'rented', ...answers}).text);
		const nics = Object.values(servers['node1']?.interfaces ?? {}).filter(
			({kind}) => kind === undefined,
		);
		const what = JSON.stringify(answers);
		t.is(nics.length, 1, what);
		t.is('private' in providers, hasPrivateNetwork, what);
		t.true(hasPrivateNetwork || overlays !== undefined, what);
	}
	t.regex(
		init({where: 'rented', hoster: 'contabo', vpn: 'tinc', ports: 2}).text,
		/Private network at contabo/,
	);
});
