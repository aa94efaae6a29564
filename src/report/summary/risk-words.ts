/** A finding in a buyer's words: what happens, and in which failure. Causes and settings are left to the engineer. */
import {sortBy, intersection} from 'es-toolkit/array';
import {findById} from '../../core/named-items.ts';
import {joined, capital} from '../../core/text.ts';
import {staysFull} from '../../judge/checks/_outcome.ts';
import {joinSentences} from '../../judge/checks/_sentences.ts';
import {nameCulprit} from '../../judge/scoring/answers/statements/culprit.ts';
import {
	type WithFindings,
	isOfCheck,
	rowsOfFinding,
	titleAsClause,
	gistOf,
} from '../../judge/scoring/findings/read.ts';
import type {Finding} from '../../judge/scoring/findings/schema.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {hasCheck} from '../../model/network/check-ids.ts';
import {losesQuorum} from '../../outcome/quorum.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {countLostGuests, usersOutageOf} from '../../outcome/rows.ts';
import {damagesData} from '../../outcome/severity.ts';
import {withoutRedundantDaemons} from '../../outcome/words/failure-names.ts';
import type {ShownCause} from '../../outcome/words/form-values.ts';
import {FORMS, describeLoss} from '../../outcome/words/forms.ts';
import {listLostGuests} from '../../outcome/words/short-cells.ts';

type Judged = WithFindings & Pick<Result, 'users'>;

/** Returns a clause, such as `7 of 11 guests are unreachable if switch core1 fails`. */
export function describeRisk(finding: Finding, judged: Judged): string {
	const rows = isOfCheck(finding) ? [] : rowsOfFinding(finding, judged);
	const reason = describeReason(finding, judged);
	// The answer on latency says where a round trip comes from.
	const [first = reason] = finding.questions.includes('latency')
		? reason.split(/(?<=\.) (?=[A-Z])/)
		: [];
	return describeWorstFailure(rows, judged) ?? asClause(first);
}

/** Turns a sentence into a clause that can follow other words. */
export const asClause = (sentence: string): string =>
	titleAsClause({title: sentence.replace(/\.$/, '')});

/** Names the worst of some failures, with those that do the same. Returns `null` if none harms the guests or quorum. */
export function describeWorstFailure(rows: readonly Row[], judged: Judged): string | null {
	const parts = withoutRedundantDaemons(rows).filter(row => row.class !== 'cold-start');
	const ranked = sortBy(parts.length > 0 ? parts : rows, [
		row => -Number(damagesData(row)),
		row => -countLostGuests(row),
		row => -Number(losesQuorum(row)),
	]);
	const [worst, ...others] = ranked;
	const effect = worst === undefined ? null : describeEffect(worst, judged);
	if (worst === undefined || effect === null) {
		return null;
	}
	const same = others.filter(row => describeEffect(row, judged) === effect);
	return `${effect} ${FORMS.culprit(nameCulprit([worst, ...same], judged.consequences))}`;
}

/** Without these causes, a loss would sound larger than it is. */
const OF_SOME_USERS: readonly ShownCause[] = ['some-users', 'other-side', 'own-users'];

function describeEffect(row: Row, {users}: Judged): string | null {
	if (damagesData(row)) {
		return 'data can be damaged';
	}
	if (row.class === 'cold-start') {
		return 'no guest can start';
	}
	const lost = listLostGuests([row], {guests: users.guests});
	if (lost.length > 0) {
		return joined(
			lost.map(loss => describeLoss({...loss, causes: intersection(loss.causes, OF_SOME_USERS)})),
		);
	}
	if (losesQuorum(row)) {
		return 'the cluster loses quorum';
	}
	return usersOutageOf(row)?.isLate === true ? 'guests are down for too long' : null;
}

/** A finding as the reason for a step. For load on corosync's link, it names the mechanism instead of figures that rest on guessed buffers. */
export function describeReason(finding: Finding, judgement: WithFindings): string {
	const {id, unanswered, checks} = finding;
	const {gate, flaw} = findById(judgement.checks, id) ?? {};
	const isOfLoad = id === 'ring-under-load' || id === 'ring-and-storage';
	const breaksLimit = gate === true && !staysFull({flaw});
	if (
		!isOfLoad ||
		breaksLimit ||
		(unanswered === true && flaw !== 'unlimited-traffic') ||
		flaw === 'one-segment'
	) {
		return gistOf(finding, judgement);
	}
	const sender = hasCheck(checks, 'ring-and-storage') ? 'Storage' : 'Bulk traffic';
	return `${sender} can fill corosync’s link, and nodes that lose quorum are reset.`;
}

/** Joins clauses as `First. Also, second.` A file's name keeps its small letter. */
export const toSentences = ([first, ...others]: readonly string[]): string =>
	first === undefined
		? ''
		: joinSentences(
				`${/^\S+\.\w+ /.test(first) ? first : capital(first)}.`,
				...others.map(clause => `Also, ${clause}.`),
			);
