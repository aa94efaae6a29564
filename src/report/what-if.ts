/** The answer of a what-if at a terminal: its outcome, printed. It has no ticks, because it is no verdict. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../core/group-by.ts';
import {maxOf, minOf} from '../core/lists.ts';
import {formatDurationMs} from '../core/units.ts';
import {testTimeText} from '../engines/readings/faults/fault-words.ts';
import {HARM_MS} from '../engines/readings/thresholds.ts';
import type {Network} from '../model/network/network.types.ts';
import {about, isLasting} from '../outcome/disruptions.ts';
import type {Disruption} from '../outcome/outcome.types.ts';
import {longestPassingMs} from '../outcome/rows.ts';
import {isNoticed, keepWorst, worstFirst, isSplitBrain} from '../outcome/severity.ts';
import {facts, table} from './document/blocks.ts';
import {blockLines} from './document/terminal.ts';
import {describeDisruption, type Group} from '../outcome/words/disruption.ts';
import {describeRoundTrips} from '../outcome/words/round-trips.ts';
import {FORMS} from '../outcome/words/forms.ts';
import {blocksText, dimmed, hanging, screenOf, type ScreenOptions} from './screen/lines.ts';
import {type Asked, inSome, isHidden, momentsText, rangeOf} from '../outcome/words/table/asked.ts';
import {listLines, TABLE_COLUMNS} from '../outcome/words/table/lines.ts';
import {titleWithSettings} from './words.ts';
import {EVIDENCE_TAGS} from '../outcome/words/evidence.ts';
import type {WhatIfRuns} from './what-if.types.ts';
import {rootOf} from '../outcome/causes.ts';

export function whatIfText(
	network: Network,
	answer: WhatIfRuns,
	{verbose, ...options}: ScreenOptions & {readonly verbose: boolean},
): string {
	const screen = screenOf(options);
	const {design, evidence, faults, otherSeeds, stops, limits} = answer;
	const outcomes = [answer, ...otherSeeds].map(({outcome}) => outcome);
	const describeLasting = (entries: Group): string =>
		answer.isRebuilding && entries.every(({cause}) => rootOf(cause) === 'copies')
			? 'Ceph has rebuilt its copies'
			: 'somebody acts';
	const asked = {...answer, network, verbose, outcomes, describeLasting};
	const seeds = outcomes.length > 1 ? ` with ${outcomes.length} seeds` : '';
	const isSeveral = faults.length > 1;
	const also = stops.map(({what, isPartly}) => FORMS.effect(isPartly ? `some-${what}` : what));
	const notes = uniq(
		faults.flatMap(fault =>
			verbose || fault.notes.length === 0 ? [] : `${fault.notes.join('. ')}.`,
		),
	);
	const blocks = [
		facts([
			{label: 'Round trip', text: describeRoundTrips(network, answer.outcome.roundTrips ?? [])},
			{label: 'Quorum', text: describeQuorum(asked)},
			{label: 'Split brain', text: describeSplitBrain(asked)},
			{label: 'Also', text: also.join('; ')},
		]),
		table(
			TABLE_COLUMNS,
			listLines(asked).map(({cells}) => cells),
		),
	];
	return blocksText([
		[
			...faults.flatMap(({text, headline, atMs}) =>
				hanging(isSeveral ? `${testTimeText(atMs)}  ` : '', verbose ? text : headline, screen).map(
					line => screen.paint.bold(line),
				),
			),
			...dimmed(
				`${titleWithSettings(design)}: ${EVIDENCE_TAGS[evidence]}${seeds}. Times count from the ${isSeveral ? 'first ' : ''}fault.`,
				screen,
			),
		],
		...blockLines(blocks, screen),
		[...notes, ...limits].flatMap(text => hanging('', text, screen)),
	]);
}

const secondsText = (ms: number): string =>
	ms === 0 ? '0 s' : formatDurationMs(1000 * Math.ceil(ms / 1000));

/** What a run may not have seen is no all-clear. */
const unlessUnseen = (text: string, isUnseen: boolean): string =>
	isUnseen ? `unknown (here: ${text})` : text;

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
	const stall =
		maxOf(stalledMs) > 0
			? [
					`the cluster stalls for ${rangeOf(
						stalledMs.map((ms, index) => Math.max(ms, lostMs[index] ?? 0)),
						secondsText,
					)}`,
				]
			: [];
	if (maxOf(lostMs) >= HARM_MS.noticed) {
		return `lost for ${rangeOf(lostMs, secondsText)}`;
	}
	const gap = maxOf(lostMs) > 0 ? [`no node has it for ${rangeOf(lostMs, secondsText)}`] : [];
	return unlessUnseen(['holds', ...stall, ...gap].join('; '), isHidden(asked, 'quorum'));
}

function describeSplitBrain(asked: Asked): string {
	const all = asked.outcomes
		.map(({disruptions}) => disruptions.filter(isSplitBrain))
		.filter(({length}) => length > 0);
	const [found] = all;
	if (found === undefined) {
		return unlessUnseen('none', isHidden(asked, 'quorum'));
	}
	const texts = [...groupBy(found.toSorted(worstFirst), ({state}) => state).values()].map(
		([worst]) =>
			worst.subject === 'guest' ? 'guests run twice' : describeDisruption(asked.network, worst),
	);
	const starts = all.map(entries => minOf(entries.map(({fromMs}) => fromMs)));
	return `from ${momentsText(starts)}${inSome(all.length, asked)}: ${texts.join('; ')}`;
}
