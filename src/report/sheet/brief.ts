/** The verdict for the buyer: what it means, and what the cluster survives. */
import {joined} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {type Row, staysDown, takesEveryGuest} from '../../judge/impact/index.ts';
import {alternatives, partName} from '../../judge/impact/words/index.ts';
import {nameInId} from '../../model/network/failure-ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {feedsOf} from '../../model/network/queries/power.ts';
import {isUnformed} from '../../judge/scoring/answers/state-and-mark.ts';
import {
	type Finding,
	foundNoFlaw,
	isOfCheck,
	rowsOfFinding,
	listOpenFindings,
} from '../../judge/scoring/findings/read.ts';
import {VERDICT_MEANINGS, VERDICT_TONES} from '../words.ts';
import type {ReportInput} from '../report.types.ts';
import type {Tone} from '../summary/answer.types.ts';

import {failureTable} from '../summary/failure-table.ts';
import {verdictText} from '../summary/findings.ts';
import {isHardware} from '../summary/short-table.ts';
import {findingText, worstFailureText} from './decisions.ts';
import {kindText, plainPartText} from './part-names.ts';

type Brief = {
	readonly tone: Tone;
	readonly word: string;
	/** The sentence beside the verdict. */
	readonly meaning: string;
	/** Why the run's timings cannot be trusted, or `null` if they can. */
	readonly caveat: string | null;
};

const MISSES_GOAL = 'As planned, the cluster does not meet its goal.';

const NOT_RUN = 'The failures are forecast, and not tested yet.';

export function briefOf(input: ReportInput): Brief {
	const {result} = input;
	const isClean = foundNoFlaw(result) && listOpenFindings(result).length === 0;
	const isSkewed = result.scenarios.some(({untrusted}) => untrusted !== null);
	return {
		tone: isClean ? 'pass' : VERDICT_TONES[result.verdict],
		word: verdictText(result),
		meaning: meaningOf(input),
		caveat: isSkewed ? 'The test machine was overloaded, so timings are unreliable.' : null,
	};
}

/** Returns the sentence beside the verdict. For a design that fails, it gives the reason, unless the answer on quorum or guests does. */
function meaningOf(input: ReportInput): string {
	const {result} = input;
	const reason = listOpenFindings(result).find(
		({state, unanswered}) => state === 'blocks' && unanswered !== true,
	);
	if (reason === undefined) {
		return foundNoFlaw(result)
			? NOT_RUN
			: (survivedText(input) ?? VERDICT_MEANINGS[result.verdict]);
	}
	const {quorum, guests} = result.answers;
	const isInAnswer =
		isOfCheck(reason) && [quorum, guests].some(answer => answer?.findings[0] === reason.id);
	// No failure is the reason why a cluster does not form.
	if (isInAnswer && isUnformed(result)) {
		return MISSES_GOAL;
	}
	const text = isInAnswer ? worstFailureText(reason, input) : findingText(reason, input);
	return text === null ? MISSES_GOAL : text + describeOtherOutages(reason, input);
}

/** Names the other parts whose failure also takes every guest. Otherwise the reader would repair only the one that is named. */
function describeOtherOutages({failures: [named]}: Finding, input: ReportInput): string {
	const {result, network} = input;
	const rows = listOpenFindings(result)
		.filter(({unanswered}) => unanswered !== true)
		.flatMap(finding => rowsOfFinding(finding, result))
		.filter(row => row.id !== named && takesEveryGuest(row, network.workload.services.length));
	const parts = [...groupBy(rows.filter(isHardware), partName).values()].flatMap(ofKind =>
		ofKind.length > 2
			? {text: kindText(ofKind[0], network), hasOr: partName(ofKind[0]) === 'array'}
			: ofKind.map(row => ({text: plainPartText(row, input), hasOr: false})),
	);
	const distinct = new Map(parts.map(part => [part.text, part]));
	return named === undefined || parts.length === 0
		? ''
		: ` Users also lose every guest if ${alternatives([...distinct.values()]).text} fails.`;
}

const NOUNS = ['node', 'controller', 'firewall', 'switch', 'cable', 'power feed', 'uplink', 'site'];

/** Every node has a site and a feed, even where the design names only those of its QDevice or its switches. */
const PLACES = new Set(['power feed', 'site']);

function coversEachNode(network: Network, tested: readonly {readonly row: Row}[]): boolean {
	const isTested = (id: string): boolean => tested.some(({row}) => row.id === id);
	return network.devices
		.filter(device => device.kind === 'server' && device.role === 'member')
		.every(
			({id}) =>
				feedsOf(network, id).some(({domain}) => isTested(domain)) ||
				network.failureDomains.some(domain => isTested(domain.id) && domain.devices.includes(id)),
		);
}

/** A kind of part is named only if the loss of each of its parts is survived. */
function survivedText({result, network}: ReportInput): string | null {
	const parts = failureTable(result).lines.flatMap(({tone, rows}) =>
		rows.map(row => ({row, noun: partName(row), isSurvived: tone === 'pass'})),
	);
	const byNoun = groupBy(parts, ({noun}) => noun);
	const nouns = NOUNS.filter(
		noun => byNoun.get(noun)?.every(part => part.isSurvived) === true,
	).filter(noun => !PLACES.has(noun) || coversEachNode(network, byNoun.get(noun) ?? []));
	const switches = byNoun.get('switch') ?? [];
	const [weak, ...otherWeak] = switches.filter(({isSurvived}) => !isSurvived);
	const except =
		weak !== undefined && otherWeak.length === 0 && switches.length > 2
			? `, and of any switch except ${nameInId(weak.row)}`
			: '';
	// Without a guest network, the switches and cables that users need were not checked.
	const known = result.users?.basis === 'unknown' ? '; whether users notice was not judged' : '';
	const hasOutages = parts.some(({row, isSurvived}) => !isSurvived && staysDown(row));
	const others = hasOutages ? ' Some other failures cause an outage.' : '';
	const hasSilentHarm = parts.some(({row, isSurvived}) => isSurvived && row.silent !== undefined);
	const silent = hasSilentHarm ? ' A part that fails with its link up can do more harm.' : '';
	return result.verdict.startsWith('ready') && nouns.length > 0
		? `The cluster survives the loss of any one ${joined(nouns, 'or')}${except}${known}.${others}${silent}`
		: null;
}
