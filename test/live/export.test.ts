/** The runbook, followed on machines as the Proxmox VE installer leaves them, and its other files before their real parsers. */
import {spawn} from 'node:child_process';
import {mkdir, readdir, readFile, writeFile} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {text as allOf} from 'node:stream/consumers';
import {setTimeout} from 'node:timers/promises';
import test, {type ExecutionContext} from 'ava';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {containerName} from '../../src/engines/docker/containers.ts';
import {ownFolder} from '../_support/folder.ts';
import {exported} from '../operations/_support/runbook.ts';
import {openLab, type Lab} from './_support/lab.ts';

const NODES = ['pve1', 'pve2', 'pve3'];

const CABLES = `
switches: {lan: {}, jumbo: {mtu: 9000}}
cables:
  pve1..3-lan: {ends: [pve$n.eth0, lan]}
  pve1..3-jumbo: {ends: [pve$n.eth1, jumbo]}`;

const RACK = `schemaVersion: 1
name: rack
title: What is in the rack
servers:
  pve1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {mtu: 9000}}}
  router: {interfaces: {eth0: {address: 10.1.0.254/24}}}
${CABLES}
  router: {ends: [router.eth0, lan]}
stack: {preset: none}
`;

/** It has neither the guest bridge nor the gateway. */
const DESIGN = `schemaVersion: 1
name: a_cluster_with_a_long_name
title: Every tunnel that this kernel can make
servers:
  pve1..3:
    interfaces:
      eth0: {address: 10.1.0.$n/24}
      eth1: {address: 10.2.0.$n/24, mtu: 9000}
      vmbr1: {kind: bridge, ports: [tap1], address: 10.4.0.$n/24}
      vmbr2: {kind: bridge, ports: [vxlan0], address: 10.5.0.$n/24}
${CABLES}
overlays:
  mesh:
    kind: tinc
    members: [pve1..3]
    underlay: eth1
    subnet: 10.3.0.0/24
    addresses: {pve1..3: 10.3.0.$n}
  star: {kind: openvpn, server: pve1, clients: [pve2, pve3], clientToClient: true, underlay: eth1, device: tap1}
  wide: {kind: vxlan, members: [pve1..3], underlay: eth1, vni: 5, device: vxlan0}
stack:
  preset: proxmox-ve-8
  corosync:
    totem: {token: 5000}
    links: [{over: eth1}, {over: mesh}, {over: vmbr1}, {over: vmbr2}]
`;

/**
 * pve-installer, Proxmox/Install.pm; then a guest's port on the bridge, which Proxmox's ifupdown2 leaves alone. NICs keep the
 * rack's MTU: ifupdown2 sets it through /sys, which is read-only here.
 */
const INSTALL = String.raw`
n=$(hostname | tr -dc 0-9)
printf '127.0.0.1 localhost.localdomain localhost\n10.1.0.%s pve%s.example.org pve%s\n' $n $n $n >/etc/hosts
cat >/etc/network/interfaces <<END
auto lo
iface lo inet loopback

iface eth0 inet manual

auto vmbr0
iface vmbr0 inet static
	address 10.1.0.$n/24
	gateway 10.1.0.254
	bridge-ports eth0
	bridge-stp off
	bridge-fd 0
	bridge-ports-condone-regex ^tap

iface eth1 inet manual

source /etc/network/interfaces.d/*
END
mkdir -p /run/network /run/openvpn
ip address flush dev eth0
ip link set eth1 down
ifreload -a
ip tuntap add tap100i0 mode tap
ip link set tap100i0 master vmbr0

# The image has its packages already, and no systemd: units are started by their own ExecStart.
cd /usr/local/sbin
printf '#!/bin/sh\n[ $1 = update ] || { shift 2; dpkg-query -W "$@"; }\n' >apt
cat >systemctl <<'END'
#!/bin/sh
[ "$1 $2" = 'enable --now' ] || exit 0
shift 2
for unit; do
	start=$(sed -n "/^ExecStart=/{s///;s/%i/$(echo $unit | cut -d @ -f 2)/g;p}" /lib/systemd/system/$(echo $unit | sed 's/@.*/@/').service)
	[ -n "$start" ] || exit 1
	setsid sh -c "$start" </dev/null >>/tmp/units.log 2>&1 &
done
END
chmod +x apt systemctl`;

