/** The borders of a setting at a terminal: one row for each range of values. */
import {uniq} from 'es-toolkit/array';
import {capital, folded} from '../core/text.ts';
import type {Borders, ValueRange} from './borders.types.ts';
import {facts} from './document/blocks.ts';
import {blockLines} from './document/terminal.ts';
import {blocksText, dimmed, hanging, screenOf, type ScreenOptions} from './screen/lines.ts';
import {titleWithSettings} from './words.ts';
import {EVIDENCE_TAGS} from '../outcome/words/evidence.ts';

const EFFECTS_SHOWN = 4;

export function bordersText(
	{design, path, faults, searched, stated, evidence, seeds, tried, ranges, limits}: Borders,
	{verbose, ...options}: ScreenOptions & {readonly verbose: boolean},
): string {
	const screen = screenOf(options);
	const isConstant = ({id}: {readonly id: string}): boolean =>
		ranges.length > 1 &&
		ranges.every(({effects}) => effects.some(other => other.id === id && other.isAlways));
	const constant = ranges[0]?.effects.filter(isConstant) ?? [];
	const describe = (effects: ValueRange['effects']): string => {
		const [always, sometimes = ''] = [true, false].map(wanted => {
			const texts = effects
				.filter(({isAlways}) => isAlways === wanted)
				.map(({text, evidence}) =>
					evidence === 'static' ? `${text} (${EVIDENCE_TAGS.static})` : text,
				);
			return folded(uniq(texts), verbose ? Infinity : EFFECTS_SHOWN).join('; ');
		});
		const text = [always, sometimes && `In some runs: ${sometimes}`].filter(Boolean).join('. ');
		return capital(text || (constant.length > 0 ? 'nothing more' : 'at most short interruptions'));
	};
	const rows = ranges.map(({from, to, effects}) => ({
		label: uniq([from, to]).join(' to '),
		text: describe(effects.filter(effect => !isConstant(effect))),
	}));
	const heading = [
		...faults.map(describeFault),
		...(faults.some(fault => path in fault) ? [] : [`${path}=${searched}`]),
	];
	const runs = `${EVIDENCE_TAGS[evidence]} at ${tried.length} values${seeds > 1 ? `, with up to ${seeds} seeds` : ''}`;
	const blocks = [
		facts(rows),
		facts([
			{label: 'Always', text: constant.length === 0 ? '' : describe(constant)},
			{label: 'Now', text: stated ?? ''},
		]),
	];
	return blocksText([
		[
			...hanging('', heading.join(', '), screen).map(line => screen.paint.bold(line)),
			...dimmed(`${titleWithSettings(design)}: ${runs}. Other values may differ.`, screen),
		],
		...blockLines(blocks, screen),
		limits.flatMap(text => hanging('', text, screen)),
	]);
}

/** A fault as it is typed. */
const describeFault = ({fault, target, whenSettled, ...keys}: Borders['faults'][number]): string =>
	[
		whenSettled === true ? 'then' : [],
		fault,
		target ?? [],
		Object.entries(keys).map(
			([key, value]) => `${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
		),
	]
		.flat()
		.join(' ');
