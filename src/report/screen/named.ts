/** What happened in the scenarios that the user named. It comes before anything about the design. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {SCENARIO_STATUS_WORDS} from '../words.ts';
import {rankScenariosByMark} from '../summary/scenarios.ts';
import {dimmed, hanging, type Screen} from './lines.ts';

/** The worst scenario is shown in full, and the others while they fit into `linesMax` lines. A scenario with expectations has a block of its own. */
export function namedLines(result: Result, linesMax: number, screen: Screen): readonly string[] {
	const skipped = result.scenarios.filter(({status}) => status === 'not-applicable');
	const blocks = [...rankScenariosByMark(result), ...skipped]
		.filter(({expectations}) => expectations.length === 0)
		.map(({title, status, reason, happened}) => {
			const answer = status === 'completed' ? happened : (reason ?? SCENARIO_STATUS_WORDS[status]);
			return [
				...hanging('', title, screen).map(line => screen.paint.bold(line)),
				...hanging('  ', answer ?? 'no harm', screen),
			];
		});
	const lines: string[] = [];
	for (const [index, block] of blocks.entries()) {
		if (index > 0 && lines.length + block.length + Number(index + 1 < blocks.length) > linesMax) {
			return [...lines, ...dimmed(`and ${blocks.length - index} more`, screen)];
		}
		lines.push(...block);
	}
	return lines;
}
