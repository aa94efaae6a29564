/** States whether split brain is possible: in quorum, or in storage, guests and addresses, which can split with or without corosync. */
import {joined} from '../../../../core/text.ts';
import {hasCheck} from '../../../../model/network/check-ids.ts';
import {isOfKind} from '../../../../model/network/failure-ids.ts';
import {isNoted, titleAsClause} from '../../findings/read.ts';
import type {CheckResult} from '../../result.types.ts';
import type {AnswerInput, UnwordedAnswers} from '../answers.types.ts';
import {findFailedSplitBrainCheck} from '../quorum.ts';
import {findTolerance, listRowsWithMark, nameCulprit} from './culprit.ts';
import {quoteFinding} from './reasons.ts';
import {markOf, type StatementOn} from './statement.ts';
import type {Reason} from '../../../../outcome/words/form-values.ts';
import {FORMS} from '../../../../outcome/words/forms.ts';
import {splitsQuorum} from '../../../../outcome/quorum.ts';
import type {Row} from '../../../../outcome/row.schema.ts';
import {countParts, splitsGateway} from '../../../../outcome/rows.ts';
import {damagesData} from '../../../../outcome/severity.ts';
import {findingOfCheck} from '../../findings/finding.ts';

type Said = Omit<StatementOn<'split-brain'>, 'question'>;

const GRAVEST_FIRST = ['fail', 'risk', 'unknown', 'accepted'] as const;

/** Returns `undefined` if the design has nothing that can split. */
export function stateSplitBrain(
	judged: AnswerInput,
	quorum: UnwordedAnswers['quorum'],
): StatementOn<'split-brain'> | undefined {
	const asked = judged.checks.filter(
		({category, status}) => category === 'split-brain' && status !== 'not-applicable',
	);
	if (quorum === undefined && asked.length === 0) {
		return undefined;
	}
	const failed = findFailedSplitBrainCheck(asked);
	const splits = [
		...(failed ? [stateFailedCheck(judged, failed)] : []),
		...stateSplittingRows(judged),
	];
	const [gravest] = GRAVEST_FIRST.flatMap(mark => splits.filter(split => split.mark === mark));
	const open = asked.find(check => check.status === 'unknown' && !isNoted(check));
	const said =
		gravest ?? (quorum ? stateWithQuorum(judged, quorum, open) : stateWithoutQuorum(judged, open));
	return {question: 'split-brain', ...said, ...(said.word === 'none' && stateHeldTwice(judged))};
}

/** A fault beyond the table may leave an address with two holders. The tick then covers only the table, and the answer names the other fault. */
function stateHeldTwice({otherHarm = [], consequences}: AnswerInput): Partial<Said> {
	const harm = otherHarm.find(({heldTwice}) => heldTwice !== undefined);
	if (harm === undefined) {
		return {};
	}
	const text = `in “${harm.title}”, two servers hold ${joined(harm.heldTwice ?? [])}`;
	return {
		cause: FORMS.anyPart({isOutright: true, parts: countParts(consequences)}),
		remarks: [FORMS.warning({text})],
	};
}

function stateFailedCheck({findings}: AnswerInput, check: CheckResult): Said {
	const finding = findings.find(({checks}) => hasCheck(checks, check.id)) ?? findingOfCheck(check);
	const mark = check.gate ? 'fail' : markOf(finding);
	const tolerance = finding.accepted?.by === 'design' ? 'accepted' : 'allowed';
	return {
		mark,
		word: 'possible',
		cause: FORMS.quoted({text: titleAsClause(check)}),
		tolerance: mark === 'accepted' ? tolerance : undefined,
		finding: findingOfCheck(check),
	};
}

export const listSplittingRows = ({consequences}: Pick<AnswerInput, 'consequences'>) =>
	consequences.filter(row => splitsQuorum(row) || damagesData(row) || splitsGateway(row));

/** One statement for each mark that a splitting failure has. */
function stateSplittingRows(judged: AnswerInput): readonly Said[] {
	const rows = listSplittingRows(judged);
	return GRAVEST_FIRST.flatMap(mark => {
		const [first, ...others] = listRowsWithMark(judged, rows, mark);
		return first === undefined
			? []
			: {
					mark,
					word: 'possible' as const,
					cause: FORMS.culprit(nameCulprit([first, ...others], judged.consequences)),
					tolerance: findTolerance(judged, [first, ...others], mark),
				};
	});
}

const unknownFor = (reason: Reason): Said => ({
	mark: 'unknown',
	word: 'unknown',
	cause: FORMS.reason(reason),
});

const stateOpenCheck = (open: CheckResult, ifNotRun: Reason): Said =>
	open.awaits === 'run'
		? unknownFor(ifNotRun)
		: {mark: 'unknown', word: 'unknown', cause: quoteFinding(findingOfCheck(open))};

function stateWithQuorum(
	{consequences, silentFailures}: AnswerInput,
	{splitBrain}: NonNullable<UnwordedAnswers['quorum']>,
	open: CheckResult | undefined,
): Said {
	if (splitBrain !== 'ruled-out') {
		return unknownFor('not-run');
	}
	if (open !== undefined) {
		return stateOpenCheck(open, 'workload-not-run');
	}
	return stateNone(consequences, silentFailures.some(splitsSilently));
}

const splitsSilently = (row: Row): boolean => splitsQuorum(row) || damagesData(row);

/** `isOutright` limits the tick to parts that fail outright. */
const stateNone = (rows: readonly Row[], isOutright: boolean): Said => ({
	mark: 'pass',
	word: 'none',
	cause: isOutright ? FORMS.anyPart({isOutright, parts: countParts(rows)}) : undefined,
});

/**
 * Without corosync, a tick needs a run that cut the network. A floating address has no votes, and two holders that stop hearing each other both
 * take it, so for an address the tick covers only the failures of the table.
 */
function stateWithoutQuorum(
	{consequences, silentFailures, subjects, migrated}: AnswerInput,
	open: CheckResult | undefined,
): Said {
	if (open !== undefined) {
		return stateOpenCheck(open, 'not-run');
	}
	if (!consequences.some(isCutOfRun)) {
		return unknownFor('not-run');
	}
	if (migrated?.lacks.includes('holders') === true) {
		return unknownFor('not-saved');
	}
	const hasAddresses = subjects.addresses.length > 0;
	return stateNone(consequences, hasAddresses || silentFailures.some(splitsSilently));
}

const isCutOfRun = ({id, evidence}: Row): boolean =>
	evidence !== 'static' && isOfKind(id, 'cable', 'uplink', 'switch', 'provider', 'tunnel');
