/** What apply.sh says that a server would lose. `test/live/export.test.ts` runs the whole script on a node. */
import {execFileSync} from 'node:child_process';
import {mkdir, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import {NETWORK} from '../../../src/operations/export/apply/network.ts';
import {ownFolder} from '../../_support/folder.ts';

const on = (name: string, address: string): string =>
	`iface ${name} inet static\n\taddress ${address}\n`;

const MESH = on('lo', '10.6.0.1/32');
const BY_COMMAND =
	'iface eth0 inet manual\n\tpost-up /sbin/ip -4 addr add 10.0.0.1/24 dev $IFACE\n';
const DHCP = 'iface eth0 inet dhcp\n';
const LEASE = '2: eth0 inet 10.0.0.7/24 scope global dynamic eth0';

const CASES: readonly (readonly [title: string, before: string, after: string, lost?: string])[] = [
	[
		'is replaced',
		on('eth0', '10.0.0.1/24'),
		on('eth0', '10.0.0.11/24'),
		'eth0: address 10.0.0.1/24',
	],
	['stays only on lo', MESH + on('ens1:1', '10.6.0.1/32'), MESH, 'ens1: address 10.6.0.1/32'],
	['a command added', BY_COMMAND, MESH, 'eth0: address 10.0.0.1/24'],
	['was leased', DHCP, on('eth0', '10.0.0.1/24'), 'eth0: address 10.0.0.7/24'],
	[
		'has its zeros elsewhere',
		on('eth0', 'fd00::1:0/64'),
		on('eth0', 'fd00::1/64'),
		'eth0: address fd00::1:0/64',
	],
	['moves to a bond', on('eth0', '10.0.0.1'), on('bond0', '10.0.0.1/24')],
	['turns from a command into an alias', BY_COMMAND, on('eth0:1', '10.0.0.1/24')],
	['turns from a lease into a fixed one', DHCP, on('eth0', '10.0.0.7/24')],
	['is spelled differently', on('eth0', 'FD00:0:0:0:0:0:0:0A/64'), on('eth0', 'fd00::a/64')],
];

for (const [title, before, after, lost = ''] of CASES) {
	test(`an address that ${title} is ${lost === '' ? 'no loss' : 'named'}`, async t => {
		const cwd = await ownFolder(t);
		await mkdir(join(cwd, 'etc/network'), {recursive: true});
		await writeFile(join(cwd, 'before'), before);
		await writeFile(join(cwd, 'after'), after);
		const script = `FILE=$PWD/before MERGED=after\nip() { echo '${LEASE}'; }\n${NETWORK}\nlost_addresses; lost_lines`;
		t.is(execFileSync('sh', ['-euc', script], {cwd, encoding: 'utf8'}).trim(), lost);
	});
}

test('of `ovs_options`, only the words that the new line lacks are named', async t => {
	const cwd = await ownFolder(t);
	await mkdir(join(cwd, 'etc/network'), {recursive: true});
	const bond = (words: string): string => `iface bond0 inet manual\n\tovs_options ${words}\n`;
	await writeFile(join(cwd, 'before'), bond('lacp=active bond_updelay=500 bond_mode=balance-slb'));
	await writeFile(join(cwd, 'after'), bond('bond_mode=balance-slb lacp=active tag=1'));
	const script = `FILE=$PWD/before MERGED=after\n${NETWORK}\nlost_lines`;
	const lost = execFileSync('sh', ['-euc', script], {cwd, encoding: 'utf8'});
	t.is(lost.trim(), 'bond0: ovs-options bond_updelay=500');
});
