import test from 'ava';
import {openDesign} from '../../src/app/design/design.ts';
import {withSettings} from '../../src/app/design/settings.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {haGuest, smallCluster} from '../_support/small-clusters.ts';

const TEXT = smallCluster({nodes: 3, rest: haGuest('n2, n3')}).replace(
	'0.$n/24}}',
	'0.$n/24}, eth0.10: {kind: vlan, of: eth0, tag: 10}} # kept',
);

const textWith = (...settings: readonly string[]): string =>
	withSettings(openDesign(TEXT), settings).text;

test('a setting changes only its own text', t => {
	t.is(textWith('cables.lan1..3.rate=25Gbit'), TEXT.replace('10Gbit', '25Gbit'));
	t.is(textWith(' cables.lan1..3.rate = 25Gbit '), TEXT.replace('10Gbit', '25Gbit'));
	t.is(textWith('servers.n1..3.interfaces.eth0.10.tag=20'), TEXT.replace('tag: 10', 'tag: 20'));
	t.is(textWith('services.vm1.replication.to[1]=null'), TEXT.replace('[n2, n3]', '[n2]'));
	t.is(textWith('services.vm1.replication.to=[n3]'), TEXT.replace('[n2, n3]', '[n3]'));
});

test('a setting reaches one part of a range, and adds the keys that it needs', t => {
	const {cables} = specOf(textWith('cables.lan2.rate=1Gbit'));
	t.deepEqual(
		Object.values(cables ?? {}).map(({rate}) => rate),
		['10Gbit', '1Gbit', '10Gbit'],
	);
	t.is(
		openDesign(
			textWith('stack.corosync.totem.token=7s', 'stack.corosync.totem.token_coefficient=0'),
		).network.cluster?.totem.effectiveTokenMs,
		7000,
	);
});

test('a text is kept whole, whatever YAML would make of it', t => {
	const texts = [
		'Rack #3',
		'#3',
		'&co racks',
		'*new*',
		'!old racks',
		'Hall: east',
		'[draft]',
		'- a',
		'| b',
		'~',
		'1.10',
		'true',
		'"Big" rack',
		'$n of 1..3',
		'```',
	];
	for (const text of texts) t.is(specOf(textWith(`title=${text}`)).title, text);
	t.deepEqual(specOf(textWith('assumptions=[a]', 'assumptions[0]=Rack #3')).assumptions, [
		'Rack #3',
	]);
	t.is(specOf(textWith('title="Rack #3"')).title, 'Rack #3');
	t.is(specOf(textWith("title='null'")).title, 'null');
	t.is(specOf(textWith('title=a', 'title=null')).title, undefined);
});

test('a setting that would not do what it says is refused', t => {
	const cases = {
		'switches.lam.igmpSnooping=false': /Did you mean `lan`/,
		'servers.n1..4.resources.memory=1GiB': /has no `n4`/,
		'stack.corosync.totem.tokn=5s': /Did you mean `token`/,
		'stack.corosync.links.1.over=eth0': /has no `1`/,
		'services.vm1.replicaton=null': /Did you mean `replication`/,
		'name.first=a': /single value/,
		'cables.lan1.rate=fast': /with --set.*fast/,
		'cables.lan1.ends=[': /cannot be read/,
		'cables.lan1.rate': /missing/,
		'cables.lan1.rate=': /missing/,
		'a1..999.b1..999.c1..999=1': /more than 4096 values/,
		'__proto__.polluted=1': /__proto__/,
	};
	for (const [setting, message] of Object.entries(cases)) {
		t.throws(() => textWith(setting), {name: 'RingproofError', message}, setting);
	}
	t.false('polluted' in {});
});
