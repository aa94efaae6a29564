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
	tellingCells,
} from './cells.ts';
export {
	alternatives,
	anyOf,
	failuresPhrase,
	failuresText,
	inSentence,
	kindName,
	partName,
	partsPhrase,
	partsText,
	type Phrase,
	plainPhrase,
	withoutEchoingDaemons,
	withoutRepeatedKind,
} from './failure-names.ts';
export {interruptionText} from './interruption.ts';
export {effectText} from './long.ts';
export {describeLoss} from './loss.ts';
export {worstFirst} from './losses.ts';
export {acceptableIds, acceptanceOf, remedyText} from './remedies.ts';
export {rolePhrase} from './role-names.ts';
export {quorumEffect, type Subject, subjectOf, workloadEffect} from './short.ts';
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
