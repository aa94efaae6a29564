/** A test's harm: the disruptions that none of its expectations allows. Without it, a pass would read as "nothing happened". */
import {difference} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import type {Symptom} from '../../../engines/readings/story/cause.ts';
import {runTimeline, type Span} from '../../../engines/interface/timeline.ts';
import {
	describeCutOffs,
	describeEnding,
	describeOutages,
	findWorstShortage,
	forLength,
	outageMs,
} from '../../../report/failures/test-harm.ts';
import {
	hasCause,
	inState,
	listOutages,
	type Outage,
	splitDowntime,
} from '../../../outcome/history/outages.ts';
import {configFailed, crashes, unrecovered} from './other-harm.ts';
import {groupBy} from '../../../core/group-by.ts';
import {minOf} from '../../../core/lists.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {clip, lastsTo, lengthOf, middleOf} from '../../../engines/interface/spans.ts';
import {waitBehindHarm, waitBehindOutage} from '../../expectations/doubts/faster-times.ts';
import type {JudgedClaim} from '../../expectations/answer.types.ts';
import {limitsData, subjectOf} from '../../../engines/readings/claims.ts';
import {listLostWrites, lostWritesWords} from '../../../engines/readings/harm/lost-writes.ts';
import {isLongOutage} from '../../../engines/readings/harm/outages.ts';
import {splitBrainFailure, splitBrainsIn} from '../../../engines/readings/harm/split-brains.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {dataLostMsOf, idsOf, topicOf} from '../../../outcome/disruptions.ts';
import {readOutcome} from '../../../outcome/history/read.ts';
import type {Disruption, Topic} from '../../../outcome/outcome.types.ts';
import {isLimited, isMentioned, type WatchedRun} from './mentions.ts';
import type {HarmKind} from './schema.ts';
import {listed} from '../../../core/text.ts';
import type {TestHarm} from './harm.types.ts';
import {toNames} from '../../../core/named-items.ts';

type FindHarm = (watchedRun: WatchedRun, all: readonly Outage[]) => readonly TestHarm[];

/** Lists the harm that no answered claim mentions, the most severe kind first. */
export function findUnmentionedHarm(
	network: Network,
	run: ScenarioRun,
	answers: readonly JudgedClaim[],
): readonly TestHarm[] {
	const {steps, repairMs, toMs} = runTimeline(network, run);
	if (steps === null) {
		return [];
	}
	const claims = groupBy(
		answers.filter(({status}) => status !== 'unknown'),
		({asked}) => subjectOf(asked),
	);
	const watchedRun = {network, run, watched: {fromMs: steps.fromMs, toMs}, repairMs, claims};
	const all = listOutages({network, run, within: watchedRun.watched});
	const finders: readonly FindHarm[] = [
		allowedSplitBrain,
		dataAtRisk,
		lostWrites,
		crashes,
		unrecovered,
		guestsDown,
		usersCutOff,
		outOfMemory,
		servicesDown,
		resets,
		configFailed,
	];
	return finders.flatMap(find => find(watchedRun, all));
}

const entriesOf = (outages: readonly Outage[]): readonly Disruption[] =>
	outages.flatMap(({entries}) => entries);

const dataHarm = (text: string, outages: readonly Outage[], atMs: number): readonly TestHarm[] =>
	outages.length === 0 ? [] : [{kind: 'data', text, atMs, outages}];

/** Reports a split brain in a test that allows one. Any other test fails with a row of its own for it, in the same words. */
function allowedSplitBrain({network, run, watched, claims}: WatchedRun, all: readonly Outage[]) {
	const hasFailed = claims.get('split-brain')?.some(({status}) => status === 'fail') === true;
	if (run.test?.allowsSplitBrain !== true || hasFailed) {
		return [];
	}
	const {found, failedAtMs} = splitBrainFailure(splitBrainsIn(network, run, watched));
	const outages = inState(all, 'split-brain', 'runs-twice', 'diverged');
	return dataHarm(`there was a split brain (${found})`, outages, failedAtMs);
}

function dataAtRisk({network, watched, claims}: WatchedRun, all: readonly Outage[]) {
	const hasFailedIn = ({name, span}: Outage): boolean =>
		(claims.get(`address:${name}`) ?? []).some(
			({status, mark}) =>
				status === 'fail' && mark !== null && span.fromMs <= mark.atMs && mark.atMs <= span.toMs,
		);
	const heldTwice = inState(all, 'held-twice');
	const reported = toNames(heldTwice.filter(hasFailedIn));
	const twice = heldTwice.filter(({name}) => !reported.includes(name));
	const failed = inState(all, 'failed');
	return [
		...dataHarm(describeOutages(network, failed), failed, watched.toMs),
		...dataHarm(describeOutages(network, twice), twice, watched.toMs),
	];
}

