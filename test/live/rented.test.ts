/** A gateway outside the subnet, with the real kernel, corosync and ifupdown2. */
import test from 'ava';
import {
	CLOUD_DESIGN,
	LINK_LOCAL_GATEWAY,
	rentedDesign,
	SINGLE_ADDRESS,
} from '../_support/rented-design.ts';
import {networkOf} from '../_support/networks.ts';
import {exported} from '../operations/_support/runbook.ts';
import {openLab} from './_support/lab.ts';
import {onDevice, pings} from './_support/on-device.ts';

/** Takes the lab's own bridge away, and sets the server up from the file in `$1`. */
const RELOAD = `ip link delete vmbr0; mkdir -p /run/network; printf %s "$1" >/etc/network/interfaces; ifreload -a`;

for (const [addressing, peer] of [
	[SINGLE_ADDRESS, '198.51.100.12'],
	[LINK_LOCAL_GATEWAY, '2001:db8:2::2'],
] as const) {
	test.serial(
		`a cluster forms through the hoster's router, and the export reaches ${peer}`,
		async t => {
			const design = rentedDesign(addressing, '{over: vmbr0}');
			await using lab = await openLab(networkOf(design));
			t.true(await lab.isOneMembership(['r1', 'r2', 'r3'], true));
			await onDevice(
				lab,
				'r1',
				'sh',
				'-c',
				RELOAD,
				'sh',
				exported(design).read('r1/etc/network/interfaces'),
			);
			await onDevice(lab, 'r1', 'ping', '-c', '1', '-w', '20', peer);
			t.true(await pings(lab, 'r1', peer));
		},
	);
}

test.serial(
	'a cluster forms over a routed private network, and the export sets its route',
	async t => {
		await using lab = await openLab(networkOf(CLOUD_DESIGN));
		t.true(await lab.isOneMembership(['r1', 'r2', 'r3'], true));
		const file = exported(CLOUD_DESIGN).read('r1/etc/network/interfaces');
		await onDevice(lab, 'r1', 'ip', 'route', 'delete', '10.0.0.0/16');
		await onDevice(lab, 'r1', 'sh', '-c', RELOAD, 'sh', file);
		await onDevice(lab, 'r1', 'ping', '-c', '1', '-w', '20', '10.0.0.12');
		t.true(await pings(lab, 'r1', '10.0.0.12'));
	},
);
