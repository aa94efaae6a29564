/** The owner is better off after the steps, and is told all that they cost. */
import test from 'ava';
import {advise, check, init} from '../../../../src/app/index.ts';
import {adviceDocument} from '../../../../src/cli/advise/advice-text.ts';
import {decisionSection} from '../../../../src/report/sheet/decision.ts';
import {shownSteps} from '../../../../src/report/summary/steps.ts';
import {tells} from '../../../_support/tells.ts';
import {brokenLaws} from '../_support/step-laws.ts';

const stepsOf = (text: string) =>
	check(text).result.nextSteps.filter(({kind}) => kind !== 'question');

const pairOnOneLan = (purpose: string): string => `
schemaVersion: 2
name: pair
servers:
  n1..2:
    interfaces:
      eth0: {address: 10.0.0.1$n/24, gateway: 10.0.0.1}
      eth1: {address: 10.1.0.1$n/24}
      eth2: {address: 10.2.0.1$n/24}
  vote: {role: arbiter, interfaces: {eth0: {address: 10.0.0.20/24}}}
arrays:
  san: {controllers: {ctl1..2: {interfaces: {p1: {address: 10.1.0.2$n/24}, p2: {address: 10.2.0.2$n/24}}}}}
switches: {lan: {}, left: {}, right: {}}
cables:
  lan1..2: {ends: [n$n.eth0, lan], rate: 1Gbit}
  vote-lan: {ends: [vote.eth0, lan], rate: 1Gbit}
  a1..2: {ends: [n$n.eth1, left], rate: 10Gbit}
  b1..2: {ends: [n$n.eth2, right], rate: 10Gbit}
  c1..2: {ends: [ctl$n.p1, left], rate: 10Gbit}
  d1..2: {ends: [ctl$n.p2, right], rate: 10Gbit}
stack:
  preset: corosync-3
  corosync: {links: [{over: eth0}], quorum: {device: {net: {host: vote}}}}
  fencing: {agent: fence_ipmilan, at: lan}
  iscsi: {lun: {target: san, initiators: [n1..2], over: [eth1, eth2], protection: single-user, keepsTrying: true, multipath: {no_path_retry: queue}}}
services: {mail: {server: n1, storage: 'iscsi:lun', highlyAvailable: true}}
requirements: {purpose: ${purpose}}`;

test('a second switch goes before a free link that would save no guest', t => {
	const text = pairOnOneLan('company-ha');
	t.like(stepsOf(text), [
		{need: 'needed', change: 'second-switch:lan', drawback: null},
		{need: 'recommended', change: 'second-ring-link:eth1', drawback: null},
	]);
	t.deepEqual(brokenLaws(text), []);
});

test('a home gets the free link, and is told what it costs and leaves', t => {
	const text = pairOnOneLan('home-ha');
	const [link, ...others] = stepsOf(text);
	t.like(link, {change: 'second-ring-link:eth1', isFree: true, stillLost: ['switch:lan']});
	tells(t, link?.drawback ?? '', ['still unreachable', 'does not move its guests']);
	t.notRegex(link?.briefDrawback ?? 'missing', /missing|does not move/);
	t.deepEqual([others, brokenLaws(text)], [[], []]);
});

test('`advise` says what an alternative leaves lost (long)', async t => {
	const {advice} = await advise(pairOnOneLan('company-ha'));
	t.is(advice.turning[0]?.stillLost, undefined);
	tells(t, JSON.stringify(adviceDocument(advice)), ['only the needed steps', 'still unreachable']);
});

const REPLICATED = 'highlyAvailable: true, replication: {to: [n1..3], every: 5min}';

const bonded = ({switches = 'top1..2: {stack: top}', second = 'top2', ceph = false} = {}) => `
schemaVersion: 2
name: bonded
servers:
  n1..3:
    interfaces:
      eth0: {}
      eth1: {}
      bond0: {kind: bond, ports: [eth0, eth1], mode: 802.3ad, lacpRate: fast}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.0.0.1$n/24}
switches: {${switches}}
cables:
  a1..3: {ends: [n$n.eth0, top1], rate: 1Gbit}
  b1..3: {ends: [n$n.eth1, ${second}], rate: 1Gbit}
  ${second === 'top1' ? '' : 'peer1..2: {ends: [top1, top2], rate: 40Gbit, lag: peer}'}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}]}
  ${ceph ? 'ceph: {over: vmbr0, monitors: [n1..3], osds: {n1..3: 4}}' : ''}
services: {vm1..3: {server: n1..3, ${ceph ? 'highlyAvailable: true, storage: ceph' : REPLICATED}}}
requirements: {purpose: company-ha}`;

test('where only MLAG would cure a failure, keeping quorum is enough, and says what is still lost', t => {
	t.like(stepsOf(bonded())[0], {need: 'needed', stillLost: ['shared-risk:stack-top']});
	t.deepEqual(brokenLaws(bonded()), []);
});

test('an MLAG peer may take a second new switch, and comes after an ordinary one', async t => {
	const {advice} = await advise(bonded({switches: 'top1: {}', second: 'top1'}));
	t.is(advice.turning[0]?.changes[0]?.id, 'second-switch:top1:without-mlag');
	const peer = advice.tried.find(({changes}) => changes[0]?.id === 'second-switch:top1');
	t.deepEqual(peer?.toBuy.slice(0, 2), ['1 switch', '1 more switch (if yours lacks MLAG)']);
});

test('faster ports may take faster switches', t => {
	const {findings} = check(bonded({ceph: true})).result;
	const upgrade = findings.find(({repair}) => repair?.includes('better-lines:rate') === true);
	t.is(upgrade?.toBuy?.[0], '2 faster switches (if yours lack such ports)');
});

