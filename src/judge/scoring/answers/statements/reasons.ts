/** Chooses the form for a cause that is no failure: a flaw that a check has found, or an open question. */
import {hasCheck} from '../../../../model/network/check-ids.ts';
import {
	doubtTitle,
	type Finding,
	isOfCheck,
	titleAsClause,
	UNTESTED,
	isGap,
	LINK_GAP,
} from '../../findings/read.ts';
import type {AnswerInput, UnwordedAnswers} from '../answers.types.ts';
import type {Statement} from './statement.ts';
import type {Traffic} from '../../../../outcome/words/form-values.ts';
import {FORMS, type FormText} from '../../../../outcome/words/forms.ts';
import {findById} from '../../../../core/named-items.ts';
import {staysFull} from '../../../checks/_outcome.ts';

type Latency = UnwordedAnswers['latency'];

/** Why an answer on quorum or guests is unknown. */
export function explainUnknown(
	{consequences, migrated}: AnswerInput,
	behind: readonly Finding[],
): Pick<Statement, 'cause' | 'finding'> {
	const finding = behind.find(({unanswered}) => unanswered === true);
	if (finding?.id === LINK_GAP) {
		return {cause: FORMS.reason('no-link'), finding};
	}
	if (consequences.length === 0) {
		return {
			cause: FORMS.reason(
				migrated?.lacks.includes('failures') === true ? 'not-saved' : 'no-failures',
			),
		};
	}
	return finding === undefined || finding.id === UNTESTED
		? {cause: FORMS.reason('not-run')}
		: {cause: quoteFinding(finding), finding};
}

/** The kind of flaw that a finding's check has found. */
export const flawKindOf = ({checks}: AnswerInput, finding: Finding | undefined) =>
	findById(checks, finding?.id)?.flaw;

/** A finding as the cause of an answer. Load that can reset nodes is named by its traffic. */
export function quoteFlaw(judged: AnswerInput, finding: Finding, latency?: Latency): FormText {
	if (judged.checks.some(({id, awaits}) => id === finding.id && awaits === 'confirmation')) {
		return quoteFinding(finding);
	}
	const flaw = flawKindOf(judged, finding);
	if (flaw === 'one-segment') {
		return FORMS.reason('one-segment');
	}
	const isOfLoad =
		finding.id === 'ring-and-storage'
			? finding.state === 'blocks'
			: finding.id === 'ring-under-load' && staysFull({flaw});
	return isOfLoad
		? FORMS.fullLink({traffic: findDecidingTraffic(latency, finding)})
		: quoteFinding(finding);
}

/** A finding about failures has only their names as its title. */
export function quoteFinding(finding: Finding): FormText {
	const {id, title, unanswered} = finding;
	if (id.startsWith('failures:')) {
		const culprit = FORMS.culprit({name: title, isColdStart: false});
		return unanswered === true ? FORMS.unsettled({question: `what happens ${culprit}`}) : culprit;
	}
	if (
		unanswered === true &&
		(title.startsWith('whether ') || isGap(finding) || isOfCheck(finding))
	) {
		const question = !isOfCheck(finding) ? title : doubtTitle(title).replace('Unknown ', '');
		return FORMS.unsettled({question});
	}
	return FORMS.quoted({text: titleAsClause(finding)});
}

/** The traffic that a finding about load is about. */
export function findDecidingTraffic(latency: Latency, finding: Finding | undefined): Traffic {
	const traffic = (latency?.plannedLoad ?? latency?.decidingLoad)?.traffic ?? 'bulk';
	return hasCheck(finding?.checks ?? [], 'ring-and-storage') && traffic !== 'ceph'
		? 'storage'
		: traffic;
}
