/** What an edit takes out of a design is kept in a comment or named, and comes back when it is asked for. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {advise} from '../../src/app/advise/advise.ts';
import {openDesign} from '../../src/app/design/design.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {applyEdit, type Edited} from '../../src/studio/edit/apply-edit.ts';
import type {StudioEdit} from '../../src/studio/edit/edit.types.ts';

const TUNED = readFileSync('src/studio/designs/three-servers.yaml', 'utf8').replace(
	/osds: .*/,
	'osds: {node1: 6, node2: 6, node3: 4}\n    size: 2 # We are brave.',
);

const after = (text: string, ...edits: readonly StudioEdit[]): Edited =>
	edits.reduce<Edited>((design, edit) => applyEdit(design, edit), {...openDesign(text), note: ''});

const disksOn = (storage: string): StudioEdit => ({
	kind: 'change-guests',
	names: ['web', 'mail', 'shop', 'files'],
	to: {storage},
});

test('every kind of storage comes back as it was', t => {
	for (const storage of ['ceph', 'nfs', 'iscsi', 'gluster', 'zfs']) {
		const {text} = after(TUNED, disksOn(storage));
		const tuned = text.replaceAll('15min', '1min');
		t.deepEqual(
			specOf(after(tuned, disksOn('local'), disksOn(storage)).text),
			specOf(tuned),
			storage,
		);
	}
});

test('Ceph comes back on the nodes and the network that the design has by then', t => {
	const {text} = after(
		TUNED,
		disksOn('local'),
		{kind: 'rename', what: 'device', from: 'node3', to: 'cellar'},
		{kind: 'add-bond', nic: 'eth0', mode: 'active-backup'},
		disksOn('ceph'),
	);
	t.like(specOf(text).stack.ceph, {over: 'bond0', size: 2, osds: {node1: 6, node2: 6, cellar: 4}});
	t.regex(text, /We are brave/);
});

test('a comment that was changed by hand stays, and breaks no edit', t => {
	const {text} = after(TUNED, disksOn('local'));
	for (const damage of ['size: [', 'size: *gone', 'size: many']) {
		const back = after(text.replace('size: 2', damage), disksOn('ceph'));
		t.true(back.text.includes(damage));
		t.is(specOf(back.text).stack.ceph?.size, undefined);
	}
});

test('a removed node leaves its pings and the reason for its risk, also in a file from Windows', t => {
	const own = `${TUNED.replace('company-ha}', "company-ha, accept: {'server:node3': It is a toy.}}")}pings: [{between: [node1, node3], mean: 0.3ms}]\n`;
	const {text, note} = after(own.replaceAll('\n', '\r\n'), {kind: 'remove-device', id: 'node3'});
	t.is(specOf(text).pings, undefined);
	t.regex(text, /^#> .*0\.3ms[^]*^#> .*It is a toy/m);
	t.notRegex(text, /[^\r]\n/);
	t.regex(note, /1 ping.*server:node3/);
});

test('a key that goes with another choice is named', t => {
	const {text} = after(TUNED, {kind: 'add-bond', nic: 'eth0', mode: '802.3ad'});
	const edit = {
		kind: 'bond-mode',
		servers: ['node1', 'node2', 'node3'],
		bond: 'bond0',
		mode: 'active-backup',
	} as const;
	t.regex(after(text, edit).note, /lacpRate/);
});

test('advice names the ping that it takes out, and keeps it in the file', async t => {
	const design = readFileSync('test/fixtures/rented-apart.yaml', 'utf8');
	const {advice, changedTexts} = await advise(design);
	const repairs = [...advice.turning, ...advice.improving];
	const index = repairs.findIndex(({changes}) => changes[0]?.id === 'rent-nearby');
	const text = changedTexts[index] ?? '';
	t.regex(repairs[index]?.changes[0]?.title ?? '', /ping between n1 and n3 \(3ms\)/);
	t.is(specOf(text).pings, undefined);
	t.regex(text, /^#> .*mean: 3ms[^]*on a Sunday/m);
});

test('the comments on a range outlast a rename and the removal of its first part', t => {
	const own = `schemaVersion: 2
name: four
servers:
  # Bought in 2021.
  pve1..4: # One model.
    # One port is enough.
    interfaces: {eth0: {address: 10.0.0.$n/24}} # The LAN.
switches: {sw: {}}
cables:
  pve1..4-sw: {ends: [pve$n.eth0, sw]} # Blue, 3 m.
stack: {preset: proxmox-ve-9}
`;
	const {text} = after(
		own,
		{kind: 'rename', what: 'device', from: 'pve2', to: 'bob'},
		{kind: 'remove-device', id: 'pve1'},
	);
	t.deepEqual(Object.keys(specOf(text).servers), ['bob', 'pve3', 'pve4']);
	for (const comment of own.match(/# .*/g) ?? []) {
		t.true(text.includes(comment), `${comment} is missing from\n${text}`);
	}
	t.regex(text, /bob-sw: .* # Blue, 3 m\./);
});
