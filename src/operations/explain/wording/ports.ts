/** Reports faulty network ports, whether or not the cluster noticed them. */
import {groupBy} from '../../../core/group-by.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {Suspicion} from '../weighing/suspicion.types.ts';
import {lasting} from './describe.ts';

export type PortTrouble = {readonly text: string; readonly first: Suspicion};

/** Fewer losses than this within an hour may be somebody who moved a cable. */
const FLAPS_MIN = 3;
const FLAPS_WITHIN_MS = 3_600_000;
const PORTS_MAX = 3;

/** Finds the ports that flapped or came back slower than they were, and the bonds that had no port left. */
export function portTroubles(
	suspicions: readonly Suspicion[],
	log: ClusterLog,
): readonly PortTrouble[] {
	const portOf = ({node, what = ''}: {readonly node: string; readonly what?: string}): string =>
		`${what} of ${node}`;
	const ups = groupBy(log.ofKind('port-up'), portOf);
	const downs = groupBy(
		suspicions.filter(({cause}) => cause === 'port-down'),
		portOf,
	);
	return [...downs]
		.flatMap(([port, portDowns]) => {
			const [first] = portDowns;
			const hasFlapped = portDowns.some(
				({fromMs}, index) =>
					(portDowns[index + FLAPS_MIN - 1]?.fromMs ?? Infinity) - fromMs <= FLAPS_WITHIN_MS,
			);
			const slower = slowdownOf(ups.get(port) ?? []);
			const times = portDowns.length === 1 ? '' : ` ${portDowns.length} times`;
			if (first.what.startsWith('bond')) {
				const length = Number.isFinite(first.toMs) ? lasting(log, first.toMs - first.fromMs) : '';
				return [
					{
						first,
						text: `The bond ${port} had no working port${portDowns.length === 1 ? length : times}.`,
					},
				];
			}
			return !hasFlapped && slower === ''
				? []
				: [{first, text: `The network port ${port} lost its link${times}${slower}.`}];
		})
		.slice(0, PORTS_MAX);
}

function slowdownOf(ups: readonly Observation[]): string {
	const speeds = ups.flatMap(({speedMbps}) => speedMbps ?? []);
	const [before = 0, after = 0] = [speeds[0], speeds.at(-1)];
	return after < before ? `, and came back at ${after} Mbit/s instead of ${before}` : '';
}
