/** The runbook's steps that could harm a cluster, or stop on a freshly installed machine. */
import {spawnSync} from 'node:child_process';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import test from 'ava';
import {init} from '../../../src/app/init/init.ts';
import {ownFolder} from '../../_support/folder.ts';
import {servicesText} from '../../engines/simulator/_support/services.ts';
import {exported} from '../_support/runbook.ts';

const gallery = (name: string): string => readFileSync(`topology/gallery/${name}.yaml`, 'utf8');
const company = (storage: 'ceph' | 'zfs') =>
	exported(init({nodes: 3, network: 'redundant', storage, purpose: 'company-ha'}).text);

test('a node is rebooted only in maintenance mode, once its guests have left', t => {
	const scripts = company('ceph')
		.blocks.filter(({step}) => step === 'Reboot each node')
		.map(({script}) => script);
	t.regex(scripts[0] ?? '', /node-maintenance enable.*\nceph osd set noout\n.* drained && reboot$/);
	t.regex(scripts[1] ?? '', /unset noout\n.*node-maintenance disable/);
});

test('rules are added once the HA manager knows all nodes, and the check names them', async t => {
	const text = servicesText()
		.replace(/preset: proxmox[\w-]+/, 'preset: proxmox-ve-9')
		.replaceAll(/( {2}s[12]: .*)\}/g, '$1, group: [n1, n2], strict: false}')
		.replace(/( {2}s2: .*)\}/, '$1, togetherWith: [s1]}');
	const {runbook, read} = exported(text);
	t.regex(
		runbook,
		/ha-manager add(?:(?!rules add)[^])*sh apply.sh ha-ready 3\nha-manager rules add/,
	);
	t.regex(runbook, /`in use`:\s`nodes-s1`,\s`with-s1`/);
	const cwd = await ownFolder(t);
	writeFileSync(join(cwd, 'apply.sh'), read('n1/apply.sh'));
	// Each call shows one more node.
	writeFileSync(join(cwd, 'ha-manager'), '#!/bin/sh\necho "lrm n (idle)" >>status; cat status', {
		mode: 0o755,
	});
	const ready = (seconds: string) =>
		spawnSync('sh', ['apply.sh', 'ha-ready', '3'], {
			cwd,
			env: {PATH: `${cwd}:/usr/bin:/bin`, HA_SECONDS: seconds},
			encoding: 'utf8',
		});
	t.like(ready('0'), {
		status: 1,
		stderr: 'The HA manager knows 1 of 3 nodes, so it may refuse rules. See: ha-manager status\n',
	});
	t.is(ready('60').status, 0);
	t.is(readFileSync(join(cwd, 'status'), 'utf8').match(/lrm/g)?.length, 3);
});

test('with `auto_tie_breaker`, only the node that breaks the tie is needed for quorum', t => {
	const text = gallery('two-nodes-and-a-pi').replace(
		/quorum: .*\n/,
		'quorum: {auto_tie_breaker: 1}\n',
	);
	t.regex(exported(text).runbook, /no quorum while pve1 is down/);
});

test('no reboot is ordered where it would take quorum from nodes with HA guests', t => {
	const text = gallery('two-nodes-and-a-pi')
		.replace(/ +quorum: .*\n/, '')
		.replace('{server: pve1,', '{server: pve1, highlyAvailable: true,');
	const {left, runbook} = exported(text);
	t.regex(left, /Without pve1 and pve2 there is no quorum/);
	t.notRegex(runbook, /&& reboot/);
});

test('the preview, the change and its confirmation are pasted one by one, and machine by machine', t => {
	const {blocks, runbook} = company('ceph');
	const applying = blocks.filter(({script}) => /apply.sh (check|network|keep)/.test(script));
	t.deepEqual(
		applying.map(({script}) => script.trim()),
		['sh apply.sh check', 'sh apply.sh network', 'sh apply.sh keep'],
	);
	t.regex(runbook, /all three boxes on one server before you start the next/);
});

test('repository, NIC names, clocks and the ZFS pool come before what needs them', t => {
	t.regex(
		company('zfs').runbook,
		/apply.sh nics eth0=eno1[^]*NTPSynchronized[^]*pvecm create[^]*zpool create[^]*pvesm add zfspool[^]*\. Guests\n[^]*pvesr /,
	);
	t.regex(exported(gallery('two-nodes-and-a-pi')).runbook, /apply.sh repository[^]*apt update/);
});

test('the firewall’s ports, the VLANs and the gateway’s switch port are listed', t => {
	const {left, runbook} = company('ceph');
	t.regex(left, /UDP 5405 .*UDP 5406 .*TCP 22 .*8006.*3300.*6789.*6800 to 7568/);
	t.regex(runbook, /Create VLAN 11, 12, 13\./);
	t.regex(runbook, /node1 eth0 .*untagged 11/);
	const plain = exported(
		gallery('three-mini-pcs').replaceAll('/24}', '/24, gateway: 192.168.1.1}'),
	);
	t.regex(plain.runbook, /\| 192\.168\.1\.1 \| switch1 \| untagged 1 /);
	t.regex(plain.runbook, /### Gateways/);
	t.notRegex(exported(gallery('two-firewalls')).runbook, /### Gateways/);
});

test('machines whose subnets share a broadcast domain answer ARP as the engines assume', t => {
	const flat = exported(gallery('drbd-pair').replaceAll(/, vlans: .*?\}/g, ''));
	t.regex(flat.read('pve1/etc/sysctl.d/90-arp.conf'), /arp_ignore = 1\n.*arp_announce = 2/);
	t.regex(flat.runbook, /apply.sh install arp\nsysctl -p/);
	t.notRegex(exported(gallery('drbd-pair')).runbook, /arp/);
});
