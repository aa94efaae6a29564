import {listOpenLines} from '../../../model/network/queries/open-lines.ts';
import {counted} from '../../../core/text.ts';
import type {Check} from '../check.types.ts';
import {notApplicable, unknown, askQuestion} from '../_outcome.ts';
import {CONFIRM} from '../_words.ts';

const TEXT = {
	open: (count: number) =>
		count > 1 ? `The import left ${counted(count, 'open question')} in all.` : '',
};

export const importConfirmed: Check = {
	id: 'import-confirmed',
	titles: {
		pass: 'The design’s guesses are right',
		fail: 'The design has open questions',
	},
	category: 'configuration',
	source: 'The design’s `unconfirmed` section, which `ringproof import` writes.',
	gate: true,
	costs: 'whole',
	judge({network}) {
		// With `worstCase`, the design is already judged by the worse answer, so a ready verdict does not rest on that question.
		const open = [
			...network.unconfirmed.filter(({worstCase, confirmed}) => !worstCase && !confirmed),
			...listOpenLines(network).filter(({isAsked}) => !isAsked),
		];
		const [first] = open;
		return first === undefined
			? notApplicable(
					'The design has no open question from an import that a ready verdict rests on.',
				)
			: {
					...unknown(first.text, CONFIRM),
					...askQuestion(first.text, TEXT.open(open.length)),
					awaits: 'confirmation',
					values: {open: open.length},
				};
	},
};
