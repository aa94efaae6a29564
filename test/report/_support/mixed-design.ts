/** Drawn designs whose guests are mixed: with and without HA, on local, replicated and shared disks. */
import {parse, stringify} from 'yaml';
import {createPrng} from '../../../src/core/prng.ts';
import {realisticDesign} from '../../_support/realistic/design.ts';
import {pick} from '../../_support/realistic/shape.ts';

/** No name is a word of a sentence, and some can form a range. */
const NAMES = ['ad', 'erp', 'web1', 'web2', 'web3', 'mail', 'wiki', 'dns', 'git'];

type Drawn = {
	servers: Record<string, object>;
	services: Record<string, {storage?: string}>;
	sharedRisks?: object;
};

export function mixedDesign(seed: number): string {
	const prng = createPrng(seed, 'mixed guests');
	const design = parse(realisticDesign(seed)) as Drawn;
	const nodes = Object.keys(design.servers).filter(name => name.startsWith('node'));
	const [first] = Object.values(design.services);
	const guests = NAMES.slice(0, pick(prng, [3, 4, 6, 9])).map((name, index) => {
		const [server, next] = [index, index + 1].map(place => nodes[place % nodes.length]);
		const disk = pick<object>(prng, [
			{storage: 'local'},
			{storage: first?.storage ?? 'local'},
			{replication: {to: [next], every: pick(prng, ['5min', '15min'])}, group: [server, next]},
		]);
		return [name, {server, memory: '8GiB', highlyAvailable: prng.next() < 0.6, ...disk}] as const;
	});
	const rack = prng.next() < 0.4 && {sharedRisks: {...design.sharedRisks, rack: {devices: nodes}}};
	return stringify(
		{...design, services: Object.fromEntries(guests), ...rack},
		{aliasDuplicateObjects: false},
	);
}
