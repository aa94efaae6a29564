/** Compiles link aggregation between switches into a bond on each switch or MLAG pair. */
import {uniq} from 'es-toolkit/array';
import {type Compilation, reportKey} from './compilation.ts';
import type {DraftDevices, DraftPort, DraftSwitch} from './draft.types.ts';
import {logicalSwitch} from '../queries/mlag.ts';

export function compileAggregates(compilation: Compilation, devices: DraftDevices): void {
	const {cables = {}} = compilation.spec;

	for (const [name, {lag, ends, lacpRate}] of Object.entries(cables)) {
		if (lag === undefined) {
			if (lacpRate !== undefined) {
				reportKey(compilation, ['cables', name, 'lacpRate'], {
					code: 'lonely-cable',
					message: `\`${name}\` has an LACP rate, but belongs to no \`lag\`.`,
					remedy: 'Name its `lag`. For a server’s bond, write `lacpRate` on the bond’s interface.',
				});
			}
			continue;
		}
		if (ends.some(end => devices.get(end)?.kind !== 'switch')) {
			reportKey(compilation, ['cables', name, 'lag'], {
				code: 'not-between-switches',
				message: `\`${name}\` does not connect two switches.`,
				remedy:
					'Write a server’s aggregate as an interface with `kind: bond`; its switch takes part by itself.',
			});
		}
	}
	for (const lag of uniq(Object.values(cables).flatMap(cable => cable.lag ?? []))) {
		const members = Object.keys(cables).filter(name => cables[name]?.lag === lag);
		const lacpRate = rateOf(members.flatMap(name => cables[name]?.lacpRate ?? []));
		const switches = [...devices.values()].filter(device => device.kind === 'switch');
		const bonded = switches.filter(device => {
			const group = switches.filter(other => logicalSwitch(other) === logicalSwitch(device));
			return (
				new Set(group.flatMap(member => portsIn(member, members)).map(({cable}) => cable)).size > 1
			);
		});
		for (const device of bonded) {
			addBond(device, {lag, lacpRate}, portsIn(device, members));
		}
		if (bonded.length === 0) {
			reportKey(compilation, ['cables', members[0] ?? '', 'lag'], {
				code: 'lonely-cable',
				message: `No switch has a second cable of \`${lag}\`.`,
				remedy: 'Give all cables of the aggregate the same `lag`, or remove the key.',
			});
		}
	}
}

const portsIn = ({ports}: DraftSwitch, cables: readonly string[]): readonly DraftPort[] =>
	ports.filter(({cable}) => cable !== null && cables.includes(cable));

/** Switches run LACP at the slow rate unless somebody changes it. Where cables disagree, the slowest sets the failover's time. */
const rateOf = (stated: readonly Lag['lacpRate'][]): Lag['lacpRate'] =>
	stated.includes('fast') && !stated.includes('slow') ? 'fast' : 'slow';

type Lag = {readonly lag: string; readonly lacpRate: 'slow' | 'fast'};

function addBond(
	device: DraftSwitch,
	{lag, lacpRate}: Lag,
	[first, ...more]: readonly DraftPort[],
): void {
	if (first === undefined) {
		return;
	}
	const count = device.ports.filter(({over}) => over !== null).length;
	device.ports.push({
		...first,
		name: `lag${count + 1}`,
		cable: null,
		over: {
			kind: 'bond',
			ports: [first, ...more].map(({name}) => name),
			mode: '802.3ad',
			lacpRate,
			lag,
		},
	});
}
