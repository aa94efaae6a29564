/**
 * Picks the unmentioned harm that the design's requirements forbid. It has to come from a single failure of the table, with no other fault
 * active. The failure's row has to forbid that very loss, and still do so for as long as the loss lasted in the run.
 */
import {uniq} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {lengthOf} from '../../../engines/interface/spans.ts';
import {type FaultSpan, runTimeline, type Span} from '../../../engines/interface/timeline.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import type {Survival} from '../../../model/design/presets/purposes.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {HarmKind} from './schema.ts';
import {whatFailed} from '../../../outcome/history/single-fault.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {damagesData, recoversByItself} from '../../../outcome/severity.ts';
import {isLasting, topicOf, inState, bootMsOf} from '../../../outcome/disruptions.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {isForbidden} from '../../../outcome/rows.ts';
import {allowedInterruptionMs, lastsTooLong, awaitedBootMs} from '../../impact/demands.ts';
import {buildImpactTable} from '../../impact/table.ts';
import type {TestHarm, ForbiddenHarm} from './harm.types.ts';
import {findFailure} from '../../../outcome/catalogue/failures.ts';
import {actedSpanOf} from '../../../outcome/history/downtimes.ts';
import {intersects} from '../../../core/lists.ts';
import {judgeRiskState} from '../../impact/risk-state.ts';
import {findStopOfAll} from './stop-of-all.ts';
import {judgedSinceMs} from './mentions.ts';

/** The expectations that mention a kind of harm. */
const KEYS: Partial<Record<HarmKind, readonly string[]>> = {
	guests: ['services', 'downtimeMax'],
	users: ['users'],
	storage: ['storage'],
	addresses: ['addresses'],
	quorum: ['quorate', 'withoutQuorumMax'],
};

/** Returns that of the first failure which does any. It is `null` if there is none, or if the test is not judged this way. */
export function findForbiddenHarm(
	network: Network,
	run: ScenarioRun,
	harm: readonly TestHarm[],
): ForbiddenHarm | null {
	const isJudged = run.test?.failsOnForbiddenHarm === true && run.test.isByRequirements !== true;
	if (!isJudged || run.status !== 'completed' || harm.every(({entries}) => entries === undefined)) {
		return null;
	}
	const accepted: Span[] = [];
	for (const alone of listFaultsAlone(network, run)) {
		const {failures} = whatFailed(network, alone.fault);
		const rows = (failures.length === 0 ? [] : (buildImpactTable(network, [run]) ?? [])).filter(
			({id}) => failures.includes(id),
		);
		const [found] = rows.flatMap(row => forbiddenBy({network, row}, harm, alone) ?? []);
		if (found !== undefined) {
			return found;
		}
		if (rows.some(row => isAcceptedByName(network, row))) {
			accepted.push({fromMs: alone.fault.fromMs, toMs: alone.untilMs});
		}
	}
	return run.test.isOwn === true ? findStopOfAll(network, run, {harm, accepted}) : null;
}

function isAcceptedByName(network: Network, row: Row): boolean {
	const risk = judgeRiskState(network, row);
	return risk?.state === 'accepted' && risk.by === 'design';
}

function forbiddenBy(
	{network, row}: {readonly network: Network; readonly row: Row},
	harm: readonly TestHarm[],
	alone: FaultAlone,
): ForbiddenHarm | null {
	const marked = row.outcome.disruptions.filter(isForbidden);
	const demanded = {
		demand: row.demand,
		demands: network.requirements.survival,
		bootMs: awaitedBootMs(network, row.outcome.disruptions),
	};
	const forbidden = harm.flatMap(found =>
		listJudged(found).flatMap(outage =>
			marked
				.filter(({ids}) => intersects(ids, outage.ids))
				.filter(entry => topicOf(entry) === topicOf(outage))
				.flatMap(entry => {
					const loss = asItLasted(entry, {network, outage}, alone);
					return loss === null || (loss !== entry && !lastsTooLong(loss, demanded))
						? []
						: {found, loss};
				}),
		),
	);
	const [first] = forbidden;
	if (first === undefined) {
		return null;
	}
	const kept = uniq(forbidden.map(({found}) => found));
	return {
		harm: kept,
		requirement: describeRequirement(network, row, first.loss),
		remedy: describeRemedy(
			kept,
			damagesData(first.loss) ? null : (findFailure(network, row.id)?.acceptId ?? null),
		),
	};
}

