import test from 'ava';
import {judged} from '../_support/cases.ts';
import {corosyncConf} from '../_support/pvereport.ts';

test('no firm verdict rests on the part of a corosync.conf that is cut off', t => {
	const nodes = corosyncConf([
		['ash', '10.20.0.11'],
		['birch', '10.20.0.12'],
	]);
	const [nodelist] = /^nodelist \{[^]*?^\}/m.exec(nodes) ?? [];
	const complete = `totem {\n  version: 2\n}\n${nodelist}\nquorum {\n  provider: corosync_votequorum\n}`;
	const verdictOf = (text: string) => judged([{name: 'corosync.conf', text}]).result.verdict;
	const lines = complete.split('\n');
	for (
		let count = lines.findIndex(line => line.includes('10.20.0.12')) + 1;
		count < lines.length;
		count += 1
	) {
		t.is(verdictOf(lines.slice(0, count).join('\n')), 'inconclusive', lines[count - 1]);
	}
	t.is(
		verdictOf(`${complete}\n`.replace('version: 2', '$&\n  secauth: on\n  config_version: 2')),
		'not-ready',
	);
});