const twoSites = (nodes: number, rest: string, length = '5km'): string => `
schemaVersion: 2
name: halls
sites: {east: {}, west: {}}
servers:
  e1..${nodes}: {site: east, resources: {cpuCores: 8, memory: 64GiB, disk: 4000GiB}, interfaces: {eth0: {address: 10.0.0.1$n/24}}}
  w1..${nodes}: {site: west, resources: {cpuCores: 8, memory: 64GiB, disk: 4000GiB}, interfaces: {eth0: {address: 10.0.0.2$n/24}}}
switches: {swe: {site: east}, sww: {site: west}}
cables:
  a1..${nodes}: {ends: [e$n.eth0, swe], rate: 10Gbit}
  b1..${nodes}: {ends: [w$n.eth0, sww], rate: 10Gbit}
  fibre: {ends: [swe, sww], rate: 10Gbit, length: ${length}}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}
${rest}`;

const ERP = `services: {erp: {server: e1, highlyAvailable: true, replication: {to: [w1], every: 5min}}}
requirements: {purpose: company-ha}`;

for (const nodes of [2, 3]) {
	test(`two sites of ${nodes} nodes get the witness rather than a second line`, t => {
		const {result} = check(twoSites(nodes, ERP));
		t.deepEqual(
			result.nextSteps.flatMap(({need, isFree, change}) =>
				need === 'needed' && !isFree ? change : [],
			),
			['witness'],
		);
		t.deepEqual(shownSteps(result).closing, []);
	});
}

test('two even sites hear of the witness where no step adds it', t => {
	const {result} = check(twoSites(2, 'requirements: {purpose: company-ha}'));
	t.false(result.nextSteps.some(({change}) => change === 'witness'));
	tells(t, shownSteps(result).closing.join(' '), ['witness']);
});

test('a fibre that is too long for light has to be shorter, not faster', t => {
	t.true(stepsOf(twoSites(2, ERP, '250km')).some(({text}) => text.includes('a shorter line')));
});

test('stretch mode buys the disks that its copies need, and no others', t => {
	const buysDisks = (disk: string) => {
		const rest = `  ceph: {over: eth0, monitors: [e1, e2, w1], osds: {e1..2: 4, w1..2: 4}}
services: {erp: {server: e1, highlyAvailable: true, storage: ceph, disk: ${disk}}}
requirements: {purpose: two-sites-ha}`;
		const stretch = stepsOf(twoSites(2, rest)).find(({text}) => text.includes('stretch mode'));
		return stretch?.toBuy.some(item => item.includes('disk space'));
	};
	t.deepEqual(['500GiB', '3000GiB'].map(buysDisks), [false, true]);
});

const rented = ({third = 'fsn', ceph = false} = {}): string => `
schemaVersion: 2
name: rented
sites: {fsn: {place: fsn1}${third === 'fsn' ? '' : ', hel: {place: hel1}'}}
providers: {public: {preset: routed}, vswitch: {preset: hetzner-vswitch}}
servers:
${['fsn', 'fsn', third]
	.map(
		(site, index) => `  n${index + 1}:
    site: ${site}
    interfaces:
      eth0: {address: 198.18.${index}.2/32, gateway: 198.18.${index}.1}
      eth0.4000: {kind: vlan, of: eth0, tag: 4000, mtu: 1400}
      vmbr1: {kind: bridge, ports: [eth0.4000], mtu: 1400, address: 10.1.0.1${index}/24}`,
	)
	.join('\n')}
uplinks:
  a1..3: {from: n$n.eth0, to: public, rate: 1Gbit}
  b1..3: {from: n$n.eth0.4000, to: vswitch, rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr1}]}
  ${ceph ? 'ceph: {over: vmbr1, monitors: [n1..3], osds: {n1..3: 2}}' : ''}
services: {vm1..3: {server: n1..3, network: vmbr1, users: vswitch, ${ceph ? 'highlyAvailable: true, storage: ceph' : REPLICATED}}}
requirements: {purpose: company-ha}`;

test('a purchase that raises the downtime says what it buys instead', t => {
	const [step] = stepsOf(rented({ceph: true}));
	tells(t, step?.drawback ?? '', ['downtime rises from', 'safer under load']);
});

test('moving the last node into a site is no fix for the loss of that site', t => {
	const {findings, nextSteps} = check(rented({third: 'hel'})).result;
	const loss = findings.find(({failures}) => failures.includes('site:fsn'));
	t.is(nextSteps[0]?.change, 'rent-nearby');
	t.like(loss, {state: 'to-decide', repair: undefined});
	t.false(nextSteps.some(step => step.findings.includes(loss?.id ?? '')));
});

test('a private network that only adds downtime is no step, and has its drawback as an optional fix', t => {
	const {text} = init({
		where: 'rented',
		nodes: 3,
		vpn: 'wireguard',
		purpose: 'company-ha',
		storage: 'zfs',
	});
	const {findings, nextSteps} = check(text).result;
	const optional = findings.find(({repair}) => repair?.includes('private-network') === true);
	tells(t, optional?.drawback ?? '', ['no longer restart by themselves']);
	t.false(nextSteps.some(({change}) => change === 'private-network'));
});

test('page 1 keeps the setting that settles a question about a timeout', t => {
	const input = check(bonded());
	const isPrinted = (reasonOf: string): boolean => {
		const nextSteps = input.result.nextSteps.map(
			step => ({...step, kind: 'question', reasonOf, text: 'Set the timeout.'}) as const,
		);
		const blocks = decisionSection({...input, result: {...input.result, nextSteps}});
		return JSON.stringify(blocks).includes('Set the timeout.');
	};
	t.deepEqual(['time:guest-disk-timeout', 'gap:storage'].map(isPrinted), [true, false]);
});