test('the runbook takes installed nodes to a cluster, and they keep their bridge and gateway', async t => {
	t.timeout(600_000);
	const {files, blocks} = exported(DESIGN);
	await using lab = await openLab(loadNetwork(RACK, 'rack.yaml'));
	const {here, on} = await workstation(t, lab, files);
	const everywhere = (script: string, nodes = NODES) =>
		Promise.all(nodes.map(node => on(node, script)));
	await everywhere(INSTALL);

	const steps = ['Servers', 'Network', 'Tunnels', 'Check every path'];
	const followed = blocks.filter(({step}) => steps.includes(step));
	t.deepEqual([...new Set(followed.map(({step}) => step))], steps);
	for (const {on: nodes, script} of followed) {
		const follow = (): Promise<unknown> =>
			nodes.length === 0 ? here(script) : everywhere(`cd ringproof\n${script}`, [...nodes]);
		await (script.includes(' ping ') ? eventually(follow) : follow());
	}

	// A later reload, as the web interface does it, leaves the tunnels in their bridges.
	await everywhere('ifreload -a; ping -c 1 -w 10 10.1.0.254');
	const links = await on(
		'pve2',
		'ip -o link; ip route; cat /etc/hosts; stat -c "%a %n" /etc/tinc/mesh/*',
	);
	for (const line of [
		/tap100i0.* master vmbr0/,
		/tap1:.* master vmbr1/,
		/^default via 10.1.0.254 dev vmbr0/m,
	]) {
		t.regex(links, line);
	}
	t.regex(links, /^10\.1\.0\.2 pve2\.example\.org pve2$/m);
	t.regex(links, /^600 .*rsa_key\.priv$/m);

	// What pvecm leaves: the same members without the design's timers. The lab's cables must outrank corosync.
	await everywhere(String.raw`cd ringproof; mkdir /etc/pve
		sed '/token/d; s/config_version: 1/config_version: 3/' etc/corosync/corosync.conf >/etc/pve/corosync.conf
		sh apply.sh pve-corosync
		printf 'system {\nsched_rr: no\n}\n' | cat /etc/pve/corosync.conf - >/etc/corosync/corosync.conf
		yes | head -c 256 >/etc/corosync/authkey
		corosync </dev/null >/tmp/corosync.log 2>&1`);
	const state = await eventually(() =>
		on(
			'pve3',
			`corosync-quorumtool -s | grep 'Total votes: *3'; corosync-cfgtool -n | grep -c ' enabled connected' | grep -x 8; corosync-cmapctl`,
		),
	);
	t.regex(state, /^runtime\.config\.totem\.token .* = 5650$/m);
	t.regex(state, /^totem\.config_version .* = 4$/m);

	const guests = String.raw`mkdir -p /etc/pve/nodes/pve2/{qemu-server,lxc}; cd /etc/pve/nodes/pve2
		printf 'name: web-1\n[snapshot]\nname: db\n' >qemu-server/100.conf; echo 'hostname: db' >lxc/101.conf`;
	t.is(await on('pve1', `${guests}; cd; sh ringproof/apply.sh sid web_1 db`), 'vm:100,ct:101\n');
	await t.throwsAsync(on('pve1', 'sh ringproof/apply.sh sid db mail'), {
		message: /has to be called mail/,
	});

	await on('pve1', 'ip link set eth1 mtu 1500');
	await t.throwsAsync(on('pve1', 'sh ringproof/apply.sh ping direct'), {
		message: /FAILED +pve2 10\.2\.0\.2 answers, but not to packets of 9000/,
	});
	await on('pve1', 'ip link set eth1 mtu 9000');

	// A change that cuts the node off, and that nobody confirms, is rolled back.
	await on(
		'pve1',
		`cd ringproof; sed -i 's/address 10.2.0.1/address 10.9.0.1/' etc/network/interfaces
		ROLLBACK_SECONDS=2 sh apply.sh network --force`,
	);
	t.regex(
		await eventually(() =>
			on(
				'pve1',
				'test ! -e /var/backups/ringproof/network/pending; cd ringproof; sh apply.sh ping direct',
			),
		),
		/ok +pve2 10\.2\.0\.2/,
	);
});

const RENTED = `schemaVersion: 1
name: rented
providers: {public: {preset: routed}}
servers:
  pve1..2: {interfaces: {eth0: {address: 198.18.$n.2/24, gateway: 198.18.$n.1}}}
  pve3: {role: arbiter, interfaces: {eth0: {address: 198.18.3.2/24, gateway: 198.18.3.1}}}
uplinks:
  pve1..3-public: {from: pve$n.eth0, to: public}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}], quorum: {device: {net: {host: pve3}}}}}
`;

