/** Seeded random edits: each gives a design that loads and has lost nothing else, or names what is in its way. */
import {readdirSync, readFileSync} from 'node:fs';
import test, {type ExecutionContext} from 'ava';
import {type Design, openDesign} from '../../src/app/design/design.ts';
import {init} from '../../src/app/init/init.ts';
import {RingproofError} from '../../src/core/errors.ts';
import {createPrng, type Prng} from '../../src/core/prng.ts';
import {writtenFirewalls} from '../../src/model/edit/firewalls.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {PURPOSES} from '../../src/model/design/presets/purposes.ts';
import {applyEdit} from '../../src/studio/edit/apply-edit.ts';
import type {StudioEdit} from '../../src/studio/edit/edit.types.ts';
import {
	writtenDevices,
	isSingleNic,
	writtenCablesAndUplinks,
	writtenNodes,
} from '../../src/model/edit/spec.ts';
import {storeNames} from '../../src/model/design/storage.ts';
import {cableChoices} from '../../src/studio/edit/networks.ts';

/** `RINGPROOF_EDITS=folder:seed` tries the designs of another folder, with another seed. */
const [FOLDER, SEED = '1'] = process.env['RINGPROOF_EDITS']?.split(':') ?? [];
const EDITS_EACH = 10;
const COMMENT = '# Written by its owner.';

const designsIn = (folder: string): readonly (readonly [string, string])[] =>
	readdirSync(folder)
		.filter(name => name.endsWith('.yaml'))
		.map(name => [name, readFileSync(`${folder}/${name}`, 'utf8')]);

const WITH_RANGES = init({nodes: 16, network: 'mlag', storage: 'ceph', guests: 48}).text;

const DESIGNS =
	FOLDER === undefined
		? [
				...['src/studio/designs', 'topology', 'topology/gallery'].flatMap(designsIn),
				['ranges', WITH_RANGES],
				['ranges, ZFS', init({nodes: 4, where: 'rooms', storage: 'zfs', guests: 20}).text],
				['JSON', JSON.stringify(specOf(init({}).text), null, '\t')],
			]
		: designsIn(FOLDER);

function randomEdit({text}: Design, prng: Prng): StudioEdit {
	const spec = specOf(text);
	const any = <Item extends string>(items: readonly Item[]): Item =>
		items[prng.below(Math.max(1, items.length))] ?? ('none' as Item);
	const guests = Object.keys(spec.services ?? {});
	const [device, other] = [any(writtenDevices(spec)), any(writtenDevices(spec))];
	const [node, guest] = [any(writtenNodes(spec)), any(guests)];
	const cable = any(writtenCablesAndUplinks(spec).map(({name}) => name));
	const server = spec.servers[node] ?? {interfaces: {}};
	const port = any(Object.keys(server.interfaces).filter(nic => isSingleNic(server, nic)));
	const switches = Object.keys(spec.switches ?? {});
	const name = any(['ceph', 'eth0', 'vm', 'server', 'x7', '101', 'true', 'null']);
	const storage = any(['local', 'zfs', 'ceph', 'nfs', 'iscsi', 'gluster']);
	const ends = {server: any(Object.keys(spec.servers)), to: any(switches)};
	const edits: readonly StudioEdit[] = [
		{kind: 'add-server', like: node},
		{kind: 'add-switch'},
		{kind: 'add-qdevice'},
		{kind: 'add-link'},
		{kind: 'add-firewall'},
		{kind: 'add-uplink', firewall: any(writtenFirewalls(spec))},
		{kind: 'add-array'},
		{kind: 'add-controller', array: any(Object.keys(spec.arrays ?? {}))},
		{kind: 'remove-array', array: any(Object.keys(spec.arrays ?? {}))},
		{kind: 'add-ups'},
		{kind: 'remove-feed', feed: any(Object.keys(spec.power ?? {}))},
		{kind: 'remove-device', id: any(Object.keys({...spec.servers, ...spec.switches}))},
		{kind: 'add-cable', between: [device, other]},
		{kind: 'connect', ...ends, subnet: any(cableChoices(spec, ends).map(({subnet}) => subnet))},
		{kind: 'move-cable', cable, end: prng.below(2) === 0 ? 0 : 1, to: device},
		{kind: 'remove-cable', cable},
		{kind: 'add-bond', nic: port, mode: any(['active-backup', '802.3ad'])},
		{kind: 'remove-bond', bond: any(['bond0', 'bond1'])},
		{kind: 'pair', id: any(switches), partner: {id: any(switches), as: any(['mlag', 'stack'])}},
		{kind: 'pair', id: any(switches), partner: null},
		{kind: 'rename', what: 'device', from: device, to: name},
		{kind: 'rename', what: 'cable', from: cable, to: name},
		{kind: 'rename', what: 'guest', from: guest, to: name},
		{kind: 'guest-count', count: prng.below(30)},
		{kind: 'change-guests', names: guests, to: {storage}},
		{kind: 'change-guests', names: [guest], to: {storage, server: node}},
		{kind: 'change-guests', names: guests, to: {highlyAvailable: prng.below(2) === 0}},
		{kind: 'remove-guest', name: guest},
		{kind: 'remove-storage', storage: any(storeNames(spec))},
		{
			kind: 'set',
			settings: [{path: ['requirements', 'purpose'], value: any(Object.keys(PURPOSES))}],
		},
	];
	return edits[prng.below(edits.length)] ?? {kind: 'add-switch'};
}