/** The writes that were lost where no `dataLostMax` covers that guest and that time. */
function lostWrites(watchedRun: WatchedRun, all: readonly Outage[]) {
	const {network, run, watched, claims} = watchedRun;
	const outages = inState(all, 'down').filter(({name, span: {fromMs}, entries: [entry]}) => {
		const lostMs = dataLostMsOf(entry);
		const limits = (claims.get('lost-writes') ?? []).filter(
			({asked, measured = Infinity}) =>
				limitsData(asked) && asked.lostWritesOf.includes(name) && measured >= lostMs,
		);

		return lostMs > 0 && !isLimited(watchedRun, {fromMs, toMs: fromMs}, limits);
	});
	// `dataLostMax` has the words, with the copy that each guest started from.
	const losses = listLostWrites(network, run).filter(({name, failover}) =>
		outages.some(outage => outage.name === name && clip([failover], outage.span).length > 0),
	);
	return dataHarm(lostWritesWords(network, losses).join('; '), outages, watched.toMs);
}

function guestsDown(watchedRun: WatchedRun, all: readonly Outage[]): readonly TestHarm[] {
	const {claims, watched, repairMs} = watchedRun;
	const {downs, stalls} = splitDowntime({...watchedRun, within: watched}, all);
	const isAllowed = (outage: Outage): boolean => {
		const {name, span, entries} = outage;
		// An expectation that waits for a guest to run says nothing of the errors that it got meanwhile.
		const own = ['service', 'users']
			.flatMap(kind => claims.get(`${kind}:${name}`) ?? [])
			.filter(
				({asked, status}) =>
					!timesOut(watchedRun, outage) ||
					status === 'fail' ||
					('at' in asked && asked.at === 'none'),
			);
		return (
			isMentioned(watchedRun, span, own) ||
			(entries.every(({state}) => state !== 'down') &&
				isLimited(watchedRun, span, claims.get('stall')))
		);
	};
	const isLong = (outage: Outage): boolean =>
		isLongOutage(outage.span, repairMs) || timesOut(watchedRun, outage);
	return [
		...toHarm(
			watchedRun,
			'down',
			downs.filter(
				down => !isAllowed(down) && !isLimited(watchedRun, down.span, claims.get('downtime')),
			),
		),
		...toHarm(
			watchedRun,
			'stalled',
			stalls.filter(stall => isLong(stall) && !isAllowed(stall)),
		),
	];
}

/** Whether a VM waited for its disk for longer than the design says that it does. A container has no such timeout. */
const timesOut = ({network}: WatchedRun, outage: Outage): boolean =>
	lengthOf(outage.span) > (network.times?.['guest-disk-timeout'] ?? Infinity) &&
	guestNamed(network, outage.name)?.kind === 'vm' &&
	outage.entries.every(({state, cause}) => state === 'paused' && cause.kind !== 'node-frozen');

/**
 * Finds guests that run but are out of their users' reach, for long or until a long fault ends. Of the faults, only the one that cuts off most guests is
 * reported. The wait for a restarted guest's address belongs to its restart.
 */
function usersCutOff(watchedRun: WatchedRun, all: readonly Outage[]): readonly TestHarm[] {
	const {network, run, repairMs, claims} = watchedRun;
	const {faults} = runTimeline(network, run);
	const cutOffs = inState(all, 'unreachable').filter(
		outage =>
			!hasCause(outage, 'address-moves') &&
			!isMentioned(watchedRun, outage.span, claims.get(`users:${outage.name}`)),
	);
	const longFaults = faults.filter(fault => isLongOutage(fault, repairMs));
	const endsWith = (fault: Span) => cutOffs.filter(({span}) => lastsTo(span, fault.toMs));
	const [worst] = longFaults.toSorted((a, b) => endsWith(b).length - endsWith(a).length);
	const passing = difference(cutOffs, longFaults.flatMap(endsWith)).filter(({span}) =>
		isLongOutage(span, repairMs),
	);
	return [{fault: worst, outages: worst ? endsWith(worst) : []}, {outages: passing}].flatMap(
		({fault, outages}) => {
			const [first] = outages;
			if (first === undefined) {
				return [];
			}
			const atMs = fault ? fault.toMs - 1 : middleOf(first.span);
			const active = fault ? faults.filter(other => lastsTo(other, atMs)) : [];
			return {
				kind: 'users',
				text: describeCutOffs(network, outages, active),
				atMs,
				about: 'users',
				guest: first.name,
				size: idsOf(entriesOf(outages)).length,
				waits: listWaits(
					watchedRun,
					fault ? [fault] : outages.map(({span}) => span),
					HARM_MS.diskTimeout,
				),
				outages,
			};
		},
	);
}

const listWaits = (watchedRun: WatchedRun, spans: readonly Span[], harmlessMs: number) =>
	spans.map(span => waitBehindOutage(watchedRun, {span, spareMs: harmlessMs - lengthOf(span)}));

