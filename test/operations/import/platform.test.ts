/** Proxmox VE from a few files of one node, whose corosync.conf does not give it away. */
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {importFiles} from '../../../src/operations/import/import.ts';

const node = (n: number): string =>
	`  node {\n    name: pve${n}\n    nodeid: ${n}\n    ring0_addr: 10.0.0.${n}\n  }\n`;

const COROSYNC = `totem {\n  version: 2\n  cluster_name: shop\n}\nnodelist {\n${[1, 2, 3].map(node).join('')}}\nquorum {\n  provider: corosync_votequorum\n}\n`;

const interfaces = (bridge: string): string => `auto ${bridge}
iface ${bridge} inet static
	address 10.0.0.1/24
	bridge-ports eno1

auto eno2
iface eno2 inet static
	address 10.9.0.1/24
`;

function imported(files: Readonly<Record<string, string>>) {
	const given = Object.entries({'corosync.conf': COROSYNC, ...files}).map(([name, text]) => ({
		name,
		text,
	}));
	const {text, findings} = importFiles(given);
	return {text: text ?? '', findings: JSON.stringify(findings)};
}

for (const [sign, files, preset] of [
	['datacenter.cfg', {'datacenter.cfg': 'keyboard: de\n'}, 'proxmox-ve-9'],
	['a bridge vmbr0', {interfaces: interfaces('vmbr0')}, 'proxmox-ve-9'],
	['a bridge br0', {interfaces: interfaces('br0')}, 'corosync-3'],
] as const) {
	test(`${sign} beside a plain corosync.conf gives ${preset}`, t => {
		t.is(/preset: (\S+)/.exec(imported(files).text)?.[1], preset);
	});
}

const migratingOver = (network: string) =>
	imported({
		interfaces: interfaces('vmbr0'),
		'datacenter.cfg': `migration: secure,network=${network}\n`,
	});

test('nodes without files are assumed to have the migration network of the one with files', t => {
	const {text, findings} = migratingOver('10.9.0.0/24');
	const {ends} = loadNetwork(text, 'design.yaml').traffic.migration;
	t.deepEqual(
		ends?.map(({address}) => address),
		['10.9.0.1', '10.9.0.2', '10.9.0.3'],
	);
	t.notRegex(findings, /migration fails/);
});

test('migration is reported to fail only on a node whose files lack the network', t => {
	t.regex(migratingOver('10.8.0.0/24').findings, /in it on pve1\. Without one, migration fails/);
});
