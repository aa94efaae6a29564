/** What counts as a change: the kinds of harm in an outcome, and the verdict, latency and open findings of a proof. */
import {uniq, uniqBy} from 'es-toolkit/array';
import {memoize} from '../../core/memoize.ts';
import {joined} from '../../core/text.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import {diffOutcomes, listResetNodes} from '../../judge/compare/outcomes.ts';
import {listStatements} from '../../judge/scoring/answers/statements/index.ts';
import {markOf, toOpening} from '../../judge/scoring/answers/statements/statement.ts';
import {
	isOfCheck,
	listOpenFindings,
	rowsOfFinding,
	titleAsClause,
} from '../../judge/scoring/findings/read.ts';
import type {Answered} from '../../judge/scoring/undecided.ts';
import type {Network} from '../../model/network/network.types.ts';
import {rootOf} from '../../outcome/causes.ts';
import {about, durationMs, isLasting, NO_OUTCOME} from '../../outcome/disruptions.ts';
import {nodeIds} from '../../outcome/forecast/guests.ts';
import type {Disruption, Outcome} from '../../outcome/outcome.types.ts';
import {losesQuorum} from '../../outcome/quorum.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {freezesCluster, severityOf} from '../../outcome/severity.ts';
import {explainCause} from '../../outcome/words/cause-text.ts';
import {describeHappening, nameSubjects} from '../../outcome/words/disruption.ts';
import {describeCondition} from '../../outcome/words/findings.ts';
import {
	kindName,
	partName,
	VAGUE_KINDS,
	withoutRedundantDaemons,
} from '../../outcome/words/failure-names.ts';
import {CAUSES} from '../../outcome/words/form-values.ts';
import {STATE_WORDS} from '../../outcome/words/state-words.ts';
import {VERDICT_WORDS} from '../../report/words.ts';
import type {RankedEffect, Reading} from './find.types.ts';

/** Between the severities of `frozen` and `interrupted`: what may be hidden is worse than a stall, and what was seen says more. */
const UNDECIDED_RANK = 1.5;

/** A comparison counts nodes only by what they do to guests. Here they count themselves, since a reset is what people search for. */
export function listOutcomeEffects(network: Network, outcome: Outcome): readonly RankedEffect[] {
	const harmed = diffOutcomes(NO_OUTCOME, outcome).worse.map(({now}) => now);
	const states = ['reset', ...(harmed.some(freezesCluster) ? [] : ['without-quorum'])];
	const ofNodes = about(outcome.disruptions, 'nodes').filter(
		entry => states.includes(entry.state) && durationMs(entry) > HARM_MS.noticed,
	);
	const differenceFrom = memoize((other: Reading) =>
		diffOutcomes(other.outcome ?? NO_OUTCOME, outcome),
	);
	const isEveryNodeReset = listResetNodes(outcome).length === nodeIds(network).length;
	const isQuorumLost = about(outcome.disruptions, 'quorum').some(
		entry => entry.state === 'without-quorum' && freezesCluster(entry),
	);
	const shownStateOf = (entry: Disruption) => (isQuorumLost ? stateOf(entry) : entry.state);
	const effects = uniqBy([...ofNodes, ...harmed], entry => kindOf(entry)).map(entry => ({
		id: kindOf(entry, shownStateOf(entry)),
		text: describeKind(network, entry, shownStateOf(entry)),
		evidence: entry.evidence,
		rank: rankOf(entry),
		isNoWorseThan: (other: Reading): boolean => {
			const {worse, better} = differenceFrom(other);
			const isOwn = (hit?: Disruption): boolean =>
				hit !== undefined && kindOf(hit) === kindOf(entry);
			// A guest that stays down either way is no worse off for another cause, unless nobody can start it by hand any more.
			const maySwapCause = hasOwnCause(entry) && !('isManual' in entry.cause);
			return (
				(maySwapCause || better.some(({old}) => isOwn(old))) && !worse.some(({now}) => isOwn(now))
			);
		},
	}));
	const everyNode = effects
		.filter(({rank}) => isEveryNodeReset && rank === RESET_RANK)
		.map(effect => ({
			...effect,
			id: 'cluster:reset',
			text: 'no node is spared',
			rank: RESET_RANK - 0.1,
		}));
	return [...effects, ...everyNode, ...listUnseen(outcome)];
}

/** A reset explains the guests that restart or stay down, so only damaged data ranks higher. */
const RESET_RANK = 3.5;

function rankOf(entry: Disruption): number {
	if (entry.subject === 'node') {
		return entry.state === 'reset' ? RESET_RANK : 0.5;
	}
	// A guest without HA stays down whatever the value is, so any other cause says more.
	const isExpected = rootOf(entry.cause) === 'not-restarted' && isLasting(entry);
	return severityOf(entry) + (entry.state === 'down' && !isExpected ? 0.2 : 0);
}

