/** The words for failures and for what they cost. */
export {countGuests} from './amounts.ts';
export {
	ASPECT_WORDS,
	cellText,
	CONSEQUENCE_WORDS,
	describeLastingLoss,
	describeRow,
	describeUnreachable,
	explainCellWords,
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
export {ANSWER_WORDS, type Reason, type Remark, TRAFFIC, type Traffic} from './form-values.ts';
export {type Basis, type Culprit, FORMS, type FormText} from './forms.ts';
export {interruptionText} from './interruption.ts';
export {describeLoss} from './loss.ts';
export {describeWorstLosses} from './losses.ts';
export {acceptableIds, describeHowToAccept, remedyText} from './remedies.ts';
export {rolePhrase} from './role-names.ts';
export {
	chooseEffectColumn,
	type EffectColumn,
	findShownCause,
	quorumCell,
	type ShortCell,
	workloadCell,
} from './short-cells.ts';
export {
	groupSilentRows,
	nameSilentGroup,
	type SilentGroup,
	silentQuorumCell,
	silentWorkloadCell,
} from './silent.ts';
