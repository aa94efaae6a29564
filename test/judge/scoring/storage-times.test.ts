import test from 'ava';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {networkOf} from '../../_support/networks.ts';
import {glusterDesign, glusterLeasesDesign} from '../../_support/workload-designs.ts';

const findingOf = (text: string, wanted: string) =>
	judge({network: networkOf(text), runs: []}).findings.find(({id}) => id === wanted);

const withGuest = (seconds: number, times = '') =>
	findingOf(
		`${glusterDesign(true).replace('ping-timeout: 2', `ping-timeout: ${seconds}`)}
services: {vm: {server: a, storage: 'gluster:vms'}}
times: {${times}}`,
		'time:guest-disk-timeout',
	);

test('twice Gluster’s ping timeout is held against the guests’ disk timeout', t => {
	t.deepEqual(
		[14, 20, 42].map(seconds => withGuest(seconds)?.state),
		[undefined, 'note', 'to-decide'],
	);
	t.regex(withGuest(42)?.remedy ?? '', /at most 14 s/);
	t.is(withGuest(42, 'guestDiskTimeout: 90s'), undefined);
});

test('a result with sanlock says that it assumes fixed host names', t => {
	t.is(findingOf(glusterLeasesDesign(true), 'time:sanlock-host-name')?.state, 'note');
	t.is(findingOf(glusterDesign(true), 'time:sanlock-host-name'), undefined);
});
