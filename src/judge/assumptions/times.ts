/** Which assumed times a design's result rests on. The others matter only to a plan, or to a fault that a scenario names. */
import {formatDurationMs} from '../../core/units.ts';
import {ASSUMPTIONS} from '../../model/network/assumptions.ts';
import type {Network} from '../../model/network/network.types.ts';
import {isOnStore, movedGuests} from '../../model/network/queries/moved-guests.ts';
import type {TimeId} from '../../model/network/times.ts';
import {startsInTurns} from '../../model/workload/start-turns.ts';

/** An assumption that is listed if it applies, and the design does not state that time under `times`. */
function unlessStated(
	id: TimeId,
	applies: (network: Network) => boolean,
	text: (time: string) => string,
) {
	return {
		text: (network: Network): string | null =>
			network.times?.[id] === undefined && applies(network)
				? text(formatDurationMs(ASSUMPTIONS[id].typical))
				: null,
	};
}

/** An assumption that is listed if an MLAG switch does not state this timer. */
const mlagTimer = (id: 'mlag-init-delay' | 'mlag-reload-timer', when: string) => ({
	text: ({guesses}: Network): string | null =>
		guesses[id].length > 0
			? `An MLAG switch that boots ${when} keeps its ports down for ${formatDurationMs(ASSUMPTIONS[id].typical)}.`
			: null,
});

const NOT_IN_RESULTS = {text: () => null};

export const TIME_USES = {
	'reset-time': unlessStated(
		'reset-time',
		({cluster}) => cluster !== null && (cluster.haFencing || cluster.fencing !== null),
		time => `A node that is reset boots in ${time}.`,
	),
	'server-shutdown': NOT_IN_RESULTS,
	'switch-boot': NOT_IN_RESULTS,
	'edge-port': unlessStated(
		'edge-port',
		({devices}) =>
			devices.some(device => device.kind === 'switch' && device.spanningTree === 'rstp'),
		time => `RSTP forwards on a node’s port after ${time}.`,
	),
	'guest-start': unlessStated(
		'guest-start',
		startsInTurns,
		time => `HA guests start in turns of ${time}.`,
	),
	'guest-boot': unlessStated(
		'guest-boot',
		network => movedGuests(network).length > 0,
		() => 'A guest’s own boot comes on top of each restart.',
	),
	'guest-shutdown': NOT_IN_RESULTS,
	'guest-disk-timeout': unlessStated(
		'guest-disk-timeout',
		({workload}) => workload.services.some(isOnStore),
		() => 'Guests wait while their storage pauses. Their own disk timeout is often 60 s.',
	),
	// It is named with the other guesses that lost data rests on.
	'replication-job': NOT_IN_RESULTS,
	'bmc-fence': unlessStated(
		'bmc-fence',
		({cluster}) => cluster?.fencing?.agent === 'fence_ipmilan',
		time => `A fence through a BMC is confirmed after ${time}.`,
	),
	'mlag-init-delay': mlagTimer('mlag-init-delay', 'beside its peer'),
	'mlag-reload-timer': mlagTimer('mlag-reload-timer', 'alone'),
};
