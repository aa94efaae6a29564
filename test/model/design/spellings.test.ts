/** A spelling with one meaning is read, and a dot that may separate thousands is judged by its key. */
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {RingproofError} from '../../../src/core/errors.ts';
import {parseMemoryBytes, parseSizeBytes} from '../../../src/core/units.ts';
import {readYaml} from '../../../src/core/yaml.ts';
import {parseDesignDraft, specOf} from '../../../src/model/design/load-design.ts';
import {editDesignData} from '../../../src/model/edit/edit-design.ts';

const PLAIN = `schemaVersion: 1
name: three
servers:
  pc1..3:
    monthlyPriceEur: 1200
    resources: {memory: 256GB, disk: 2TB}
    interfaces: {eth0: {address: 192.168.1.1$n/26}}
switches: {sw: {reliability: {mtbf: 284490 h, mttr: 4h}}}
cables:
  c1: {ends: [pc1.eth0, sw], rate: 1Gbit, loss: 0%}
  c2: {ends: [pc2.eth0, sw], rate: 1Gbit, loss: 0%}
  c3: {ends: [pc3.eth0, sw], rate: 10Gbit, loss: 0%, oneWayDelay: 1.250 ms}
stack: {preset: proxmox-ve-8, corosync: {totem: {token: 10000}, links: [{over: eth0}]}}
services:
  vm: {server: pc1, memory: 4GiB, highlyAvailable: true, replication: {to: [pc2], every: 15min}}
`;

const TYPED = `${PLAIN.replace('1200', '1200 €')
	.replace('/26', '/255.255.255.192')
	.replace('10000', '10s')
	.replace('true', 'yes')
	.replace('c1: {', 'c1: &lan {')
	.replace('loss: 0%', 'loss: 0')
	.replace(/c2: .*/, 'c2: {<<: *lan, ends: [pc2.eth0, sw]}')
	.replace(
		/c3: .*/,
		'c3:\n    ends: [pc3.eth0, sw]\n    rate: 10Gbit\n    oneWayDelay: 1.250 ms\n    <<: *lan',
	)}---
`;

const codesOf = (text: string) => parseDesignDraft(text, 'a.yaml').problems.map(({code}) => code);

test('ordinary spellings give the same design as the plain ones', t => {
	t.deepEqual(specOf(TYPED), specOf(PLAIN));
	t.deepEqual(['256gb', '256g', '4gib'].map(parseMemoryBytes), [256e9, 2 ** 38, 2 ** 32]);
	t.deepEqual(['2tb', '12mb', '12Mb'].map(parseSizeBytes), [2e12, undefined, undefined]);
});

const withKey = (key: string): string => PLAIN.replace('loss: 0%}', `${key}}`);

test('media, lengths and delays are read as people write them', t => {
	const cableOf = (key: string) => loadNetwork(withKey(key), 'a.yaml').delays.cables['c1'];
	for (const [typed, plain] of [
		...['WiFi', 'Wi-Fi', 'WLAN'].map(word => [`medium: ${word}`, 'medium: wifi']),
		...['Ethernet', 'fibre', 'DAC'].map(word => [`medium: ${word}`, 'medium: ethernet']),
		['medium: DSL', 'medium: dsl'],
		['medium: LTE', 'medium: mobile'],
		['length: 12 Km', 'length: 12km'],
		['length: 80 Meter', 'length: 80m'],
		['length: 50cm', 'length: 0.5m'],
		['oneWayDelay: "0,250 ms"', 'oneWayDelay: 0.25ms'],
	]) {
		t.deepEqual(cableOf(typed ?? ''), cableOf(plain ?? ''), typed);
	}
	const uplink = `${PLAIN}providers: {net: {preset: routed}}\nuplinks: {line: {from: sw, to: net, medium: fibre}}\n`;
	t.throws(() => loadNetwork(uplink, 'a.yaml'), {message: /fibre/});
});

