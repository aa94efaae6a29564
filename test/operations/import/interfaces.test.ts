/** /etc/network/interfaces by itself, in the ways that people write it. */
import test from 'ava';
import {importFiles} from '../../../src/operations/import/import.ts';
import {imported} from '../_support/reports.ts';

const interfacesOf = (text: string) => {
	const {spec} = imported([{name: 'interfaces', text}]);
	return Object.values(spec.servers)[0]?.interfaces ?? {};
};

test('Open vSwitch: a bond, a tagged port and one without a tag', t => {
	const made = interfacesOf(`
auto bond0
iface bond0 inet manual
	ovs_bonds eno1 eno2
	ovs_type OVSBond
	ovs_bridge vmbr0
	ovs_options bond_mode=balance-tcp lacp=active other_config:lacp-time=fast

auto vmbr0
iface vmbr0 inet manual
	ovs_type OVSBridge
	ovs_ports bond0 mgmt vlan50

auto mgmt
iface mgmt inet static
	address 192.0.2.10/24
	gateway 192.0.2.1
	ovs_type OVSIntPort
	ovs_bridge vmbr0

auto vlan50
iface vlan50 inet static
	address 10.50.0.1/24
	ovs_type OVSIntPort
	ovs_bridge vmbr0
	ovs_options tag=50

iface eno1 inet manual
iface eno2 inet manual
`);
	t.like(made['bond0'], {mode: 'balance-tcp', lacpRate: 'fast', ports: ['eno1', 'eno2']});
	t.deepEqual(made['vmbr0']?.ports, ['bond0']);
	t.like(made['vmbr0'], {implementation: 'openvswitch', address: '192.0.2.10/24'});
	t.like(made['vlan50'], {kind: 'vlan', of: 'vmbr0', tag: 50, address: '10.50.0.1/24'});
});

test('underscores, masks beside addresses, numbers for modes and a second address', t => {
	const made = interfacesOf(`
iface eth0 inet manual
iface eth1 inet manual
iface bond0 inet manual
	slaves eth0 eth1
	bond_mode 1
iface bond0.20 inet static
	address 10.20.0.1
	netmask 255.255.255.0
	vlan_raw_device bond0
iface vmbr0 inet static
	bridge_ports bond0
	address 192.0.2.10
	netmask 255.255.255.192
iface vmbr0:1 inet static
	address 198.51.100.1/24
`);
	t.is(made['bond0']?.mode, 'active-backup');
	t.like(made['bond0.20'], {of: 'bond0', tag: 20, address: '10.20.0.1/24'});
	t.like(made['vmbr0'], {address: '192.0.2.10/26', moreAddresses: ['198.51.100.1/24']});
});

test('a second default gateway is reported', t => {
	const stanza = (index: number): string =>
		`auto eth${index}\niface eth${index} inet static\n address 10.${index}.0.2/24\n gateway 10.${index}.0.1\n`;
	const reportsOf = (text: string) =>
		imported([{name: 'interfaces', text}]).findings.filter(finding =>
			finding.text.includes('second default'),
		);
	t.regex(reportsOf(stanza(0) + stanza(1))[0]?.text ?? '', /10\.1\.0\.1 on eth1/);
	t.deepEqual(reportsOf(stanza(0)), []);
});

test('files in a node’s folder are not sent to such a folder', t => {
	const text = 'vrrp_instance A {\n interface eth0\n virtual_ipaddress {\n 10.0.0.50\n }\n}\n';
	const {findings} = importFiles([{name: 'lb1/keepalived.conf', text}]);
	t.regex(findings[0]?.text ?? '', /Add that node’s interfaces, in the same folder/);
});
