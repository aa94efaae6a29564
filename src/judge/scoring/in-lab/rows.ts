/** Words what the live lab showed about latency, a cut link, blocked multicast and a partition, each with the simulator's figure for comparison. */
import {joined} from '../../../core/text.ts';
import {stallOf} from '../../../engines/interface/busyness.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {roundedMs} from '../../checks/_words.ts';
import type {Result} from '../result.types.ts';
import {describeUnderLoad, describeWithoutVerdict} from './round-trips.ts';
import type {LabRuns} from './runs.ts';
import type {LabRow} from './schema.ts';
import {millisecondsText, LAB_RUN_READERS, type LabObservation} from './seen.ts';

const IDS = ['latency', 'cut', 'multicast', 'partition'] as const;

/** What the lab's results are compared with: the result's answer on latency, and the simulator's runs, which have the same ids as the lab's. */
type Context = Partial<Pick<Result, 'answers' | 'latency'>> & {
	readonly simulated: readonly ScenarioRun[];
};

export function buildLabRows(
	network: Network,
	inLab: LabRuns,
	context: Context,
): readonly LabRow[] {
	const ids = inLab.failure?.status === 'completed' ? [...IDS, 'failure' as const] : IDS;
	const rows = ids.map((id): LabRow => {
		const run = inLab[id];
		if (run?.status !== 'completed') {
			return {id, text: notRunText(network, id, run), run: null, labMs: null, simulatedMs: null};
		}
		const counterpart = context.simulated.find(
			candidate => candidate.id === run.id && candidate.status === 'completed',
		);
		const [seen, modelled] = [
			LAB_RUN_READERS[id](network, run),
			counterpart && LAB_RUN_READERS[id](network, counterpart),
		];
		const hasSameOutcome = modelled?.clause === seen.clause;
		const sentences = [
			`${seen.lead}: ${clauseOf(seen)}${modelled ? ` (simulator: ${describeSimulated(seen, modelled)})` : ''}.`,
			id === 'latency' && seen.ms !== null && assumptionsText(seen, context),
			seen.caveat,
			id === 'partition' && run === inLab.cut && 'This is the same run as the cut link.',
			stallOf(network, run) !== null && 'The host stalled meanwhile.',
		];
		return {
			id,
			text: rowText(network, {id, seen}, sentences.filter(Boolean).join(' ')),
			run: run.id,
			labMs: figureOf(seen),
			simulatedMs: hasSameOutcome ? figureOf(modelled) : null,
		};
	});
	return rows.map(row =>
		row.id === 'latency' ? toLatencyRow(network, row, {inLab, ...context}) : row,
	);
}

/** Takes the verdict out of the row where the answer has none, and adds the round trip under load. */
function toLatencyRow(
	network: Network,
	row: LabRow,
	{inLab: {latency: run, loaded}, answers}: Context & {readonly inLab: LabRuns},
): LabRow {
	const unjudged =
		run?.status === 'completed' ? describeWithoutVerdict(network, run, answers) : null;
	const text = [unjudged ?? row.text, describeUnderLoad(network, loaded)].filter(Boolean).join(' ');
	return {...row, text, ...(unjudged !== null && {labMs: null, simulatedMs: null})};
}

const NO_MULTICAST = 'Not needed: this corosync sends none.';

/** Blocking multicast tests nothing where none is sent. A cluster that did not form is reported all the same. */
const rowText = (
	{cluster}: Network,
	{id, seen}: {readonly id: LabRow['id']; readonly seen: LabObservation},
	text: string,
): string =>
	id === 'multicast' && cluster?.transport !== 'udp' && seen.ms !== null ? NO_MULTICAST : text;

function assumptionsText({tunnelMs = 0}: LabObservation, context: Context): string {
	const ofTunnel = tunnelMs > 0 ? [`${millisecondsText(tunnelMs)} for the tunnel`] : [];
	const assumed = [...conditionsOf(context), ...ofTunnel];
	return assumed.length === 0 ? '' : `That assumes ${joined(assumed)}.`;
}

/**
 * Lists the conditions under which the lab's figure holds. Unless the answer on latency is a yes, the figure must not read like a measurement that
 * settles it.
 */
function conditionsOf({answers: {latency: answer} = {}, latency}: Context): readonly string[] {
	if (answer === undefined || (answer.state === 'yes' && answer.belowTarget === 'yes')) {
		return [];
	}
	const isGuessed = latency?.parts.some(({basis}) => basis === 'published' || basis === 'unknown');
	return [
		'idle links',
		...(typeof answer.afterFailure?.failure === 'string' ? ['no failure'] : []),
		...(isGuessed === true ? ['typical values for delays that nobody has measured'] : []),
	];
}

const figureOf = ({ms}: LabObservation): number | null => (ms === null ? null : roundedMs(ms));

const clauseOf = ({clause, ms}: LabObservation): string =>
	ms === null ? clause : `${clause} ${millisecondsText(ms)}`;

function describeSimulated(seen: LabObservation, modelled: LabObservation): string {
	if (modelled.clause !== seen.clause) {
		return clauseOf(modelled);
	}
	return modelled.ms === null ? 'the same' : millisecondsText(modelled.ms);
}

function notRunText({cluster}: Network, id: LabRow['id'], run: ScenarioRun | undefined): string {
	if (id === 'multicast' && run?.status === 'not-applicable' && cluster?.transport !== 'udp') {
		return 'Not run. This corosync sends no multicast.';
	}
	return `Not run. ${run?.reason ?? 'No cable of corosync’s link was cut alone.'}`;
}
