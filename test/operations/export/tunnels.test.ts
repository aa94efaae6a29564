/** What the export does so that tunnels behave at boot, and under Proxmox VE's own tools, as they did in the proof. */
import test from 'ava';
import {bridgedTunnel, tunnelledDesign} from '../../_support/tunnelled-design.ts';
import {addressDesign} from '../../_support/workload-designs.ts';
import {exported} from '../_support/runbook.ts';

const dropIn = (node: string, unit: string): string =>
	`${node}/etc/systemd/system/${unit}.service.d/tunnels.conf`;

const keepalivedDropIn = (node: string): string =>
	`${node}/etc/systemd/system/keepalived.service.d/interfaces.conf`;

const CEPH = ['ceph-mon@', 'ceph-mgr@', 'ceph-osd@'];

test('corosync waits for a tunnel’s address only without knet', t => {
	const text = tunnelledDesign({kind: 'openvpn'});
	t.is(exported(text).read(dropIn('n2', 'corosync')), '[Unit]\nAfter=openvpn@vpn.service\n');
	const old = exported(text.replace('proxmox-ve-9', 'proxmox-ve-5'));
	t.regex(old.read(dropIn('n2', 'corosync')), /^ExecStartPre=.*timeout 60 .* 10\.1\.0\.2\//m);
});

test('Ceph starts after its tunnel, and keeps trying where the address needs the OpenVPN server', t => {
	const [star, mesh] = ['openvpn', 'tinc'].map(kind => exported(tunnelledDesign({kind})));
	for (const unit of CEPH) {
		const ordered = '[Unit]\nAfter=openvpn@vpn.service\n';
		t.is(star?.read(dropIn('n1', unit)), ordered);
		t.is(star?.read(dropIn('n2', unit)), `${ordered}StartLimitIntervalSec=0\n`);
		t.is(mesh?.read(dropIn('n2', unit)), '[Unit]\nAfter=tinc.service tinc@vpn.service\n');
	}
	// These have their addresses when the network is up.
	for (const text of [tunnelledDesign({kind: 'wireguard'}), bridgedTunnel('openvpn')]) {
		t.false(exported(text).files.some(({path}) => path.includes('ceph-')));
	}
});

test('tinc waits for the address that it binds to, and keepalived for its tap', t => {
	const address =
		'addresses: {gateway: {kind: keepalived, address: 10.1.0.9/24, over: tap0, holders: {n1: {}, n2: {}}}}';
	const {read} = exported(tunnelledDesign().replace('stack:', `${address}\n$&`));
	t.regex(read(dropIn('n1', 'tinc@vpn')), /^After=network-online\.target$/m);
	t.regex(read(keepalivedDropIn('n1')), /^After=.*tinc@vpn[^]*^Restart=always$/m);
	t.is(read(keepalivedDropIn('n3')), '');
});

test('without a tunnel too, the daemon of a virtual IP starts after the interfaces, and again after any exit', t => {
	for (const [kind, path] of [
		['keepalived', keepalivedDropIn('a')],
		['ucarp', 'a/etc/systemd/system/ucarp-vip.service'],
	] as const) {
		const {read, runbook} = exported(addressDesign(kind));
		t.regex(read(path), /^After=networking\.service$[^]*^Restart=always\nRestartSec=5$/m);
		t.regex(runbook, /install addresses\nsystemctl daemon-reload\n/);
	}
});

test('a node’s own file has the stanza of each tunnel in a Linux bridge, with its MTU', t => {
	for (const text of [
		bridgedTunnel('tinc'),
		bridgedTunnel('openvpn'),
		bridgedTunnel('vxlan', {overlay: ', vni: 7'}),
	]) {
		const {read, left} = exported(text);
		const main = read('n2/etc/network/interfaces');
		t.regex(main, /^iface vpn0 inet manual\n(\t.*\n)*\tmtu 1400$/m);
		t.notRegex(main, /vxlan-local-tunnelip/);
		t.is(read('n2/etc/network/interfaces.d/vpn0'), '');
		t.notRegex(left, /cannot save/);
	}
});

test('the runbook says where Proxmox VE cannot save the network', t => {
	const text = bridgedTunnel('tinc', {bridge: ', implementation: openvswitch'});
	t.regex(exported(text).left, /web interface cannot save network changes on n1 to n3.* vpn0/);
	t.regex(exported(bridgedTunnel('tinc', {bridge: ', mtu: 1500'})).left, /cannot save/);
	t.notRegex(exported(text.replace('proxmox-ve-9', 'corosync-3')).left, /cannot save/);
});

test('OpenVPN’s hook gives a bridged tap its MTU', t => {
	t.regex(
		exported(bridgedTunnel('openvpn')).read('n2/etc/openvpn/vpn/up.sh'),
		/"\$dev" mtu 1400$/m,
	);
});
