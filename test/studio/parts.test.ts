/** The studio's edits for arrays, firewalls and power, and what `init` makes of the questions about them. */
import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {type Design, openDesign} from '../../src/app/design/design.ts';
import {init} from '../../src/app/init/init.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import type {Answers} from '../../src/model/draft/answers.types.ts';
import {applyEdit} from '../../src/studio/edit/apply-edit.ts';
import type {StudioEdit} from '../../src/studio/edit/edit.types.ts';

const COMPANY = {network: 'redundant', storage: 'san', purpose: 'company-ha'} as const;

const drafted = (answers: Partial<Answers>): Design => openDesign(init(answers).text);

const edited = (design: Design, ...edits: readonly StudioEdit[]): Design =>
	edits.reduce<Design>(applyEdit, design);

/** The single failures that cost more than the design allows. */
const violated = ({text}: Design): readonly string[] =>
	check(text).result.consequences.flatMap(({id, status}) => (status === 'violated' ? id : []));

test('one firewall and its line are single points of failure, and a pair is none', t => {
	const withFirewall = edited(drafted({...COMPANY, power: 'two'}), {kind: 'add-firewall'});
	t.deepEqual(violated(withFirewall), ['server:fw1', 'uplink:uplink1']);
	const pair = edited(withFirewall, {kind: 'add-firewall'});
	t.deepEqual(violated(pair), []);
	t.like(pair.network.workload.services[0]?.users, {gateway: {address: 'vip'}});
	const back = edited(pair, {kind: 'remove-device', id: 'fw2'});
	t.deepEqual(specOf(back.text), specOf(withFirewall.text));
	t.is(specOf(edited(back, {kind: 'remove-device', id: 'fw1'}).text).providers, undefined);
});

test('a second firewall ends the acceptance of the first, and a shared line can be doubled', t => {
	const pair = edited(drafted({...COMPANY, firewall: 'one'}), {kind: 'add-firewall'});
	t.deepEqual(pair.network.requirements.survival.accepted, {});
	const shared = drafted({...COMPANY, firewall: 'pair', uplinks: 'one'});
	const doubled = edited(shared, {kind: 'add-uplink', firewall: 'fw2'});
	t.like(specOf(doubled.text).uplinks, {uplink2: {from: 'fw2.wan', to: 'internet'}});
});

test('one UPS stops everything, and a second one gives each device another supply', t => {
	const before = drafted(COMPANY);
	const withUps = edited(before, {kind: 'add-ups'});
	t.deepEqual(violated(withUps), ['shared-risk:ups1']);
	const two = edited(withUps, {kind: 'add-ups'});
	t.deepEqual(violated(two), []);
	t.deepEqual(specOf(two.text).arrays?.['san']?.power, ['ups1', 'ups2']);
	const none = edited(
		two,
		{kind: 'remove-feed', feed: 'ups1'},
		{kind: 'remove-feed', feed: 'ups2'},
	);
	t.deepEqual(specOf(none.text), specOf(before.text));
});

test('an array is added, gets and loses controllers, and is removed', t => {
	const before = drafted({network: 'redundant'});
	const controllers = ({text}: Design) =>
		Object.keys(specOf(text).arrays?.['san']?.controllers ?? {});
	const changed = edited(
		before,
		{kind: 'add-array'},
		{kind: 'add-controller', array: 'san'},
		{kind: 'remove-device', id: 'san1'},
		{kind: 'rename', what: 'device', from: 'san2', to: 'top'},
	);
	t.deepEqual(controllers(changed), ['top', 'san3']);
	t.deepEqual(
		specOf(edited(changed, {kind: 'remove-array', array: 'san'}).text),
		specOf(before.text),
	);
	t.throws(() => edited(drafted(COMPANY), {kind: 'remove-array', array: 'san'}), {
		message: /guest1.*iscsi:disks/,
	});
});

test('a backup server is added with its job', t => {
	const {text} = edited(drafted({}), {kind: 'add-backup-server'});
	t.like(specOf(text), {servers: {backup: {role: 'bystander'}}, traffic: {backup: {to: 'backup'}}});
});

for (const storage of ['ceph', 'san', 'zfs', 'gluster'] as const) {
	test(`where a room may fail, init's design with ${storage} survives either`, t => {
		const answers = {...COMPANY, nodes: 4, where: 'rooms', surviveSite: 'yes', storage} as const;
		const design = drafted({...answers, firewall: 'pair', power: 'two'});
		t.is(design.network.requirements.survival.purpose, 'two-sites-ha');
		t.deepEqual(violated(design), []);
	});
}

test('a home with HA restarts its guests and may have one switch', t => {
	const home = {nodes: 2, storage: 'zfs'} as const;
	const design = drafted({...home, purpose: 'home-ha'});
	t.true(design.network.workload.services.every(({highlyAvailable}) => highlyAvailable));
	t.deepEqual(violated(design), []);
	t.deepEqual(violated(drafted({...home, purpose: 'company-ha'})), ['switch:switch1']);
});

test('what init orders has two port speeds, and one slow port in the QDevice', t => {
	for (const storage of ['ceph', 'san'] as const) {
		const cables = Object.entries(specOf(init({...COMPANY, nodes: 4, storage}).text).cables ?? {});
		t.is(new Set(cables.map(([, {rate}]) => rate)).size, 2);
		t.deepEqual(
			cables.flatMap(([name, {rate}]) => (name.startsWith('arbiter') ? [rate] : [])),
			['1Gbit'],
		);
	}
});

test('an answer to a question that is not asked is refused with what it takes', t => {
	t.throws(() => init({controllers: 'two'}), {message: /--controllers.*--storage san/});
	t.throws(() => init({where: 'rented', power: 'two'}), {message: /--power.*rented/});
});
