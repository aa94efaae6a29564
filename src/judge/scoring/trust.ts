/**
 * Decides what an overloaded host does to a verdict. Waiting for a processor only ever adds delay, so a check that
 * passes stands. A failure stands only if it also shows without the skewed runs. That holds for a split brain too: a
 * daemon that the host has stopped still seems to hold its quorum or address while the others take over.
 */
import type {Category, CheckInput, CheckOutcome} from '../checks/check.types.ts';
import {busySigns} from '../../engines/interface/busyness.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {certainRoundTrips, withoutHostTails} from './host-tails.ts';
import {withRemedy} from '../checks/_outcome.ts';

const REMEDY = 'Re-run on an idle host, or use `prove --retry-busy`.';

/** Explains in one sentence why a run's figures are unreliable, or returns `null` if they are reliable. */
export function explainDistrust(network: Network, run: ScenarioRun): string | null {
	const signs = busySigns(network, run).filter(
		sign => sign.spoils === 'behaviour' || usesTails(run),
	);
	return signs.length === 0 ? null : `Host overloaded: ${signs.map(({text}) => text).join('; ')}.`;
}

/**
 * Whether an occasional millisecond of delay changes a figure of the run, as it does a p99. Outages last seconds, and of a ramp's round trips only
 * the medians and the losses count, which hold on a busy machine (`npm run bench busy`).
 */
function usesTails({tags, events}: ScenarioRun): boolean {
	return (
		!tags.includes('ramp') &&
		events.some(event => event.kind === 'probe' && event.result.kind === 'rtt')
	);
}

/** Returns the open outcome, which names the host's load, if a failure or a likely miss rests only on unreliable runs. */
export function askAboutBusyHost(
	category: Category,
	outcome: CheckOutcome,
	rejudging: Rejudging,
): CheckOutcome | undefined {
	const doubt = doubtAbout(category, outcome, rejudging);
	return doubt === null
		? undefined
		: {
				...withRemedy(outcome, REMEDY),
				status: 'unknown',
				// The reason of a latency check is a figure, which is no result now.
				reason: `${category === 'latency' ? '' : `${outcome.reason} `}Not conclusive: ${doubt}.`,
				awaits: 'trusted-run',
			};
}

const isLikelyMissed = (outcome: CheckOutcome): boolean => outcome.flaw === 'likely-too-slow';

function doubtAbout(
	category: Category,
	outcome: CheckOutcome,
	rejudging: Rejudging,
): string | null {
	if (outcome.status !== 'fail') {
		return isLikelyMissed(outcome) ? overloadBehind(category, outcome, rejudging) : null;
	}
	return (
		overloadBehind(category, outcome, rejudging) ??
		(category === 'latency' ? tailsBehind(rejudging) : null)
	);
}

/** A check's input, and a function that evaluates the same check on another input. */
type Rejudging = {readonly input: CheckInput; readonly ask: (input: CheckInput) => CheckOutcome};

/** The host load that may explain a failed check, or `null` if the check fails just as severely without the skewed runs. */
function overloadBehind(
	category: Category,
	{status, gate}: CheckOutcome,
	{input, ask}: Rejudging,
): string | null {
	const {network, runs} = input;
	const skewed = runs.flatMap(run => {
		const signs = busySigns(network, run).filter(
			({spoils}) => spoils === 'behaviour' || category === 'latency',
		);
		return signs.length === 0 ? [] : [{run, signs}];
	});
	const [first] = skewed;
	if (first === undefined) {
		return null;
	}
	const others = runs.filter(run => !skewed.some(entry => entry.run === run));
	const stillFails = (remaining: readonly ScenarioRun[]): boolean => {
		const without = ask({network, runs: remaining});
		const isAsBad = without.status === 'fail' || (status !== 'fail' && isLikelyMissed(without));
		return isAsBad && (without.gate !== false || gate === false);
	};
	const certain = category === 'latency' ? skewed.map(({run}) => certainRoundTrips(run)) : [];
	if (stillFails(others) || (certain.length > 0 && stillFails([...others, ...certain]))) {
		return null;
	}
	const why = first.signs.map(({text}) => text).join('; ');
	return `the host was overloaded during ${first.run.id}: ${why}`;
}

/**
 * Returns a doubt if only the slowest round trips fail the check. The lab misses some stalls, such as those of a
 * tunnel daemon or the kernel.
 */
function tailsBehind({input, ask}: Rejudging): string | null {
	const runs = withoutHostTails(input.network, input.runs);
	return runs === input.runs || ask({...input, runs}).status === 'fail'
		? null
		: 'only the slowest round trips miss the limit, and the host may have delayed them';
}