const REMOVING = /^(remove-|guest-count|rename)/;

const sizeOf = ({network}: Design): readonly number[] =>
	[network.devices, network.cables, network.workload.services].map(({length}) => length);

function holdKept(
	t: ExecutionContext,
	edit: StudioEdit,
	[before, after]: readonly [Design, Design],
): void {
	const what = `${before.file} ${JSON.stringify(edit)}`;
	const [had, has] = [sizeOf(before), sizeOf(after)];
	t.true(after.text.includes(COMMENT), what);
	t.true(REMOVING.test(edit.kind) || has.every((count, at) => count >= (had[at] ?? 0)), what);
	if (edit.kind === 'remove-device') {
		t.is(has[2], had[2], `guests stay: ${what}`);
	}
}

test('a random edit works, or names what is in its way', t => {
	const worked = new Map<string, number>();
	for (const [file = '', text = ''] of DESIGNS) {
		const prng = createPrng(SEED, file);
		let design = openDesign(`${COMMENT}\n\n${text}`, file);
		for (let step = 0; step < EDITS_EACH; step += 1) {
			const edit = randomEdit(design, prng);
			try {
				const edited = applyEdit(design, edit);
				holdKept(t, edit, [design, edited]);
				worked.set(edit.kind, (worked.get(edit.kind) ?? 0) + 1);
				design = edited;
			} catch (error) {
				if (!(error instanceof RingproofError)) {
					throw error;
				}
				t.regex(error.message, /`[^`]+`/, `${file} ${JSON.stringify(edit)}`);
			}
		}
	}
	t.log([...worked].map(([kind, count]) => `${kind} ${count}`).join(', '));
	t.true(worked.size >= 16, 'refusing everything is no way to pass');
});

test('a device is renamed everywhere, and the design means the same', t => {
	for (const [file = '', text = ''] of DESIGNS) {
		const design = openDesign(text, file);
		const devices = writtenDevices(specOf(text));
		for (const from of [devices[0] ?? '', devices.at(-1) ?? '']) {
			const renamed = applyEdit(design, {kind: 'rename', what: 'device', from, to: 'x'});
			const back = applyEdit(renamed, {kind: 'rename', what: 'device', from: 'x', to: from});
			t.deepEqual(sizeOf(renamed), sizeOf(design), `${file} ${from}`);
			t.deepEqual(specOf(back.text), specOf(text), `${file} ${from}`);
		}
	}
});
