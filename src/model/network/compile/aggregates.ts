/** Compiles link aggregation between switches into a bond on each switch or MLAG pair. */
import type {SwitchUnion} from '../network.types.ts';
import {reportMistake, type Compilation} from './compilation.ts';
import type {DraftDevices, DraftPort, DraftSwitch} from './draft.types.ts';

export function compileAggregates(compilation: Compilation, devices: DraftDevices): void {
	const {cables = {}} = compilation.spec;
	const aggregates = new Map<string, string[]>();
	for (const [name, {lag, ends, lacpRate}] of Object.entries(cables)) {
		if (lag === undefined) {
			if (lacpRate !== undefined) {
				reportMistake(compilation, ['cables', name, 'lacpRate'], {
					code: 'lonely-cable',
					message: `\`${name}\` has an LACP rate, but belongs to no \`lag\`.`,
					remedy: 'Name its `lag`. For a server’s bond, write `lacpRate` on the bond’s interface.',
					part: 'key',
				});
			}
			continue;
		}
		if (ends.some(end => devices.get(end)?.kind !== 'switch')) {
			reportMistake(compilation, ['cables', name, 'lag'], {
				code: 'not-between-switches',
				message: `\`${name}\` does not connect two switches.`,
				remedy:
					'Write a server’s aggregate as an interface with `kind: bond`; its switch takes part by itself.',
				part: 'key',
			});
		}
		aggregates.set(lag, [...(aggregates.get(lag) ?? []), name]);
	}
	for (const [lag, members] of aggregates) {
		const lacpRate = rateOf(members.flatMap(name => cables[name]?.lacpRate ?? []));
		const switches = [...devices.values()].filter(device => device.kind === 'switch');
		const bonded = switches.filter(device => {
			const group = switches.filter(other => other === device || isSame(other.union, device.union));
			return (
				new Set(group.flatMap(member => portsIn(member, members)).map(({cable}) => cable)).size > 1
			);
		});
		for (const device of bonded) {
			addBond(device, {lag, lacpRate}, portsIn(device, members));
		}
		if (bonded.length === 0) {
			reportMistake(compilation, ['cables', members[0] ?? '', 'lag'], {
				code: 'lonely-cable',
				message: `No switch has a second cable of \`${lag}\`.`,
				remedy: 'Give all cables of the aggregate the same `lag`, or remove the key.',
				part: 'key',
			});
		}
	}
}

const isSame = (a: SwitchUnion | null, b: SwitchUnion | null): boolean =>
	a !== null && a.kind === b?.kind && a.name === b.name;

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
