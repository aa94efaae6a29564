/** Holders of a virtual IP that would drop each other's advertisements. */
import test from 'ava';
import {importFiles} from '../../../src/operations/import/import.ts';

type Settings = {readonly global?: string; readonly instance?: string};

const filesOf = (node: string, id: number, {global = '', instance = ''}: Settings) => [
	{
		name: `${node}/interfaces`,
		text: `auto eth0\niface eth0 inet static\n\taddress 10.1.0.${id}/24\n`,
	},
	{
		name: `${node}/corosync.conf`,
		text: `totem {\n version: 2\n cluster_name: pair\n}\nnodelist {\n${['a', 'b']
			.map(
				(name, at) =>
					`node {\n name: ${name}\n nodeid: ${at + 1}\n ring0_addr: 10.1.0.${at + 1}\n}\n`,
			)
			.join('')}}\n`,
	},
	{
		name: `${node}/keepalived.conf`,
		text:
			`global_defs {\n${global}\n}\nvrrp_instance web {\n${instance}\n` +
			`interface eth0\nvirtual_router_id 7\npriority ${100 + id}\nvirtual_ipaddress {\n10.1.0.100/24\n}\n}\n`,
	},
];

/** The keys that the import names as the reason for two holders. */
const differences = (a: Settings, b: Settings): readonly string[] =>
	importFiles([...filesOf('a', 1, a), ...filesOf('b', 2, b)]).findings.flatMap(
		({text}) => /`(\w+)` is .* both take the address/.exec(text)?.[1] ?? [],
	);

const PASSWORD = 'authentication {\nauth_type PASS\nauth_pass example\n}';

test('each setting that keeps holders from hearing each other is named', t => {
	for (const [key, settings] of [
		['auth_type', {instance: PASSWORD}],
		['version', {instance: 'version 3'}],
		['version', {global: 'vrrp_version 3'}],
		['advert_int', {instance: 'advert_int 2'}],
		['unicast_peer', {instance: 'unicast_peer {\n10.1.0.2\n}'}],
		['virtual_router_id', {instance: 'virtual_router_id 8'}],
	] as const) {
		t.deepEqual(differences(settings, {}), [key]);
	}
});

test('settings that keepalived ignores may differ', t => {
	const third = {global: 'vrrp_version 3'};
	t.deepEqual(differences({instance: `version 3\nadvert_int 2\n${PASSWORD}`}, third), []);
	t.deepEqual(differences({global: 'vrrp_strict', instance: PASSWORD}, {}), []);
	t.deepEqual(differences({instance: PASSWORD}, {instance: PASSWORD}), []);
});
