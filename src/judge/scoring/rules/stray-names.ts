/** A name of a check that does not exist would do nothing, so it gets a note. */
import {CHECKS, isCheckId} from '../../checks/index.ts';
import {type Flaw, flaw} from '../findings/flaw.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Rule} from './rule.types.ts';
import {uniq} from 'es-toolkit/array';
import {entryOfCheck} from '../../../model/network/failure-ids.ts';

export const namesExist: Rule = {
	id: 'stray-name',
	titles: {pass: 'The checks that the design names exist'},
	category: 'configuration',
	source: 'The design’s `assumptions` and `requirements.accept`.',
	gate: false,
	find: ({network}) => [...findInAcceptances(network), ...findInAssumptions(network)],
};

const findInAcceptances = ({requirements}: Network): readonly Flaw[] =>
	Object.keys(requirements.survival.accepted)
		.filter(
			entry =>
				entry.startsWith(entryOfCheck('')) && CHECKS.every(({id}) => entryOfCheck(id) !== entry),
		)
		.map(entry =>
			flaw({
				id: `accept:${entry}`,
				cause: 'stray-name',
				state: 'note',
				title: 'An accepted check does not exist',
				reason: `\`${entry}\` under \`requirements.accept\` names no check, so it accepts nothing.`,
			}),
		);

/** The first screen would never name such an assumption. */
const findInAssumptions = ({guesses}: Network): readonly Flaw[] =>
	uniq(guesses.stated.flatMap(({checks}) => checks))
		.filter(id => !isCheckId(id))
		.map(id =>
			flaw({
				id: `assumption:${id}`,
				cause: 'stray-name',
				state: 'note',
				title: 'An assumption names a check that does not exist',
				reason: `\`${id}\` under \`assumptions\` names no check. The manual’s page on checks has their ids.`,
			}),
		);
