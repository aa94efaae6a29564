/** The answer of a what-if at a terminal: four lines and a timeline. It has no ticks, because it is no verdict. */
import {difference} from 'es-toolkit/array';
import {groupBy} from '../core/group-by.ts';
import {maxOf, minOf} from '../core/lists.ts';
import {formatDurationMs} from '../core/units.ts';
import {testTimeText} from '../engines/readings/faults/fault-words.ts';
import {HARM_MS} from '../engines/readings/thresholds.ts';
import {nodesText} from '../engines/readings/words.ts';
import type {Network} from '../model/network/network.types.ts';
import {memberIds} from '../model/network/queries/lookup.ts';
import {about, isLasting, idsOf, inState, durationMs} from '../outcome/disruptions.ts';
import type {Disruption} from '../outcome/outcome.types.ts';
import {longestPassingMs} from '../outcome/rows.ts';
import {isNoticed, keepWorst, worstFirst, isSplitBrain} from '../outcome/severity.ts';
import {labelLane, listLanes} from '../outcome/words/lanes.ts';
import {facts, table, list, aside} from './document/blocks.ts';
import {blockLines} from './document/terminal.ts';
import {describeDisruption, type Group} from '../outcome/words/disruption.ts';
import {describeRoundTrips} from '../outcome/words/round-trips.ts';
import {FORMS} from '../outcome/words/forms.ts';
import {laneLines} from './lanes/terminal.ts';
import {
	blocksText,
	hanging,
	screenOf,
	type ScreenOptions,
	type Screen,
	type Lines,
	withTag,
	fitted,
} from './screen/lines.ts';
import {type Asked, inSome, isHidden, momentsText, rangeOf} from '../outcome/words/table/asked.ts';
import {listLines, TABLE_COLUMNS} from '../outcome/words/table/lines.ts';
import {describeGuestsOf} from './what-if-guests.ts';
import {titleWithSettings} from './words.ts';
import {EVIDENCE_TAGS} from '../outcome/words/evidence.ts';
import type {WhatIfFindings, WhatIfLine, WhatIfRuns} from './what-if.types.ts';
import {rootOf} from '../outcome/causes.ts';

export function whatIfText(
	network: Network,
	answer: WhatIfRuns,
	{verbose, ...options}: ScreenOptions & {readonly verbose: boolean},
): string {
	const screen = screenOf(options);
	const {lanes = listLanes(network, answer.outcome.disruptions), simulatedLanes = []} = answer;
	const lines = listWhatIfLines(network, answer).filter(({label}) => !verbose || label !== 'Why');
	const asked = {...askedOf(network, answer), verbose};
	return blocksText([
		headingLines(answer, screen, verbose),
		...blockLines([facts(lines)], screen),
		laneLines([{lanes}, {heading: 'In the simulator', lanes: simulatedLanes}], screen),
		...(verbose ? detailLines(answer, asked, screen) : []),
	]);
}

/** The four lines, and a fifth if one of them is unknown. The studio shows them too. */
export function listWhatIfLines(network: Network, answer: WhatIfFindings): readonly WhatIfLine[] {
	const asked = askedOf(network, answer);
	const lines = [
		{label: 'Round trip', text: describeRoundTrips(network, answer.outcome.roundTrips ?? [])},
		{label: 'Quorum', text: describeOpenQuorum(asked) ?? describeQuorum(asked)},
		{label: 'Split brain', text: describeSplitBrain(asked)},
		{label: 'Guests', text: describeGuestsOf(asked)},
	] as const;
	const [why] = lines.some(({text}) => /\bunknown\b/.test(text)) ? answer.limits : [];
	return why === undefined ? lines : [...lines, {label: 'Why', text: why}];
}

const askedOf = (network: Network, answer: WhatIfFindings) => ({
	...answer,
	network,
	verbose: false,
	outcomes: [answer, ...answer.otherSeeds].map(({outcome}) => outcome),
	describeLasting: (entries: Group): string =>
		answer.isRebuilding && entries.every(({cause}) => rootOf(cause) === 'copies')
			? 'Ceph has rebuilt its copies'
			: 'somebody acts',
});

function headingLines(
	{faults, design, evidence, simulatedLanes}: WhatIfRuns,
	screen: Screen,
	verbose: boolean,
): Lines {
	const [first = '', ...rest] = faults.flatMap(({text, headline, atMs}) =>
		hanging(faults.length > 1 ? `${testTimeText(atMs)}  ` : '', verbose ? text : headline, screen),
	);
	const {bold, dim} = screen.paint;
	const tag = simulatedLanes === undefined ? EVIDENCE_TAGS[evidence] : 'lab and simulator';
	const title = fitted(titleWithSettings(design), screen.width);
	const top = withTag({line: bold(first), length: first.length}, tag, screen);
	const beneath = rest.map(line => bold(line));
	return top.length === 1
		? [...top, ...beneath, dim(title)]
		: [bold(first), ...beneath, ...withTag({line: dim(title), length: title.length}, tag, screen)];
}