/** Reports the nodes that lacked memory, the worst first, unless a failed claim has named one of the guests that did not fit there. */
function outOfMemory({claims}: WatchedRun, all: readonly Outage[]): readonly TestHarm[] {
	const reported = [...claims.values()]
		.flat()
		.flatMap(({asked, lacksMemory}) => (lacksMemory === true && 'name' in asked ? asked.name : []));
	const refusedBy = (node: Outage): readonly Outage[] =>
		inState(all, 'down').filter(
			({span, entries: [{cause}]}) =>
				cause.kind === 'no-memory' &&
				cause.node === node.name &&
				clip([span], node.span).length > 0,
		);
	const nodes = inState(all, 'overfilled').filter(
		node => !refusedBy(node).some(({name}) => reported.includes(name)),
	);
	const worst = findWorstShortage(entriesOf(nodes));
	if (worst === undefined) {
		return [];
	}
	const others = idsOf(entriesOf(nodes)).filter(node => node !== worst.cause.node);
	return [
		{
			kind: 'guests',
			text:
				worst.text + (others.length === 0 ? '' : `, and memory is short on ${listed(others)} too`),
			atMs: minOf(nodes.map(({span}) => span.fromMs)),
			outages: nodes.flatMap(node => [node, ...refusedBy(node)]),
		},
	];
}

function servicesDown(watchedRun: WatchedRun, all: readonly Outage[]): readonly TestHarm[] {
	const {network, run, watched, repairMs, claims} = watchedRun;
	const unmentioned = (topic: Topic, state: Disruption['state'], claim: string) =>
		inState(all, state).filter(
			({name, span, entries: [entry]}) =>
				topicOf(entry) === topic &&
				isLongOutage(span, repairMs) &&
				!isMentioned(watchedRun, span, claims.get(topic === 'quorum' ? claim : `${claim}:${name}`)),
		);
	// A stall that ends by itself counts by what it does to the guests, if the run has watched any.
	const {ids = []} =
		readOutcome(network, run, watched).unseen.find(({about}) => about === 'guests') ?? {};
	const hasGuests = ids.length < network.workload.services.length;
	const stores = unmentioned('storage', 'stalled', 'storage').filter(
		({span}) => !hasGuests || lastsTo(span, repairMs),
	);
	const quorum = unmentioned('quorum', 'without-quorum', 'quorate').filter(
		({span}) => !isLimited(watchedRun, span, claims.get('without-quorum')),
	);
	return [
		...toHarm(watchedRun, 'storage', stores),
		...toHarm(watchedRun, 'addresses', unmentioned('addresses', 'unheld', 'address')),
		...toHarm(watchedRun, 'quorum', quorum),
	];
}

function resets(watchedRun: WatchedRun, all: readonly Outage[]): readonly TestHarm[] {
	const outages = inState(all, 'reset').filter(
		({span: {fromMs}}) =>
			!isLimited(watchedRun, {fromMs, toMs: fromMs}, watchedRun.claims.get('reset')),
	);
	const timesMs = outages.map(({span}) => span.fromMs);
	return outages.length === 0
		? []
		: [
				{
					kind: 'reset',
					text: describeOutages(watchedRun.network, outages),
					atMs: minOf(timesMs),
					about: 'reset',
					size: idsOf(entriesOf(outages)).length,
					waits: timesMs.map(atMs => waitBehindHarm(watchedRun, atMs)),
					outages,
				},
			];
}

type OutageKind = 'down' | 'stalled' | 'storage' | 'addresses' | 'quorum';

/** The kind of harm that an outage is, and what its cause is looked for in. */
const KINDS: Readonly<Record<OutageKind, readonly [HarmKind, Symptom['about']]>> = {
	down: ['guests', 'guests'],
	stalled: ['guests', 'storage'],
	storage: ['storage', 'storage'],
	addresses: ['addresses', undefined],
	quorum: ['quorum', 'quorum'],
};

/** Makes one harm for each way in which outages ended. Those that lasted until the repair or beyond come before those that ended by themselves. */
function toHarm(
	watchedRun: WatchedRun,
	kind: OutageKind,
	all: readonly Outage[],
): readonly TestHarm[] {
	const {network, run, repairMs} = watchedRun;
	const [harmKind, about] = KINDS[kind];
	// A stop is harm however short it is, and a pause only once guests' disks time out.
	const harmlessMs = kind === 'down' ? 0 : HARM_MS.diskTimeout;
	// A guest that hangs until a fault ends counts as down.
	const state = kind === 'down' ? kind : undefined;
	return [...groupBy(all, outage => describeEnding(network, run, outage))]
		.sort(([ending], [other]) => Number(ending === null) - Number(other === null))
		.map(([ending, outages]) => {
			const [{span}] = outages;
			return {
				kind: harmKind,
				text: `${describeOutages(network, outages, state)} ${ending ?? forLength(outages)}`,
				atMs: lastsTo(span, repairMs) ? repairMs - 1 : middleOf(span),
				about,
				size: sum(outages.map(outageMs)),
				waits: listWaits(
					watchedRun,
					outages.map(outage => outage.span),
					harmlessMs,
				),
				outages,
			};
		});
}
