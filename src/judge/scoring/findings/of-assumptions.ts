import {uniq} from 'es-toolkit/array';
import type {Network} from '../../../model/network/network.types.ts';
import {type FindingDraft, DRAFT_DEFAULTS} from './draft.ts';
import {isCheckId} from '../../checks/index.ts';

/** Reports each name under an assumption's `checks` that is no check, since the first screen would never name that assumption. */
export const strayAssumptionNotes = ({guesses}: Network): readonly FindingDraft[] =>
	uniq(guesses.stated.flatMap(({checks}) => checks))
		.filter(id => !isCheckId(id))
		.map(id => ({
			...DRAFT_DEFAULTS,
			id: `assumption:${id}`,
			state: 'note',
			title: 'An assumption names a check that does not exist',
			text: `\`${id}\` under \`assumptions\` names no check. The manual’s page on checks has their ids.`,
		}));
