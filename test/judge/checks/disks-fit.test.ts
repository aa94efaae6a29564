/** A pass of `disks-fit` covers only the nodes that state their disks. */
import test from 'ava';
import {edited, forecast, TARGET_BRANCH} from '../../_support/pull-requests.ts';

/** Each node holds three disks of 80 GiB, as its own or as replicas. Only n1 states its size. */
function checkWith(disk: string) {
	const [nodes = ''] = / {2}n1\.\.3:\n(?: {4}.*\n)+/.exec(TARGET_BRANCH) ?? [];
	const first = nodes.replace('n1..3', 'n1..1').replace('256GiB', `256GiB, disk: ${disk}`);
	const design = edited(TARGET_BRANCH, [nodes, first + nodes.replace('n1..3', 'n2..3')]);
	return forecast(design).result.checks.find(({id}) => id === 'disks-fit');
}

test('a pass names the nodes that were not checked', t => {
	const check = checkWith('241GiB');
	t.like(check, {status: 'pass', values: {servers: 1, overfull: 0}});
	t.regex(check?.reason ?? '', /on n1.*Not checked.*n2 and n3/);
});

test('replicas that do not fit block, although other nodes state no disk', t => {
	t.like(checkWith('239GiB'), {status: 'fail', gate: true, values: {overfull: 1}});
});
