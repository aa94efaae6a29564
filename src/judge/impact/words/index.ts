/** The words for failures and for what they cost. */
export {countGuests, dataLostText} from './amounts.ts';
export {
	ASPECT_WORDS,
	cellText,
	CONSEQUENCE_WORDS,
	describeLastingLoss,
	describeRow,
	describeUnreachable,
	explainCellWords,
	cellsWorthShowing,
	withoutImpossiblePause,
} from './cells.ts';
export {
	alternatives,
	anyOfNames,
	failuresPhrase,
	failuresText,
	inSentence,
	kindName,
	partName,
	partsPhrase,
	partsText,
	type Phrase,
	plainPhrase,
	withoutRedundantDaemons,
	withoutRepeatedKind,
} from './failure-names.ts';
export {interruptionText} from './interruption.ts';
export {effectText} from './long.ts';
export {describeLoss} from './loss.ts';
export {describeWorstLosses} from './losses.ts';
export {acceptableIds, describeHowToAccept, remedyText} from './remedies.ts';
export {rolePhrase} from './role-names.ts';
export {quorumEffect, type EffectColumn, chooseEffectColumn, workloadEffect} from './short.ts';
export {
	describeSilentCause,
	describeSilentGroup,
	describeSilentQuorum,
	describeSilentRemedies,
	describeSilentWorkload,
	explainSilentCause,
	groupSilentRows,
	onlyPauses,
	type SilentGroup,
} from './silent.ts';
export {statesWorseHarm} from './stated-harm.ts';
