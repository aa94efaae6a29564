/** The next steps at a terminal. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {findAccessStep} from '../summary/answers.ts';
import {describeLatencyWayOut} from '../summary/latency-way-out.ts';
import {type ShownStep, type ShownSteps, shownSteps} from '../summary/steps.ts';
import {dimmed, hanging, type Lines, marked, type Screen} from './lines.ts';

const INDENT = '   ';

/** The steps, of which one may get the reason that the answers leave to it. */
export function stepsOnScreen(result: Result): ShownSteps {
	const shown = shownSteps(result);
	const access = findAccessStep(result);
	const withReason = (step: ShownStep): ShownStep =>
		access && result.nextSteps[step.number - 1] === access
			? {...step, why: access.why, tone: 'unknown'}
			: step;
	return {
		...shown,
		needed: shown.needed.map(withReason),
		recommended: shown.recommended.map(withReason),
	};
}

export function stepLines(result: Result, screen: Screen): Lines {
	const {needed, outcome, recommended} = stepsOnScreen(result);
	const under = (heading: string, lines: Lines): Lines =>
		lines.length === 0 ? [] : [screen.paint.bold(heading), ...lines];
	return [
		...under('Needed', [
			...needed.flatMap(step => linesOf(step, screen)),
			...outcome.flatMap(text => hanging(needed.length === 0 ? '' : INDENT, text, screen)),
			...hanging(INDENT, describeLatencyWayOut(result, 'engineer') ?? '', screen),
		]),
		...under(
			'Recommended',
			recommended.flatMap(step => linesOf(step, screen)),
		),
	];
}

/** What the screen concludes, and where that ends. */
export function conclusionLines(result: Result, screen: Screen): Lines {
	const {closing, freeRemedy, limits} = shownSteps(result);
	return [...closing, freeRemedy ?? '', ...limits].flatMap(text => hanging('', text, screen));
}

function linesOf({number, text, purchase, why, tone, drawback}: ShownStep, screen: Screen): Lines {
	const inner = {...screen, width: screen.width - INDENT.length};
	return [
		...hanging(`${number}.`.padEnd(INDENT.length), `${text} ${purchase ?? ''}`.trim(), screen),
		...(tone === undefined ? dimmed(why ?? '', inner) : marked(tone, why ?? '', inner)).map(
			line => INDENT + line,
		),
		...hanging(INDENT, drawback === null ? '' : `Drawback: ${drawback}`, screen),
	];
}