test('a made-up address replaces a real one only with --force, and a VPS keeps its own', async t => {
	t.timeout(300_000);
	const {files, blocks} = exported(RENTED);
	await using lab = await openLab(loadNetwork(RACK, 'rack.yaml'));
	const {here, on} = await workstation(t, lab, files);
	await Promise.all(['pve1', 'pve3'].map(node => on(node, INSTALL)));
	await here(blocks[0]?.script ?? '');
	const apply = (node: string, words: string) =>
		on(node, `sh ringproof/apply.sh ${words}; ip -o address`);
	for (const command of ['check', 'network']) {
		await t.throwsAsync(apply('pve1', command), {
			message: /made up 198\.18\.1\.2, and pve1 would lose:\s+10\.1\.0\.1 /,
		});
		t.regex(await apply('pve3', command), /keeps the network[^]*inet 10\.1\.0\.3\//);
	}
	t.regex(await apply('pve1', 'network --force'), /inet 198\.18\.1\.2\//);
	await apply('pve1', 'keep');
	await t.notThrowsAsync(apply('pve1', 'check'));
});

/**
 * Each prints nothing for a file that it accepts. Two modules of ifupdown2 declare `ovs-type`, and each rejects the other's values.
 * corosync has to find this machine among the nodes.
 */
const PARSE = String.raw`cd ringproof
mkdir -p /run/network
for file in */interfaces; do ifup -a -s -i $file 2>&1 | sed -E "/ovs-type: invalid value .OVS(Bridge|Port|IntPort|Bond|Tunnel).:/d; s|^|$file: |"; done
sed -i '0,/ name: .*/s// name: pve1/' */corosync.conf
yes | head -c 256 >/etc/corosync/authkey
for file in */corosync.conf; do corosync -t -c $file >/tmp/said 2>&1 || { echo $file; cat /tmp/said; }; done
for file in */frr.conf; do vtysh --config_dir /tmp -C -f $file 2>/tmp/said || { echo $file; cat /tmp/said; }; done
for file in */keepalived.conf; do keepalived -t -f $file || echo $file; done`;

/** Bonds, VLANs, WireGuard and Open vSwitch, which the lab's kernel may lack. */
const STACKS = /bond-mode|vlan-id|type wireguard|OVSBridge/;

async function shippedSamples() {
	const paths = (await readdir('topology', {recursive: true})).filter(path =>
		path.endsWith('.yaml'),
	);
	const texts = await Promise.all(paths.map(path => readFile(join('topology', path), 'utf8')));
	const ospf = texts
		.filter(text => text.includes('protocol: openfabric'))
		.map(text =>
			text.replace('protocol: openfabric', 'protocol: ospf').replaceAll(/\n\s+hello\w+: \w+/g, ''),
		);
	const samples = new Map<string, {path: string; text: string; mode: number}>();
	for (const [index, design] of [...texts, ...ospf].entries()) {
		const {files} = exported(design);
		for (const {path, text: own} of files.filter(file => !file.path.includes('interfaces.d'))) {
			const included = files.filter(file => file.path.startsWith(`${path}.d/`));
			const text = [own, ...included.map(file => file.text)].join('\n');
			const name =
				/\/(corosync\.conf|frr\.conf|keepalived\.conf)$/.exec(path)?.[1] ??
				(path.includes('/etc/network/') && STACKS.test(text) ? 'interfaces' : null);
			// One of each shape. The lab's corosync is version 3, and keepalived wants interfaces that exist.
			if (name !== null && !/ringnumber|^ {2}interface (?!eth|\{)/m.test(text)) {
				const shape = [...new Set(text.match(/^\s*[a-z_-]+( [a-z]+\b)?/gm))].toSorted().join();
				samples.set(shape, {
					path: `pve1/${index}-${path.split('/')[0]}/${name}`,
					text,
					mode: 0o644,
				});
			}
		}
	}
	return [...samples.values()];
}

test('ifupdown2, corosync, FRR, keepalived and crushtool accept what the shipped designs export', async t => {
	t.timeout(600_000);
	const samples = await shippedSamples();
	const kinds = new Set(samples.map(({path}) => path.split('/').at(-1)));
	t.is(kinds.size, 4);
	await using lab = await openLab(loadNetwork(RACK.replaceAll('pve1..3', 'pve1..2'), 'rack.yaml'));
	const {here, on} = await workstation(t, lab, samples);
	await here(`tar -C pve1 -cf - . | ssh root@pve1 'mkdir ringproof; tar -C ringproof -xof -'`);
	t.is(await on('pve1', `exec 2>&1; ${PARSE}`), '');

	const stretch = await readFile(
		'test/fixtures/reality/incidents/33-ceph-stretch/design.yaml',
		'utf8',
	);
	const [commands = ''] = /^crushtool -d[^]*?-o crush\.new/m.exec(exported(stretch).runbook) ?? [];
	const placed = await on(
		'pve1',
		`crushtool -o crush.bin --build --num_osds 4 host straw2 1 datacenter straw2 2 default straw2 0
		${commands}
		crushtool -i crush.new --test --rule 100 --num-rep 4 --x 1 --show-mappings`,
	);
	t.deepEqual(/\[(.*)\]/.exec(placed)?.[1]?.split(',').toSorted(), ['0', '1', '2', '3']);
});

test('the installer’s bridge moves onto a bond, and what would be lost stops the change', async t => {
	t.timeout(600_000);
	const bonded = RACK.replace(
		'{eth0: {address: 10.1.0.$n/24}, eth1: {mtu: 9000}}',
		'{eth0: {}, eth1: {}, bond0: {kind: bond, mode: active-backup, ports: [eth0, eth1], address: 10.1.0.$n/24}}',
	);
	await using lab = await openLab(loadNetwork(RACK.replaceAll('pve1..3', 'pve1..2'), 'rack.yaml'));
	const {here, on} = await workstation(t, lab, exported(bonded).files);
	await here(`tar -C pve1 -cf - . | ssh root@pve1 'tar -xof -'`);
	await on('pve1', INSTALL);
	const merged = await on('pve1', 'sh apply.sh check >/dev/null; cat interfaces.merged');
	t.regex(merged, /^iface bond0 inet manual\n\tbond-slaves eth0 eth1$/m);
	t.regex(
		merged,
		/^iface vmbr0 inet static\n\taddress 10.1.0.1.24\n\tgateway 10.1.0.254\n\tbridge-ports bond0$/m,
	);
	t.is(await on('pve1', 'cp interfaces.merged /etc/network/interfaces; sh apply.sh check'), '');

	const route =
		'sed -i "/gateway/a post-up ip route add 10.7.0.0/16 via 10.1.0.9" /etc/network/interfaces';
	await t.throwsAsync(on('pve1', `${route}; sh apply.sh network`), {
		message: /Nothing was changed[^]*vmbr0: up ip route add/,
	});
	await t.throwsAsync(
		on('pve1', 'sed -i s/10.1.0.1/10.8.0.1/ etc/network/interfaces; sh apply.sh network'),
		{message: /the gateway: default via 10.1.0.254/},
	);
});

test('every address of a NIC moves onto the installer’s bridge, and a reload removes none', async t => {
	t.timeout(300_000);
	const rack = RACK.replaceAll('pve1..3', 'pve1..2');
	const design = rack.replace('10.1.0.$n/24', "$&, moreAddresses: ['fd00::$n/64', 10.3.0.$n/24]");
	await using lab = await openLab(loadNetwork(design, 'rack.yaml'));
	const {here, on} = await workstation(t, lab, exported(design).files);
	await here(`tar -C pve1 -cf - . | ssh root@pve1 'tar -xof -'`);
	await on('pve1', INSTALL);
	await on('pve1', 'sh apply.sh network; sh apply.sh keep');
	t.regex(
		await on('pve1', 'ip -br address show vmbr0'),
		/ 10\.1\.0\.1\/24 10\.3\.0\.1\/24 fd00::1\/64 /,
	);
	// The kernel drops a route together with its source address.
	const route = 'ip route add 10.7.0.0/16 dev vmbr0 src 10.3.0.1';
	t.regex(await on('pve1', `${route}; ifreload -a; ip route`), /^10\.7\.0\.0/m);
	await t.throwsAsync(
		on('pve1', 'sed -i /10.3.0.1/d etc/network/interfaces; sh apply.sh network'),
		{
			message: /Nothing was changed[^]*vmbr0: address 10\.3\.0\.1\/24/,
		},
	);
});

/** The files of pve-docs, pve-package-repos.adoc, and guests as `qm list` and `pct list` print them. */
const PROXMOX_NODE = String.raw`cd /etc/apt/sources.list.d
printf 'Types: deb\nURIs: https://enterprise.proxmox.com/debian/pve\nComponents: pve-enterprise\n' >pve-enterprise.sources
echo 'deb https://enterprise.proxmox.com/debian/ceph-quincy bookworm enterprise' >ceph.list
cd /usr/local/sbin
printf '#!/bin/sh\ncat /tmp/vms\n' >qm; printf '#!/bin/sh\necho VMID Status Name\n' >pct; chmod +x qm pct
echo '100 web running 2048 32.00 4711' >/tmp/vms`;

test('apply.sh maps NICs, changes repositories, and guards keep and the reboot', async t => {
	t.timeout(600_000);
	const rack = RACK.replaceAll('pve1..3', 'pve1..2');
	// The design's eth1 is the machine's eth0, so a replacement one after the other would go wrong.
	const design = rack
		.replace(
			'{eth0: {address: 10.1.0.$n/24}, eth1: {mtu: 9000}}',
			'{eth1: {address: 10.1.0.$n/24}, nic9: {address: 10.2.0.$n/24, mtu: 9000}}',
		)
		.replace('pve$n.eth1', () => 'pve$n.nic9')
		.replace('pve$n.eth0', () => 'pve$n.eth1');
	await using lab = await openLab(loadNetwork(rack, 'rack.yaml'));
	const {here, on} = await workstation(t, lab, exported(design).files);
	await here(`tar -C pve1 -cf - . | ssh root@pve1 'tar -xof -'`);
	await on('pve1', INSTALL);
	const refuses = (script: string, message: RegExp) => t.throwsAsync(on('pve1', script), {message});

	await refuses('sh apply.sh machine', /no NIC nic9[^]*sh apply.sh nics eth1=NAME nic9=NAME/);
	await refuses('sh apply.sh nics nic9=eth1', /Two of the design's NICs would be eth1/);
	await refuses('sh apply.sh nics eth7=eth1', /The design has no NIC eth7/);
	await on('pve1', 'sh apply.sh nics eth1=eth0 nic9=eth1; SSH_CONNECTION=old sh apply.sh network');
	t.regex(
		await on('pve1', 'ip -br address | sort'),
		/^eth1 .*10\.2\.0\.1[^]*^vmbr0 .*10\.1\.0\.1/m,
	);
	await refuses('SSH_CONNECTION=old sh apply.sh keep', /from a new SSH connection/);
	await on('pve1', 'SSH_CONNECTION=new sh apply.sh keep');

	await on('pve1', `${PROXMOX_NODE}; cd; sh apply.sh repository`);
	t.is(
		await on('pve1', 'cd /etc/apt/sources.list.d; cat ceph.list pve-enterprise.sources'),
		'deb http://download.proxmox.com/debian/ceph-quincy bookworm no-subscription\nTypes: deb\n' +
			'URIs: http://download.proxmox.com/debian/pve\nComponents: pve-no-subscription\n',
	);
	await refuses('DRAIN_SECONDS=0 sh apply.sh drained', /still run on pve1[^]*100 web/);
	await on('pve1', 'sed -i s/running/stopped/ /tmp/vms; sh apply.sh drained');
	await refuses('rm /tmp/vms; sh apply.sh drained', /could not be listed/);
});

/** The exported folder, with an `ssh` that leads into the lab's containers. */
async function workstation(
	t: ExecutionContext,
	{engine}: Lab,
	files: readonly {path: string; text: string; mode: number}[],
) {
	const folder = await ownFolder(t);
	const ssh = `#!/bin/sh\nexec docker exec -i -w /root ${containerName(engine.run, '${1#root@}')} bash -ec "$2"\n`;
	for (const {path, text, mode} of [...files, {path: 'bin/ssh', text: ssh, mode: 0o755}]) {
		await mkdir(dirname(join(folder, path)), {recursive: true});
		await writeFile(join(folder, path), text, {mode});
	}
	const here = async (script: string, ...words: string[]): Promise<string> => {
		const child = spawn('bash', ['-ec', `PATH=$PWD/bin:$PATH\n${script}`, 'bash', ...words], {
			cwd: folder,
			stdio: ['ignore', 'pipe', 'pipe'],
		});
		const ended = new Promise(resolve => child.once('close', resolve));
		const [stdout, stderr] = await Promise.all([allOf(child.stdout), allOf(child.stderr)]);
		if ((await ended) !== 0)
			throw new Error(
				[script, ...words, stdout, stderr.replaceAll(/^warning: .*Read-only.*\n/gm, '')].join('\n'),
			);
		return stdout;
	};
	return {here, on: (node: string, script: string) => here('ssh "$@"', `root@${node}`, script)};
}

/** Tunnels and corosync take their time. */
async function eventually<Result>(attempt: () => Promise<Result>): Promise<Result> {
	const until = Date.now() + 120_000;
	for (;;) {
		try {
			return await attempt();
		} catch (error) {
			if (Date.now() > until) throw error;
			await setTimeout(2000);
		}
	}
}
