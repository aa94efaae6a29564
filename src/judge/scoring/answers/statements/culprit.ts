/** Chooses and names the failures that decide an answer. */
import {groupBy} from '../../../../core/group-by.ts';
import {findingsByFailure, type WithFindings} from '../../findings/read.ts';
import {type Mark, markOf, type Statement, toSentence} from './statement.ts';
import {
	alternatives,
	anyOfNames,
	failuresText,
	inSentence,
	kindName,
	partName,
	partsPhrase,
	type Phrase,
	plainPhrase,
	VAGUE_KINDS,
	withoutRedundantDaemons,
	withoutRepeatedKind,
} from '../../../../outcome/words/failure-names.ts';
import {type Culprit, FORMS} from '../../../../outcome/words/forms.ts';
import {rolePhrase} from '../../../../outcome/words/role-names.ts';
import {losesQuorum} from '../../../../outcome/quorum.ts';
import type {Row} from '../../../../outcome/row.schema.ts';
import {isOfKind} from '../../../../model/network/failure-ids.ts';

/** Beyond this length, further kinds of parts are counted. */
const LENGTH_MAX = 48;

/** These usually share the fate of a device that is named, so they come after all other kinds. */
const MINOR_KINDS = ['uplink', 'cable', 'tunnel', 'daemon'];

/** The order does not depend on that in which the design lists its parts. */
const gravestFirst = (a: Row, b: Row): number =>
	Number(losesQuorum(b)) - Number(losesQuorum(a)) ||
	MINOR_KINDS.indexOf(partName(a)) - MINOR_KINDS.indexOf(partName(b)) ||
	a.id.length - b.id.length ||
	Number(a.id > b.id) - Number(a.id < b.id);

/**
 * Takes a fact from some failures, together with a name that covers all of them and no other. A sentence that is made of both is true of each.
 * Returns `null` if there are no failures, or if they have no such fact.
 */
export function sumUp<Fact>(
	rows: readonly Row[],
	all: readonly Row[],
	factOf: (rows: readonly Row[]) => Fact | null,
) {
	const [first, ...others] = rows;
	const fact = factOf(rows);
	return first === undefined || fact === null
		? null
		: {rows, fact, culprit: nameCulprit([first, ...others], all)};
}

/** Names failures that do the same: `switch1 or a node’s Ceph cable`, or `“ups” or one of 5 other parts`. `all` is the whole impact table. */
export function nameCulprit(rows: readonly [Row, ...Row[]], all: readonly Row[]): Culprit {
	const parts = withoutRedundantDaemons(rows).filter(row => row.class !== 'cold-start');
	const sorted = parts.toSorted(gravestFirst);
	const kinds = [...groupBy(sorted, partName).values()];
	const phrases = kinds.map(kind => rolePhrase(kind, all) ?? nameKind(kind, all));
	const [first] = phrases;
	if (first === undefined) {
		return {name: failuresText(rows, all), isColdStart: true};
	}
	const others = kinds.slice(1).flat().length;
	const whole = alternatives(phrases).text;
	const isNamed = others <= 1 || whole.length <= LENGTH_MAX;
	// Alternatives within alternatives are hard to read, so one example stands for them.
	const example = nameKind([sorted[0] ?? rows[0]], all).text;
	const shortened = first.hasOr
		? `one of ${parts.length} parts (such as ${example})`
		: alternatives([first, plainPhrase(`one of ${others} other parts`)]).text;
	return {name: isNamed ? whole : shortened, isColdStart: false};
}

/** A count would hide which providers are meant, so they are named however long that is. */
const nameKind = (rows: readonly [Row, ...Row[]], all: readonly Row[]): Phrase =>
	partName(rows[0]) === 'provider'
		? anyOfNames(rows.map(row => inSentence(withoutRepeatedKind(row))))
		: partsPhrase(rows, all);

/** The rows whose findings have this mark. A row without a finding is allowed. */
export function listRowsWithMark(judged: WithFindings, rows: readonly Row[], mark: Mark): Row[] {
	const findings = findingsByFailure(judged);
	return rows.filter(({id}) => {
		const finding = findings.get(id);
		return (finding === undefined ? 'accepted' : markOf(finding)) === mark;
	});
}

export function findTolerance(
	judged: WithFindings,
	rows: readonly Row[],
	mark: Mark,
): Statement['tolerance'] {
	if (mark !== 'accepted') {
		return undefined;
	}
	const findings = findingsByFailure(judged);
	return rows.every(({id}) => findings.get(id)?.accepted?.by === 'design') ? 'accepted' : 'allowed';
}

/**
 * Lets an answer whose exceptions are accepted or allowed say first which kinds of parts may fail safely. Its own sentence follows.
 * It stays as it is if there is no such kind.
 */
export function withSurvivedFirst<Said extends Statement>(
	exception: Said,
	{consequences}: WithFindings,
	{word, survives, isOutright}: Survival<Said>,
): Said {
	const parts = consequences.filter(({id}) => !isOfKind(id, 'daemon', 'cold-start', 'together'));
	const kinds = [...groupBy(parts, partName)]
		.filter(([kind]) => !VAGUE_KINDS.has(kind))
		.filter(([, rows]) => rows.every(row => row.warning === undefined && survives(row)))
		.sort(([a], [b]) => Number(b === 'node') - Number(a === 'node'))
		.map(([kind]) => kindName(kind, 1));
	const [short, whole] = SURVIVES[exception.question === 'quorum' ? 'quorum' : 'guests'];
	return exception.tolerance === undefined || kinds.length === 0
		? exception
		: {
				...exception,
				word,
				cause: FORMS.anyKind({survives: short, kinds, isOutright}),
				prose: FORMS.anyKind({survives: whole, kinds, isOutright}),
				remarks: [FORMS.quoted({text: toSentence(exception)})],
				tolerance: undefined,
			};
}

/** What survives, beside a column that names it and in a sentence of its own. */
const SURVIVES = {
	quorum: ['it holds', 'quorum holds'],
	guests: ['they keep running or restart', 'guests keep running or restart'],
} as const;

type Survival<Said extends Statement> = {
	readonly word: Said['word'];
	readonly survives: (row: Row) => boolean;
	/** Whether a part that fails with its links up does more harm. */
	readonly isOutright: boolean;
};
