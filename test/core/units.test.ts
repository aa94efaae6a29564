import test from 'ava';
import {rate, size} from '../../src/core/fields.ts';
import {parsePrice, priceText} from '../../src/core/money.ts';
import {formatBytes, formatRateBps} from '../../src/core/quantity-text.ts';
import {readYaml} from '../../src/core/yaml.ts';
import {
	formatDurationMs,
	parseDurationMs,
	parseMemoryBytes,
	parseLimitBps,
	parseRateBps,
	parseRatio,
	parseSizeBytes,
} from '../../src/core/units.ts';

test('sizes are exact to the byte, also those of whole disks', t => {
	t.is(parseSizeBytes('1024GiB'), 2 ** 40);
	t.is(parseSizeBytes('4096GiB'), 2 ** 42);
	t.is(parseSizeBytes('16 TiB'), 2 ** 44);
	t.is(parseSizeBytes('800GB'), 800e9);
});

test('durations and rates keep every digit that was written', t => {
	// 1.2 times 0.001 is 0.0012000000000000001 in binary arithmetic.
	t.is(parseDurationMs('1.2us'), 0.0012);
	t.is(parseDurationMs('1.2ms'), 1.2);
	t.is(parseDurationMs('2min'), 120_000);
	t.is(parseRateBps('2.5Gbit'), 2.5e9);
});

test('a share lies between nothing and everything', t => {
	t.is(parseRatio('0.5%'), 0.005);
	t.is(parseRatio('100%'), 1);
	t.is(parseRatio('101%'), undefined);
});

test('what is no quantity is none', t => {
	for (const text of [
		'',
		'1',
		'ms',
		'-1ms',
		'1e3ms',
		'1 fortnight',
		'0x10ms',
		`${'9'.repeat(400)}h`,
	]) {
		t.is(parseDurationMs(text), undefined, text);
	}
});

test('a reader gets three significant digits in the largest unit that fits', t => {
	t.is(formatDurationMs(0), '0 ms');
	t.is(formatDurationMs(0.25), '250 µs');
	t.is(formatDurationMs(0.9999), '1 ms');
	t.is(formatDurationMs(999.9), '1 s');
	t.is(formatDurationMs(6875), '6.88 s');
	t.is(formatDurationMs(65_000), '1 min 5 s');
});

test('whatever is printed is read again', t => {
	for (let value = 1; value < 1e15; value *= 7) {
		const rounded = Number(value.toPrecision(3));
		t.is(parseRateBps(formatRateBps(rounded)), rounded);
		t.is(parseSizeBytes(formatBytes(rounded)), rounded);
		const printed = formatDurationMs(value / 1000);
		t.is(formatDurationMs(parseDurationMs(printed) ?? 0), printed);
		const price = {amount: (value % 1e11) / 100, currency: 'EUR'};
		t.deepEqual(parsePrice(priceText(price)), price);
	}
});

test('the spellings of quotes and data sheets are read, and ambiguous ones are not', t => {
	for (const text of ['10G', '10GbE', '10 GE', '10 Gb/s', '10\u00A0Gbps', '10 GBit/s', '10000M']) {
		t.is(parseRateBps(text), 1e10, text);
	}
	t.is(parseRateBps('2,5 Gbit'), 2.5e9);
	t.is(parseDurationMs('1000000 hours'), 3.6e12);
	for (const text of ['4200,50 €', '€4,200.50', 'EUR 4.200,50', '4 200,5 EUR', "EUR 4'200.50"]) {
		t.deepEqual(parsePrice(text), {amount: 4200.5, currency: 'EUR'}, text);
	}
	t.deepEqual(parsePrice('4.200,- €'), {amount: 4200, currency: 'EUR'});
	const unread = [
		...['10GB', '10 GB/s', '10 GBps', '1,000 Mbit', '10'].map(parseRateBps),
		...['64G', '64 KB', '64 Gb'].map(parseSizeBytes),
		...['2m', '1,500 s'].map(parseDurationMs),
		...['4.200 EUR', '$4200', '4200', '0,200 EUR', '4,20,0 EUR'].map(parsePrice),
	];
	t.deepEqual(
		unread.filter(value => value !== undefined),
		[],
	);
});

test('names of media, words for units and the usual short forms are read', t => {
	for (const text of ['10GBASE-T', '10GBase-SR', '10G SFP+', '10 Gigabit', '10GbE RJ45']) {
		t.is(parseRateBps(text), 1e10, text);
	}
	t.deepEqual(['25G SFP28', '1000BASE-T', '2.5GBASE-T'].map(parseRateBps), [25e9, 1e9, 2.5e9]);
	t.deepEqual(['800 ns', '.5ms'].map(parseDurationMs), [0.0008, 0.5]);
	t.is(parseMemoryBytes('512G'), 512 * 2 ** 30);
	t.deepEqual(parsePrice('US$ 4,200'), {amount: 4200, currency: 'USD'});
	t.deepEqual(parsePrice('4200 Euro'), {amount: 4200, currency: 'EUR'});
});

test('a dot that may separate thousands is refused with both readings, and other dots are decimal points', t => {
	for (const text of ['1.000 Mbit/s', '10.000 Mbit/s', '2.500 MBit/s', '1.000M']) {
		t.is(parseRateBps(text), undefined, text);
	}
	for (const text of ['1.920 GB', '3.840 GB', '16.384 MiB']) {
		t.is(parseSizeBytes(text), undefined, text);
	}
	t.is(parseDurationMs('100.000 hours'), undefined);
	t.regex(
		rate('').safeParse('2.500 Mbit/s').error?.message ?? '',
		/`2500 Mbit\/s` or `2.5 Mbit\/s`/,
	);
	t.regex(size('').safeParse('1.024 GB').error?.message ?? '', /`1024 GB` or `1.0240 GB`/);
	t.deepEqual(['0.125 ms', '1.250 ms'].map(parseDurationMs), [0.125, 1.25]);
	t.deepEqual(['1.544Mbit', '0.500 Mbit', '2.500 Gbit'].map(parseRateBps), [1_544_000, 5e5, 2.5e9]);
	t.deepEqual(['1.920 TB', '1.125GiB', '1.0240 GB'].map(parseSizeBytes), [
		1.92e12,
		1152 * 2 ** 20,
		1.024e9,
	]);
});

test('a monthly price with a dot before three digits is refused, also where they are zeros', t => {
	for (const price of ['1.299', '1.200']) {
		t.throws(() => readYaml(`monthlyPriceEur: ${price}`, 'a.yaml'), {message: /thousands/});
	}
	t.throws(() => readYaml('{price: 4,200 EUR}', 'a.yaml'), {message: /in quotes/});
	t.notThrows(() => readYaml('monthlyPriceEur: 12.99', 'a.yaml'));
});

test('a limit is read in the units of Proxmox VE and of the advice, but a cable’s rate is not', t => {
	const limits = ['50MB/s', '50 MB/s', '0.5 MiB/s', '51200KiB/s', '400Mbit'];
	t.deepEqual(limits.map(parseLimitBps), [4e8, 4e8, 2 ** 22, 400 * 2 ** 20, 4e8]);
	t.deepEqual(['1GB/s', '1.000 MB/s', '50MB'].map(parseLimitBps).filter(Boolean), []);
	t.is(parseRateBps('100MB/s'), undefined);
});