/** A reset counts by what it does to quorum and guests. Of the harm to data, the others have expectations or rows of their own. */
const listJudged = ({kind, entries = []}: TestHarm): readonly Disruption[] =>
	kind === 'data' ? inState(entries, 'held-twice') : entries;

type FaultAlone = {
	readonly fault: FaultSpan;
	/** When the next fault begins, or the run ends. */
	readonly untilMs: number;
	readonly repairMs: number;
	/** Whether an outage that lasts until the repair would have gone on. If not, the steps ended while the cluster was recovering. */
	readonly isFinal: boolean;
};

/** Lists the faults that began while no other was active. */
function listFaultsAlone(network: Network, run: ScenarioRun): readonly FaultAlone[] {
	const {faults, repairMs, toMs: endMs} = runTimeline(network, run);
	const sinceMs = judgedSinceMs(run);
	return faults.flatMap((fault, index) =>
		fault.fromMs < sinceMs || faults.slice(0, index).some(({toMs}) => toMs > fault.fromMs)
			? []
			: {
					fault,
					untilMs: faults[index + 1]?.fromMs ?? endMs,
					repairMs,
					isFinal: fault.toMs >= repairMs || run.endedEarly !== true,
				},
	);
}

/** The table says what a failure costs if it lasts. An outage that has ended is an interruption, and one that the fault did not begin is `null`. */
function asItLasted(
	loss: Disruption,
	{network, outage}: {readonly network: Network; readonly outage: Disruption},
	alone: FaultAlone,
): Disruption | null {
	const {fault, untilMs, repairMs, isFinal} = alone;
	const span = actedSpanOf(network, outage);
	if (span.fromMs < fault.fromMs || span.fromMs >= Math.min(untilMs, repairMs)) {
		return null;
	}
	const own = {...span, toMs: Math.min(span.toMs, untilMs)};
	const stays = own.toMs >= repairMs && isFinal && !recoversByItself(loss);
	if (stays || damagesData(loss)) {
		return loss;
	}
	if (loss.subject === 'cluster') {
		return lengthOf(own) >= HARM_MS.diskTimeout ? loss : null;
	}
	const lastsMs = lengthOf(own) + bootMsOf(network, outage);
	return {...loss, fromMs: 0, toMs: lastsMs, atMostMs: lastsMs};
}

const DEMANDS: Readonly<Record<Survival, string>> = {
	restart: 'that the cluster keeps quorum, and that guests keep running or restart',
	run: 'that guests on other nodes keep running, and that lost ones can be started there',
	frozen: 'that guests on other nodes keep running',
	accept: 'that no data is damaged',
};

function describeRequirement(
	{requirements: {survival}}: Network,
	row: Row,
	loss: Disruption,
): string {
	const {purpose, written = [], candidates} = survival;
	const source = written.includes(row.class)
		? `\`requirements.survive.${row.class}: ${row.demand}\``
		: `the ${candidates === undefined ? '' : 'guessed '}purpose \`${purpose}\``;
	const limit = formatDurationMs(allowedInterruptionMs(loss, survival, () => 0));
	const demand =
		loss.subject !== 'cluster' && !isLasting(loss) && !damagesData(loss) && row.demand !== 'restart'
			? `that no outage lasts longer than ${limit}`
			: `${DEMANDS[row.demand]}${row.demand === 'restart' ? ` within ${limit}` : ''}`;
	return `If ${row.title} fails, ${source} requires ${demand}`;
}

function describeRemedy(harm: readonly TestHarm[], acceptId: string | null): string {
	const keys = uniq(harm.flatMap(({kind}) => KEYS[kind] ?? [])).map(key => `\`${key}\``);
	const ways = [
		keys.length > 0 && `expect it (${keys.join(', ')})`,
		acceptId !== null && `add \`${acceptId}\` to the design’s \`requirements.accept\``,
		'give the test `failOnHarm: false`',
	].filter(way => way !== false);
	return `If this harm is intended, ${joined(ways, 'or')}.`;
}