const hasOwnCause = (entry: Disruption): boolean => entry.subject === 'guest' && isLasting(entry);

/** A stall and the loss of quorum that follows it are one kind of harm. */
const stateOf = (entry: Disruption): Disruption['state'] =>
	freezesCluster(entry) ? 'without-quorum' : entry.state;

const kindOf = (entry: Disruption, state = stateOf(entry)): string =>
	[
		entry.subject,
		state,
		...(entry.subject === 'store' ? entry.ids : []),
		...(isLasting(entry) ? ['lasting'] : []),
		...(hasOwnCause(entry) ? [rootOf(entry.cause)] : []),
	].join(':');

function describeKind(network: Network, entry: Disruption, state: Disruption['state']): string {
	const {subject, ids} = entry;
	if (subject === 'guest') {
		const why = hasOwnCause(entry) ? explainCause(network, entry, true) : '';
		return `guests ${describeHappening(network, entry, 2)}${why && ` (${why})`}`;
	}
	const who =
		subject === 'node' ? 'nodes are' : `${nameSubjects(network, subject, ids.slice(0, 1))} is`;
	return `${who} ${STATE_WORDS[state]}${isLasting(entry) ? ' until the repair' : ''}`;
}

function listUnseen({unseen}: Outcome): readonly RankedEffect[] {
	const topics = unseen.flatMap(spot =>
		spot.ids || spot.why === 'not-modelled' ? spot.about : [],
	);
	const isAll = topics.includes('quorum');
	const text = `${isAll ? 'more' : `more to ${joined(uniq(topics))}`} may happen than the runs show`;
	return topics.length === 0
		? []
		: [undecided(isAll ? 'unseen' : 'partly-unseen', `unknown: ${text}`)];
}

export const undecided = (id: string, text: string, rank = UNDECIDED_RANK): RankedEffect => ({
	id,
	text,
	rank,
	evidence: 'simulated',
	isUndecided: true,
});

const MARKS = ['pass', 'accepted', 'unknown', 'risk', 'fail'];
const VERDICTS = ['ready', 'ready-with-risks', 'inconclusive', 'not-ready'];

/** The verdict ranks above latency, and that above the findings. */
export function listJudgedEffects(judged: Answered): readonly RankedEffect[] {
	const {verdict, answers, storageLatency} = judged;
	const latency = listStatements(judged, answers, {storageLatency})
		.filter(({question}) => question === 'latency')
		.map(statement => ({
			id: `latency:${statement.word}`,
			text: titleAsClause({title: toOpening(statement).replace(/:$/, '')}),
			evidence: 'static' as const,
			rank: 10 + MARKS.indexOf(statement.mark),
			...(statement.mark === 'unknown' && {isUndecided: true as const}),
		}));
	const findings = listOpenFindings(judged).flatMap(finding => {
		const mark = markOf(finding);
		const rows = isOfCheck(finding) ? [] : withoutRedundantDaemons(rowsOfFinding(finding, judged));
		const remark = mark === 'risk' ? ', to decide' : '';
		const common = {
			rank: MARKS.indexOf(mark) + (finding.state === 'blocks' ? 0.5 : 0),
			...(mark === 'unknown' && {isUndecided: true as const}),
		};
		const id = `${finding.id}:${finding.state}${mark === 'unknown' ? ':unknown' : ''}`;
		return rows.length === 0
			? {
					...common,
					id,
					text: titleAsClause(finding).replace(/^(?=what|whether)/, 'unknown ') + remark,
					evidence: finding.evidence,
				}
			: uniqBy(rows, partName).map(row => ({
					...common,
					id: `${id}:${partName(row)}`,
					text: `${mark === 'unknown' ? 'perhaps ' : ''}${describeRow(row)}${remark}`,
					evidence: row.evidence,
				}));
	});
	return [
		{
			id: `verdict:${verdict}`,
			text: VERDICT_WORDS[verdict].toLowerCase(),
			evidence: 'simulated',
			rank: 20 + VERDICTS.indexOf(verdict),
			...(verdict === 'inconclusive' && {isUndecided: true}),
		},
		...latency,
		...findings,
	];
}

/** Such as `too little memory if one node fails`. */
function describeRow(row: Row): string {
	const part = partName(row);
	const causes: Partial<Record<string, string>> = {...CAUSES, users: 'guests unreachable'};
	const harm = losesQuorum(row) ? 'quorum lost' : (causes[row.cause ?? ''] ?? 'guests lost');
	return `${harm} ${describeCondition(row, VAGUE_KINDS.has(part) ? undefined : `one ${kindName(part, 1)}`)}`;
}
