/** States the worst that a failure does where every guest comes back by itself. */
import {isOfKind} from '../../../../model/network/failure-ids.ts';
import {countGuestsWith, findInterruption, type Interruption} from '../../../../outcome/fates.ts';
import type {Row} from '../../../../outcome/row.schema.ts';
import {countParts} from '../../../../outcome/rows.ts';
import {countSilentlyLostGuests} from '../../../../outcome/weights.ts';
import {dataLostText} from '../../../../outcome/words/amounts.ts';
import {type Culprit, FORMS, type FormText} from '../../../../outcome/words/forms.ts';
import type {AnswerInput} from '../answers.types.ts';
import {sumUp} from './culprit.ts';
import type {StatementOn} from './statement.ts';

type Said = Pick<StatementOn<'users'>, 'word' | 'cause' | 'remarks'>;

export function stateRecovery(judged: AnswerInput): Said {
	const {consequences: rows, silentFailures} = judged;
	const isOutright = silentFailures.some(countSilentlyLostGuests);
	const paused = findInterruption(rows, 'paused');
	return (
		stateRestart(judged, isOutright) ??
		(paused === null
			? {word: 'keep running', cause: FORMS.anyPart({isOutright, parts: countParts(rows)})}
			: {
					word: paused.states?.includes('unreachable') === true ? 'interrupted' : 'pause',
					cause: FORMS.worstPause({...paused, isOutright}),
				})
	);
}

const restartsGuests = (row: Row): boolean => countGuestsWith(row, 'restarted') > 0;

/** Gives the figures for the loss of a node. Failures that take longer, or lose more data, follow with their own. */
function stateRestart({consequences: all, assumed}: AnswerInput, isOutright: boolean): Said | null {
	const restarting = all.filter(restartsGuests);
	// A site counts only if guests restart when it fails. A second site may hold just a QDevice or a backup server.
	const sites = all.filter(({id}) => isOfKind(id, 'site'));
	const isSiteSurvived =
		sites.length > 1 &&
		sites.every(({status}) => status === 'survived') &&
		sites.some(restartsGuests);
	const homes = restarting.filter(
		row => row.part === 'node' || (isSiteSurvived && sites.includes(row)),
	);
	const sum = (rows: readonly Row[]) =>
		sumUp(rows, all, some => findInterruption(some, 'restarted'));
	const main = sum(homes) ?? sum(restarting);
	if (main === null) {
		return null;
	}
	const name = isSiteSurvived ? 'their node or site' : 'their node';
	const culprit = homes.length === 0 ? main.culprit : {name, isColdStart: false};
	const wordsOf = (rows: readonly Row[]) => {
		const restart = findInterruption(rows, 'restarted');
		return restart && FORMS.othersRestart(restart);
	};
	const worse = sum(restarting.filter(row => wordsOf([...main.rows, row]) !== wordsOf(main.rows)));
	// A boot that the design states is a part of the time.
	const bootFollows = assumed.some(({id}) => id === 'guest-boot');
	return {
		word: 'restart',
		cause: FORMS.restartWithPart({...main.fact, culprit, bootFollows, isOutright}),
		remarks: worse === null ? [] : [describeWorse(worse, main.fact)],
	};
}

/** The time is not said again if it is no longer. */
function describeWorse(
	{fact, culprit}: {readonly fact: Interruption; readonly culprit: Culprit},
	usual: Interruption,
): FormText {
	const lost = dataLostText(fact);
	return lost !== null && fact.lastsMs <= usual.lastsMs
		? FORMS.alsoLost({lost: `they lose ${lost}`, culprit})
		: FORMS.othersRestart({...fact, culprit});
}
