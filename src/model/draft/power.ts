/**
 * Adds one or two UPSs in each place, except at the witness's site. With two, the switches or firewalls of a pair have one supply each, on
 * different UPSs. The arbiter has one supply too, and everything else has a supply on both.
 */
import type {Notes} from './import-notes.ts';
import type {Answers} from './answers.types.ts';
import {draftMachines} from './machines.ts';
import type {DraftWiring} from './wiring.types.ts';

type Device = {readonly site?: string | undefined};

export function withPower(wiring: DraftWiring, answers: Answers, {questions}: Notes): DraftWiring {
	const {power = 'none'} = answers;
	if (power === 'none') {
		return wiring;
	}
	const sides = sidesOf(wiring, answers);
	const feeds = new Set<string>();
	const plugged = <Spec extends Device>([name, device]: [string, Spec]): [string, Spec] => {
		if (device.site === 'witness') {
			return [name, device];
		}
		const all = (power === 'one' ? ['ups1'] : ['ups1', 'ups2']).map(feed =>
			device.site === undefined ? feed : `${device.site}-${feed}`,
		);
		all.forEach(feed => feeds.add(feed));
		const side = power === 'one' ? 0 : sides.get(name);
		return [name, {power: side === undefined ? all : all[side], ...device}];
	};
	const servers = Object.fromEntries(Object.entries(wiring.servers).map(plugged));
	const switches = Object.fromEntries(Object.entries(wiring.switches ?? {}).map(plugged));
	if (power === 'two') {
		questions.push({
			weight: 2,
			text: 'Does every device whose `power` names two feeds have two supplies, or a transfer switch? That is assumed.',
			path: ['power'],
		});
	}
	return {
		...wiring,
		power: Object.fromEntries([...feeds].map(feed => [feed, {}])),
		servers,
		switches,
	};
}

/** Returns which of the two feeds each device with one power supply is on. */
function sidesOf({switches = {}}: DraftWiring, answers: Answers): ReadonlyMap<string, number> {
	const machines = draftMachines(answers).filter(
		({kind}) => kind === 'arbiter' || (kind === 'firewall' && answers.firewall === 'pair'),
	);
	const paired = Object.keys(switches).filter(
		name => /switch[12]$/.test(name) && Object.hasOwn(switches, name.replace(/1$/, '2')),
	);
	return new Map([
		...machines.map(({name, side}) => [name, side] as const),
		...paired.map(name => [name, name.endsWith('1') ? 0 : 1] as const),
	]);
}
