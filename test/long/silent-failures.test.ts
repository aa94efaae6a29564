/** What a cable or a switch is forecast to cost with its links up is what it costs in the simulator. */
import {readdirSync, readFileSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {networkOf} from '../_support/networks.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {listSilentBreaches} from '../judge/impact/_support/silent-law.ts';
import {twoBonds} from '../judge/impact/_support/two-bonds.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

/** `MORE_DESIGNS="a.yaml b.yaml"` adds other files. */
const FILES = [
	...readdirSync('topology', {recursive: true, encoding: 'utf8'})
		.filter(name => name.endsWith('.yaml'))
		.map(name => `topology/${name}`),
	...(process.env['MORE_DESIGNS']?.match(/\S+/g) ?? []),
];

const MODES = ['active-backup', 'balance-alb', 'balance-xor', '802.3ad', '802.3ad, lacpRate: fast'];

const DESIGNS = new Map([
	...FILES.map(file => [file, readFileSync(file, 'utf8')] as const),
	...['mlag: core', 'stack: core'].flatMap(switches =>
		MODES.map(
			mode => [`${mode} on ${switches}`, twoBonds({bond: `mode: ${mode}`, switches})] as const,
		),
	),
	...Array.from(
		{length: DRAWS},
		(_, index) => [`design ${1201 + index}`, realisticDesign(1201 + index)] as const,
	),
]);

for (const [name, text] of sampled(DESIGNS)) {
	test.serial(`silent failures of ${name} cost what was forecast`, async t => {
		t.timeout(600_000);
		await setImmediate();
		t.deepEqual(await listSilentBreaches(networkOf(text)), []);
	});
}
