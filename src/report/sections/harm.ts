/** The harm that the table of failures does not show. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, list, section} from '../document/blocks.ts';
import type {SectionBlock} from '../document/document.types.ts';
import {anchor} from '../page/parts.ts';
import {HARM_WORDS, harmsByScenario, joinAlike} from '../summary/harm.ts';

/** What depends on timing, and what faults beyond the required ones do. Paper has each harm, and leaves out only how such a fault arises. */
export function harmSections(result: Result): readonly SectionBlock[] {
	const all = harmsByScenario(result);
	const ran = new Set(result.scenarios.map(({id}) => id));
	return (['blocking', 'timing', 'beyond'] as const).map(kind => {
		const items = joinAlike(all.filter(harm => harm.kind === kind)).map(
			({tone, title, text: words, evidence, background, scenario}, index, ofKind) => ({
				tone,
				label: title,
				link: ran.has(scenario) ? anchor('scenario', scenario) : undefined,
				text: `${words} (${evidence})`,
				details: [
					{
						...aside(background === ofKind[index - 1]?.background ? null : background),
						isScreenOnly: kind === 'beyond' && tone === 'risk',
					},
				],
			}),
		);
		return {...section(HARM_WORDS[kind], list(items)), id: `harm-${kind}`};
	});
}
