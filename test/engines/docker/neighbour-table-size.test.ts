import test from 'ava';
import {labsFitting} from '../../../src/cli/prove/room-for-labs.ts';
import {listTooSmallNeighbourTables} from '../../../src/engines/docker/neighbour-table-size.ts';
import {lanCluster} from '../../_support/lab-networks.ts';
import {networkOf} from '../../_support/networks.ts';
import {glusterDesign} from '../../_support/workload-designs.ts';

const KERNEL_DEFAULT = 1024;

test('a ring whose members are more neighbours than the kernel keeps is refused, with what to do', t => {
	const needed = 33 * 32;
	const [unsupported, ...others] = listTooSmallNeighbourTables(
		lanCluster(33),
		() => KERNEL_DEFAULT,
	);
	t.deepEqual(others, []);
	t.regex(unsupported?.why ?? '', new RegExp(`need ${String(needed)} entries .* takes 1024`));
	// The next power of two that leaves as much again for others.
	t.regex(unsupported?.remedy ?? '', /sysctl -w net\.ipv4\.neigh\.default\.gc_thresh3=4096/);
});

test('a ring that the table has room for lacks nothing, nor does one where its size is unknown', t => {
	t.deepEqual(
		listTooSmallNeighbourTables(lanCluster(32), () => KERNEL_DEFAULT),
		[],
	);
	t.deepEqual(
		listTooSmallNeighbourTables(lanCluster(33), () => null),
		[],
	);
});

test('the labs that run side by side fit into the table together', t => {
	const large = {processors: 64, availableBytes: 2 ** 40};
	t.is(labsFitting(lanCluster(5), large), 16);
	for (const count of [16, 19, 20, 24, 32]) {
		t.true(labsFitting(lanCluster(count), large) * count * (count - 1) <= KERNEL_DEFAULT);
	}
});

test('the peers of a storage network need entries too', t => {
	const unsupportedWith = (limit: number) =>
		listTooSmallNeighbourTables(networkOf(glusterDesign(true)), () => limit);
	t.deepEqual([unsupportedWith(3 * 2).length, unsupportedWith(3 * 2 - 1).length], [0, 1]);
});