test('a dot before three digits is refused in microseconds and in counts', t => {
	const ping = (keys: string): string => `${PLAIN}pings: [{between: [pc1, pc2], ${keys}}]\n`;
	for (const text of [
		withKey('oneWayDelay: 1.500 us'),
		ping('mean: 1.200 us'),
		ping('mean: 1ms, sent: 1.000'),
	]) {
		t.throws(() => specOf(text), {message: /ambiguous-number/});
	}
	t.notThrows(() => specOf(ping('mean: 1.200 ms, min: 1200us, sent: 1000')));
});

test('a spelling without one meaning is still refused', t => {
	for (const [plain, typed] of [
		['1200', '1200 USD'],
		['/26', '/255.0.255.0'],
		['/26', '/0.0.0.255'],
		['/26', '/255.255.255.511'],
		['loss: 0%', 'loss: 1'],
		['true', 'maybe'],
		['c2: {', 'c2: {<<: lan, '],
		['c2: {', 'c2: {<<: *lan, '],
		['c2: {', 'c2: &self {<<: *self, '],
		['services:', '---\nservices:'],
	] as const) {
		t.is(new Set(codesOf(PLAIN.replace(plain, typed))).size, 1, typed);
	}
});

test('a mapping’s own key comes before a merged one, and an earlier merge before a later one', t => {
	const text = 'a: &a {x: 1, y: 1}\nb: &b {y: 2, z: 2}\nc: {x: 3, <<: [*a, *b]}\n';
	const {value, placeOf} = readYaml(text, 'a.yaml');
	t.like(value, {c: {x: 3, y: 1, z: 2}});
	const lines = ['x', 'y', 'z', 'missing'].map(key => placeOf(['c', key])?.line);
	t.deepEqual(lines, [3, 1, 2, 3]);
});

test('an edit sees what a spelling means, and leaves it as it was written', t => {
	const edited = (text: string) =>
		editDesignData(text, spec => {
			t.deepEqual(spec, JSON.parse(JSON.stringify(specOf(PLAIN))));
			Object.assign(spec.cables?.['c1'] ?? {}, {rate: '25Gbit'});
			Reflect.deleteProperty(spec.cables?.['c3'] ?? {}, 'loss');
		});
	t.deepEqual(specOf(edited(TYPED)), specOf(edited(PLAIN)));
	for (const word of ['1200 €', '1$n/255.255.255.192', '10s', 'yes']) {
		t.true(edited(TYPED).includes(word), word);
	}
});

test('a dot is refused where a decimal point is implausible for its key', t => {
	for (const [plain, doubtful, sound] of [
		['284490 h', ['284.490 h', '87.600 h', '3.650 days'], ['11.415 years', '284.49 h']],
		['4h', ['1.440 min'], ['1.500 h']],
		['15min', ['1.440 min', '86.400 s'], ['1.500 h']],
		['2TB', ['1.875 GB', '1.875gb'], ['1.920 TB', '447.125GiB']],
		['256GB', ['1.536 G', '16.384 M', '262.144m'], ['1.536 T', '31.125GiB']],
		['4GiB', ['4.096 M'], ['1.125GiB', '1.536 G']],
		['10000', ['30.000', '3.000 ms'], ['1.500 s']],
		['1200', ['1.200', '1.200 €'], ['12.99']],
	] as const) {
		for (const value of doubtful) {
			t.deepEqual(codesOf(PLAIN.replace(plain, value)), ['ambiguous-number'], value);
		}
		for (const value of sound) t.deepEqual(codesOf(PLAIN.replace(plain, value)), [], value);
	}
});

test('too many entries are refused before their mistakes are looked at', t => {
	const entries = Array.from({length: 200}, (_, index) => `  s${index}: {interfacs: {}}\n`);
	const text = PLAIN.replace('servers:\n', `servers:\n${entries.join('')}`);
	const refusalOf = (design: string) =>
		t
			.throws(() => loadNetwork(design, 'a.yaml'), {instanceOf: RingproofError})
			.problems.map(({code}) => code);
	t.deepEqual(refusalOf(text), ['too-many-entries']);
	t.true(refusalOf(text.replace('servers:', 'server:')).includes('too-many-entries'));
});
