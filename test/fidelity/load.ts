/**
 * Real TCP beside real corosync, against the simulator's model of it, on shipped designs that were written before that model.
 *
 *   npm run task fidelity-load                     all ten
 *   npm run task fidelity-load -- DESIGN.yaml …    others
 *
 * Needs Docker, the node image and an otherwise idle machine. The exit code is 1 when a figure is more than 25 % off.
 */
import {readFileSync} from 'node:fs';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {bareErrorMessage} from '../../src/engines/docker/client.ts';
import {deviationOf, underLoad, type UnderLoad} from './_support/under-load.ts';

const DESIGNS = [
	'campus-san',
	'nonprofit-two-plus-one',
	'reference-three-node',
	'tinc-ovs-fitting-mtu',
	'gallery/drbd-pair',
	'gallery/full-mesh-ceph',
	'gallery/old-pcs',
	'gallery/routed-mesh-ceph',
	'gallery/san-two-controllers',
	'gallery/two-nodes-and-a-pi',
].map(name => `topology/${name}.yaml`);

const DEVIATION_MAX = 0.25;

const HEADINGS = [
	'design',
	'flows',
	'scale',
	'median, live',
	'simulated',
	'off by',
	'shares off by',
];

const files = process.argv.length > 2 ? process.argv.slice(2) : DESIGNS;
printRow(HEADINGS);
printRow(HEADINGS.map((_, index) => (index === 0 ? '---' : '---:')));
let agreeing = 0;
for (const file of files) {
	const network = loadNetwork(readFileSync(file, 'utf8'), file);
	try {
		const figures = await underLoad(network);
		printRow([network.name, ...cellsOf(figures)]);
		const all = [figures.medianMs, ...figures.ratesBps.values()];
		agreeing += Number(all.every(figure => Math.abs(deviationOf(figure)) <= DEVIATION_MAX));
	} catch (error) {
		printRow([network.name, bareErrorMessage(error)]);
	}
}
process.stdout.write(`\n${agreeing} of ${files.length} designs have every figure within 25 %.\n`);
process.exitCode = agreeing === files.length ? 0 : 1;

function cellsOf({medianMs, ratesBps, liveRun}: UnderLoad): readonly string[] {
	const deviations = [...ratesBps.values()].map(deviationOf);
	const range = new Set([Math.min(...deviations), Math.max(...deviations)].map(percent));
	const scale = liveRun.events.flatMap(event =>
		event.kind === 'note' && event.topic === 'load-scale' ? `1/${event.values['factor']}` : [],
	);
	return [
		String(ratesBps.size),
		scale.join(),
		`${medianMs.live.toFixed(2)} ms`,
		`${medianMs.simulated.toFixed(2)} ms`,
		percent(deviationOf(medianMs)),
		[...range].join(' to '),
	];
}

function percent(ratio: number): string {
	const rounded = Math.round(100 * ratio);
	return `${rounded > 0 ? '+' : ''}${rounded} %`;
}

function printRow(cells: readonly string[]): void {
	process.stdout.write(`| ${cells.join(' | ')} |\n`);
}
