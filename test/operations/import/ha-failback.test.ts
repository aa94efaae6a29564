/** With its `failback` flag off, Proxmox VE does not bring a guest back after maintenance. */
import test from 'ava';
import {servicesText} from '../../engines/simulator/_support/services.ts';
import {callsOf} from '../_support/followed.ts';
import {exported} from '../_support/runbook.ts';

/** The options of a command in the runbook of a design whose guest s1 has these keys. */
function optionsOf(command: string, keys: string, preset = 'proxmox-ve-9') {
	const text = servicesText()
		.replace(/preset: proxmox[\w-]+/, `preset: ${preset}`)
		.replace(/( {2}s1: .*)\}/, `$1, ${keys}}`);
	return callsOf(exported(text))
		.filter(call => call.command === command)
		.map(({options}) => options);
}

test('the runbook turns failback off only for a guest that must not return', t => {
	const countOff = (keys: string): number =>
		optionsOf('ha-manager add', keys).filter(options => options['failback'] === '0').length;
	t.is(countOff('cpuCores: 1'), 0);
	t.is(countOff('group: [n1, n2]'), 0);
	t.is(countOff('group: {n1: 2, n2: 1}'), 0);
	t.is(countOff('failback: false'), 1);
	t.is(countOff('group: [n1, n2], strict: false'), 0);
	// The flag would move this guest from n1 into its group.
	t.is(countOff('group: [n2, n3], strict: false'), 1);
});

test('before version 9 the flag belongs to a group', t => {
	const groups = (keys: string) => optionsOf('ha-manager groupadd', keys, 'proxmox-ve-8');
	t.deepEqual(groups('group: [n1, n2]'), [{nodes: 'n1,n2', restricted: '1', nofailback: '0'}]);
	t.deepEqual(groups('failback: false'), [{nodes: 'n1,n2,n3', restricted: '0', nofailback: '1'}]);
});
