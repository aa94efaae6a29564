/** The draft of `init` for several hosters, with the real kernel, tinc and corosync. */
import test from 'ava';
import {init} from '../../src/app/init/init.ts';
import {networkOf} from '../_support/networks.ts';
import {openLab} from './_support/lab.ts';
import {onDevice} from './_support/on-device.ts';

test.serial('nodes at two hosters form a cluster over their tunnel', async t => {
	const {text} = init({
		where: 'rented',
		hoster: ['hetzner', 'hetzner', 'ovh'],
		places: ['fsn1', 'fsn1', 'lim1'],
		vpn: 'tinc',
	});
	await using lab = await openLab(networkOf(text));
	t.true(await lab.isOneMembership(['node1', 'node2', 'node3'], true));
	for (const address of ['198.18.13.2', '10.2.0.13']) {
		const output = await onDevice(lab, 'node1', 'ping', '-c', '1', '-w', '20', address);
		// Light needs 3 ms from Falkenstein to Limburg and back, and a busy host only adds to that.
		t.true(Number(/time=([\d.]+)/.exec(output)?.[1]) > 3, output);
	}
});