function detailLines({stops, limits}: WhatIfRuns, asked: Asked, screen: Screen): readonly Lines[] {
	const also = stops.map(({what, isPartly}) => FORMS.effect(isPartly ? `some-${what}` : what));
	const {length} = asked.outcomes;
	return blockLines(
		[
			table(
				TABLE_COLUMNS,
				listLines(asked).map(({cells}) => cells),
			),
			facts([{label: 'Also', text: also.join('; ')}]),
			list(limits),
			aside(length > 1 ? `The times are those of ${length} seeds.` : ''),
		],
		screen,
	);
}

const secondsText = (ms: number): string =>
	ms === 0 ? '0 s' : formatDurationMs(1000 * Math.ceil(ms / 1000));

/** What a run may not have seen is no all-clear. */
const unlessUnseen = (text: string, isUnseen: boolean): string =>
	isUnseen ? `unknown (here: ${text})` : text;

/** While the cluster is still reacting, nobody knows how a stall or a loss of quorum ends. */
function describeOpenQuorum({outcome, isCutShort}: Asked): string | undefined {
	const open = isCutShort === true ? about(outcome.disruptions, 'quorum').filter(isLasting) : [];
	const [entry] = [...inState(open, 'without-quorum'), ...open];
	return entry === undefined || open.some(isSplitBrain)
		? undefined
		: `${entry.state === 'stalled' ? 'stalled' : 'lost'} since ${testTimeText(entry.fromMs)}`;
}

function describeQuorum(asked: Asked): string {
	const {network, outcomes} = asked;
	if (network.cluster === null) {
		return 'the design has no corosync';
	}
	const all = outcomes.map(({disruptions}) => about(disruptions, 'quorum'));
	const longest = (state: Disruption['state']) =>
		all.map(entries => longestPassingMs(entries.filter(entry => entry.state === state)));
	const [lostMs, stalledMs] = [longest('without-quorum'), longest('stalled')];
	const [worst] = keepWorst(all.flat().filter(isNoticed));
	if (worst !== undefined) {
		const some = inSome(all.filter(entries => entries.some(isNoticed)).length, asked);
		if (worst.state === 'split-brain') {
			return `splits${some}`;
		}
		// A stall begins before the nodes notice that they have lost quorum.
		const loss = all.flat().find(entry => entry.state === 'without-quorum' && isNoticed(entry));
		const isLost = loss !== undefined;
		const lengthsMs = (isLost ? lostMs : stalledMs).filter(ms => ms > 0);
		// The range takes the place of this run's time.
		const why = describeDisruption(network, {
			...(worst.cause.kind === 'until-repair' ? (loss ?? worst) : worst),
			toMs: null,
		});
		return `${isLost ? 'lost' : 'stalled'}${isLasting(worst) ? '' : ` for ${rangeOf(lengthsMs, secondsText)}`}${some}: ${why}`;
	}
	if (maxOf(lostMs) >= HARM_MS.noticed) {
		return `lost for ${rangeOf(lostMs, secondsText)}`;
	}
	const pausesMs = stalledMs.map((ms, index) => Math.max(ms, lostMs[index] ?? 0));
	const stall = maxOf(pausesMs) > 0 ? `, after a stall of ${rangeOf(pausesMs, secondsText)}` : '';
	return unlessUnseen(`holds${describeHolders(asked)}${stall}`, isHidden(asked, 'quorum'));
}

/** Names the nodes that keep quorum in every seed, unless all do. */
function describeHolders({network, outcomes}: Asked): string {
	const lost = outcomes.flatMap(({disruptions}) =>
		idsOf(
			about(disruptions, 'nodes').filter(
				entry => entry.state !== 'overfilled' && durationMs(entry) > HARM_MS.noticed,
			),
		),
	);
	const kept = difference(memberIds(network), lost);
	return lost.length === 0 || kept.length === 0 ? '' : ` on ${nodesText(network, kept)}`;
}

function describeSplitBrain(asked: Asked): string {
	const all = asked.outcomes
		.map(({disruptions}) => disruptions.filter(isSplitBrain))
		.filter(({length}) => length > 0);
	const [found] = all;
	if (found === undefined) {
		return unlessUnseen('none', isHidden(asked, 'quorum'));
	}
	const kinds = [...groupBy(found.toSorted(worstFirst), ({state}) => state).values()];
	// The line has no room for the reasons of more than two.
	const texts = kinds.map(group => {
		const [worst] = group;
		if (worst.subject === 'guest') {
			return 'guests run twice';
		}
		return kinds.length > 2 && worst.subject !== 'cluster'
			? labelLane(asked.network, group)
			: describeDisruption(asked.network, worst);
	});
	const starts = all.map(entries => minOf(entries.map(({fromMs}) => fromMs)));
	return `from ${momentsText(starts)}${inSome(all.length, asked)}: ${texts.join('; ')}`;
}
