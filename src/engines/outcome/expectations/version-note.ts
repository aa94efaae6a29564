/** Says where version 2 would read a passed test of version 1 differently. */
import type {ScenarioRun} from '../../interface/run.types.ts';
import {MOMENTS} from '../../interface/stored-words.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {endedBefore} from '../faults/fault-words.ts';
import type {JudgedClaim} from './answer.types.ts';
import {isCountedClaim} from './claims.ts';
import {judgeExpectations} from './judge-expectations.ts';
import {isEarlyEnd} from './span.ts';

export function versionNote(network: Network, run: ScenarioRun): string | null {
	const {expectations = [], test} = run;
	if (test === undefined || test.schemaVersion === 2 || expectations.length === 0) {
		return null;
	}
	const claims = judgeExpectations(network, run);
	const difference =
		claims
			.map(claim => otherMoment(run, claim) ?? otherScript(claim))
			.find(text => text !== null) ??
		otherCuts(run) ??
		laterFailure(network, run) ??
		claims.map(claim => longerWatch(run, claim)).find(text => text !== null);
	return difference === undefined ? null : `Version 2 of the format would ${difference}.`;
}

const nameOf = ({moment}: Pick<JudgedClaim, 'moment'>): string =>
	moment.startsWith('step') ? moment : `the expectation ${moment}`;

function otherMoment(run: ScenarioRun, claim: JudgedClaim): string | null {
	const {mark, expectation, asked} = claim;
	const [ended] =
		mark === null || expectation.withinMs !== null || isCountedClaim(asked)
			? []
			: endedBefore(run, mark);
	return ended === undefined ? null : `judge ${nameOf(claim)} while “${ended}” is in force`;
}

function otherScript({asked, moment}: JudgedClaim): string | null {
	const isScript =
		asked.kind === 'command' &&
		asked.words[1] === '-c' &&
		asked.words[2]?.trim().includes('\n') === true;
	return isScript
		? `stop the command ${moment === MOMENTS.inBackground ? moment : `of ${nameOf({moment})}`} at its first failing line`
		: null;
}

function otherCuts({events}: ScenarioRun): string | undefined {
	const fault = events
		.filter(event => event.kind === 'fault')
		.find(faultEvent => faultEvent.differsInVersionTwo === true);
	return (
		fault && `cut other cables for “${fault.title}”, so that its largest side stays plugged in`
	);
}

/** Judges the same history by the longer watch of version 2. */
function laterFailure(network: Network, run: ScenarioRun): string | undefined {
	const expectations = (run.expectations ?? []).map(expectation =>
		expectation.moment === MOMENTS.afterRepair
			? expectation
			: {...expectation, isAboutActiveFaults: true as const},
	);
	const failed = judgeExpectations(network, {...run, expectations}).find(
		({status}) => status === 'fail',
	);
	return failed && `watch ${nameOf(failed)} for longer, and fail it: ${failed.found}`;
}

/** A change that follows an expectation this soon has no time of its own. */
const AT_ONCE_MS = 250;

function longerWatch({events}: ScenarioRun, claim: JudgedClaim): string | null {
	const mark = events.find(event => event.kind === 'expectation' && event.moment === claim.moment);
	const end = events.findLast(
		event => event.kind === 'waited' && event.covers?.includes(claim.moment) === true,
	);
	const isAtOnce = mark !== undefined && end !== undefined && end.atMs - mark.atMs < AT_ONCE_MS;
	const next = events.find(
		({seq, kind}) => seq > (end?.seq ?? 0) && ['fault', 'daemon', 'phase'].includes(kind),
	);
	const isUnproven = claim.cutShortMs !== undefined && !isCountedClaim(claim.asked);
	return claim.asked.kind !== 'command' &&
		isEarlyEnd(end) &&
		(isAtOnce || isUnproven || next?.kind === 'phase')
		? `watch ${nameOf(claim)} until the cluster has settled`
		: null;
}
