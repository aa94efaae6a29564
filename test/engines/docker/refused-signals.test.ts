/** A Docker host whose containers may not signal their own processes. The labels are those of public reports. */
import test from 'ava';
import {listUnsupportedSignals} from '../../../src/engines/docker/unsupported-by-machine.ts';

const STACKED = 'docker-default//&unconfined (enforce)';

test('a stacked AppArmor label is named with the version of Docker that allows it', t => {
	const [unsupported] = listUnsupportedSignals({allowsSignals: false, securityLabel: STACKED});
	t.regex(unsupported?.why ?? '', /AppArmor .* docker-default\/\/&unconfined,/);
	t.regex(unsupported?.remedy ?? '', /29\.10\.1/);
});

test('a stacked label is supported once Docker’s profile allows it', t => {
	t.deepEqual(listUnsupportedSignals({allowsSignals: true, securityLabel: STACKED}), []);
});

test('a refusal under a plain label is reported as unsupported, without the advice to update', t => {
	const unsupported = listUnsupportedSignals({
		allowsSignals: false,
		securityLabel: 'docker-default (enforce)',
	});
	t.is(unsupported.length, 1);
	t.notRegex(unsupported[0]?.remedy ?? '', /29\.10\.1/);
});
