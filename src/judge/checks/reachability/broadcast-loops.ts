import type {Network} from '../../../model/network/network.types.ts';
import {isOutsideTree} from '../../../model/network/queries/masters.ts';
import {broadcastLoops, loopsBeyond} from '../../../model/network/queries/path.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {inTimeOrder} from '../../../engines/interface/timeline.ts';
import type {Check} from '../check.types.ts';
import {evidenceOf, failed, notApplicable, passed} from '../_outcome.ts';
import {OPEN_LOOP, nameTests} from '../_words.ts';
import {listed} from '../../../core/text.ts';
import {failsFor} from '../_costs.ts';
import {maxOf} from '../../../core/lists.ts';
import {maxBy} from 'es-toolkit/array';

const TEXT = {
	loop: (devices: readonly string[]) =>
		`No spanning tree blocks the loop through ${listed(devices)}: the first broadcast floods that network.`,
};

/**
 * When a silent cable is repaired, both its ends forward until the next hello, which causes a storm of up to 2 s. RSTP itself waits three hellos
 * for a neighbour (IEEE 802.1D-2004, 17.21.23). A storm that lasts longer means that spanning tree is not breaking the loop.
 */
const STORM_MS_MAX = 3 * 2000;

export const broadcastLoopsKeptOpen: Check = {
	id: 'broadcast-loops',
	titles: {
		pass: 'No layer-2 loop floods the network',
		fail: 'A layer-2 loop floods the network',
	},
	category: 'reachability',
	source:
		'IEEE 802.1D-2004, 7.1: bridges need a loop-free active topology, as frames have no hop count and multiply at every round.',
	gate: true,
	costs: network => failsFor(broadcastLoops(network)),
	judge({network, runs}) {
		const bridges = network.devices.filter(
			({kind, ports}) => kind === 'switch' || ports.some(({over}) => over?.kind === 'bridge'),
		);
		if (bridges.length === 0) {
			return notApplicable('The design has no bridges or switches.');
		}
		const loops = broadcastLoops(network);
		const remedy = OPEN_LOOP;
		if (loops.length > 0) {
			const bonds = ovsBondsInLoops(network);
			return failed(
				bonds.length === 0
					? {reason: TEXT.loop(loops), remedy}
					: {
							reason:
								TEXT.loop(loops) +
								` Open vSwitch runs no spanning tree on a bond, such as ${listed(bonds)}.`,
							remedy:
								'Build the loop of single cables or of Linux bridges, with a spanning tree, or route over it.',
						},
				{devices: loops.join(', ')},
			);
		}
		const longest = maxBy(runs.flatMap(stormsIn), ({durationMs}) => durationMs);
		if (longest === undefined) {
			return passed('Spanning tree blocks every loop, or there is none.', {}, evidenceOf(runs));
		}
		const {run, durationMs, text} = longest;
		const values = {scenario: run.scenario, stormMs: Math.round(durationMs)};
		return durationMs <= STORM_MS_MAX
			? passed(
					`Spanning tree broke every loop within ${formatDurationMs(durationMs)} (longest in ${nameTests([run])}).`,
					values,
					evidenceOf([run]),
				)
			: failed(
					{
						reason: `In ${nameTests([run])}, a broadcast storm lasted ${formatDurationMs(durationMs)}: ${text}`,
						remedy,
					},
					values,
					evidenceOf([run]),
				);
	},
};

/** Lists the bonds that join a flooded network to other ports, and that no spanning tree can block. */
const ovsBondsInLoops = (network: Network): readonly string[] =>
	network.devices.flatMap(({id, ports}) =>
		ports
			.filter(
				port =>
					isOutsideTree(port) && loopsBeyond(network, {device: id, port: port.name}).length > 0,
			)
			.filter(({name}) =>
				ports.some(
					({over}) => over?.kind === 'bridge' && over.ports.length > 1 && over.ports.includes(name),
				),
			)
			.map(({name}) => `${id}.${name}`),
	);

type Storm = {
	readonly run: ScenarioRun;
	readonly durationMs: number;
	/** The text of the history's note on the storm. */
	readonly text: string;
};

/** A note that names no devices ends a storm. A further one during a storm is timed too, but is never the longest. */
function stormsIn(run: ScenarioRun): readonly Storm[] {
	const notes = inTimeOrder(run.events.filter(event => event.kind === 'note')).filter(
		({topic}) => topic === 'broadcast-storm',
	);
	const isEnd = ({values}: (typeof notes)[number]): boolean => values['devices'] === '';
	return notes.flatMap((note, index) => {
		const endMs = notes.slice(index).find(isEnd)?.atMs ?? maxOf(run.events.map(({atMs}) => atMs));
		return isEnd(note) ? [] : {run, durationMs: endMs - note.atMs, text: note.text};
	});
}
