/** Holds what the formats say of a failure against its stored record, which is grouped here without the product's own reader. */
import {report} from '../../../src/app/index.ts';
import {bug} from '../../../src/core/errors.ts';
import {CAUSES} from '../../../src/outcome/words/form-values.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {guestNamed} from '../../../src/model/network/queries/moved-guests.ts';
import type {ReportInput} from '../../../src/report/report.types.ts';
import {answersOf} from '../../../src/report/summary/answers.ts';
import {type ShortLine, shortTable} from '../../../src/report/summary/short-table.ts';
import {terminalSummary} from '../../../src/report/terminal.ts';
import {prepareResultForPage} from '../../../src/studio/play/assessment.ts';
import {readDurationMs} from './claims/law.ts';
import {listWholeTable} from './whole-table.ts';
import type {Row} from '../../../src/outcome/row.schema.ts';
import {dataLostOf, durationMs, isRestart} from '../../../src/outcome/disruptions.ts';
import type {DataLost, Disruption} from '../../../src/outcome/outcome.types.ts';
import {losesQuorum} from '../../../src/outcome/quorum.ts';
import {type BriefCause, briefCauseOf} from '../../../src/outcome/root-causes.ts';
import {damagesData, staysDown} from '../../../src/outcome/severity.ts';

type Fate = 'stopped' | 'unreachable' | 'restarted';

type Touched = DataLost & {
	readonly name: string;
	readonly fate: Fate;
	readonly lastsMs: number;
	readonly cause: BriefCause | undefined;
};

/** Each guest that a failure stops, cuts off or restarts, once and with the worst of these. */
function readRecord(row: Row): readonly Touched[] {
	const read = (fate: Fate, isMeant: (entry: Disruption) => boolean) =>
		row.outcome.disruptions
			.filter(entry => entry.subject === 'guest' && isMeant(entry))
			.flatMap(entry =>
				entry.ids.map(name => ({
					name,
					fate,
					lastsMs: durationMs(entry),
					...dataLostOf([entry]),
					cause: fate === 'restarted' ? undefined : briefCauseOf(entry, row),
				})),
			);
	const all = [
		...read('stopped', entry => staysDown(entry) && entry.state !== 'unreachable'),
		...read('unreachable', entry => staysDown(entry) && entry.state === 'unreachable'),
		...read('restarted', isRestart),
	];
	// A guest that restarts is told as such, even if its users sit on the failed part.
	return all.filter(
		guest =>
			[guest, undefined].includes(
				all.find(({name, cause}) => name === guest.name && cause !== 'own-users'),
			) || guest.cause === 'own-users',
	);
}

const VERBS: Readonly<Record<Fate, string>> = {
	stopped: '(?:stops?|stays? down)',
	unreachable: '(?:is|are) unreachable',
	restarted: 'restarts?',
};

const namesIn = (text: string, all: readonly string[]): readonly string[] =>
	all.filter(name =>
		new RegExp(String.raw`\b${name}\b`).test(text.replace('web1 to web3', 'web1, web2, web3')),
	);

/** Whether the words before a verb fit the guests of these failures. Names must be exactly those that any of them hits. */
function fitsSubject(words: string, hit: readonly (readonly Touched[])[], all: readonly string[]) {
	const counts = hit.map(({length}) => length);
	const [union, named] = [new Set(hit.flat().map(({name}) => name)), namesIn(words, all)];
	const [, number] = /^(?:up to |all )?(\d+)\b/.exec(words.replace('both', '2')) ?? [];
	const count = Number(number ?? (words.includes(' or ') ? 1 : named.length));
	return (
		count === Math.max(...counts) &&
		(count === 1 || words.startsWith('up to') || counts.every(other => other === count)) &&
		(named.length === 0
			? union.size > 4 || (count > 1 && union.size === all.length)
			: named.length === union.size && named.every(name => union.has(name)))
	);
}

const CAUSE_TEXTS: Readonly<Record<string, string>> = CAUSES;

/** A cause is shown only if it, or one beside it, is that of every guest. */
const fitsCauses = (shown: string | undefined, guests: readonly Touched[]): boolean =>
	shown === undefined ||
	String(shown.split(/, | or /).sort()) ===
		String([...new Set(guests.map(({cause = ''}) => CAUSE_TEXTS[cause]))].sort());

function checkLine({cells, rows}: ShortLine, all: readonly string[]): readonly string[] {
	const cell = cells.at(-1) ?? '';
	const records = rows.filter(row => row.class !== 'cold-start').map(readRecord);
	const isTold = records.length === rows.length && !/data at risk|forecast and run/.test(cell);
	return Object.entries(isTold ? VERBS : {}).flatMap(([fate, verb]) => {
		const hit = records.map(record => record.filter(guest => guest.fate === fate));
		const statement = String.raw`(?:^|; )(?!(?:some )?(?:replication|backups|storage) )([^;(]+?) ${verb}\b([^;(]*)(?:\(([^)]*)\))?`;
		const [, subject, time = '', causes] = new RegExp(statement).exec(cell) ?? [];
		const isRight =
			subject === undefined
				? hit.flat().length === 0
				: fitsSubject(subject, hit, all) &&
					(fate === 'restarted'
						? hit.flat().every(({lastsMs}) => lastsMs <= readDurationMs(time.split(',')[0] ?? ''))
						: fitsCauses(causes, hit.flat()));
		return isRight ? [] : `the line is not the record (${fate}): ${cells.join(' | ')}`;
	});
}

/** The whole table says all that stops in a failure, unless every guest is down, and nothing else. */
function checkStops({cells, furtherStops = [], rows}: ShortLine, all: readonly string[]) {
	const text = [cells.at(-1), ...furtherStops].join('; ');
	const runsOn = (row: Row): boolean =>
		row.class !== 'cold-start' &&
		readRecord(row).filter(({fate}) => fate === 'stopped').length < all.length;
	return ['replication stops', 'backups stop', 'no failover'].flatMap(words => {
		const having = rows.filter(({stops = []}) => stops.some(({what}) => words.includes(what)));
		const isRight = text.includes(words) ? having.length > 0 : !having.some(runsOn);
		return isRight ? [] : `the line is not the record (${words}): ${cells.join(' | ')}`;
	});
}

/** A sentence that tells of lost guests tells of all of them. */
function checkSentence(row: Row, text: string, all: readonly string[]): readonly string[] {
	const lost = readRecord(row).filter(({fate}) => fate !== 'restarted');
	const clauses = text
		.split('; ')
		.filter(clause => !/ (for|with) (up to )?\d| restart/.test(clause));
	const counted = clauses.flatMap(clause =>
		[...clause.matchAll(/(\d+)(?: of \d+| other)? guests/g)].map(([, count]) => Number(count)),
	);
	const named = namesIn(text, all).filter(name => lost.some(guest => guest.name === name));
	const told = counted.reduce((sum, count) => sum + count, named.length);
	const total = new Set(lost.map(({name}) => name)).size;
	return told === total
		? []
		: [`${row.id} takes ${total} guests, and its sentence ${told}: ${text}`];
}

/** The design itself shows these causes to be true. */
function checkCauses({network}: ReportInput, row: Row): readonly string[] {
	const nodes = network.cluster?.members.map(({device}) => device) ?? [];
	const dead = network.failureDomains.find(({id}) => id === row.id)?.devices ?? [];
	const isNoneLeft = nodes.every(node => dead.includes(node));
	const hasQuorum = !losesQuorum(row);
	return readRecord(row).flatMap(({name, cause, fate}) => {
		const guest = guestNamed(network, name) ?? bug(`${name} is no guest`);
		const isLocal = guest.storage === 'local' && guest.replication === null;
		const truths: Readonly<Record<string, boolean>> = {
			'local-disk': isLocal,
			'not-restarted': !isLocal && !guest.highlyAvailable,
			'no-quorum': !hasQuorum,
			'storage-path': guest.storage !== 'local',
			'storage-host': guest.storage !== 'local',
			monitors: guest.storage === 'ceph',
		};
		const isTrue =
			(cause === undefined) === (fate === 'restarted') &&
			(truths[cause ?? ''] ?? true) &&
			(fate !== 'stopped' || (cause === 'no-node') === isNoneLeft);
		return isTrue ? [] : `${row.id}: ${name} is not lost for the cause ${cause}`;
	});
}

const countLost = (row: Row): number =>
	new Set(readRecord(row).flatMap(({name, fate}) => (fate === 'restarted' ? [] : name))).size;

/** The answer quotes a line, and no line with its mark takes more guests than it says. */
function checkHeadline(result: Result, all: readonly string[]): readonly string[] {
	const answer = answersOf(result).find(({id}) => id === 'users');
	const lines = listWholeTable(result).filter(({rows}) => rows.some(row => countLost(row) > 0));
	if (answer === undefined || answer.tone === 'pass') {
		const isHidden = ({tone, rows}: ShortLine): boolean =>
			tone !== 'rare' ||
			(rows.some(row => countLost(row) === all.length) &&
				answer?.text.includes('unreachable') !== true);
		return lines.filter(isHidden).map(({cells}) => `a tick stands above: ${cells.join(' | ')}`);
	}
	const [, subject] = /^([^,(]+?(?:, [^,(]+?)*?)(?: \([^)]*\))?, if /.exec(answer.cause) ?? [];
	if (subject === undefined || !/^(stop|stay down|unreachable)/.test(answer.word)) {
		return [];
	}
	const said = [subject, /Also, (.*?) (?:is|are) unreachable/.exec(answer.cause)?.[1] ?? '0'];
	const count = said.reduce((sum, words) => {
		const [, number] = /^(?:up to |all )?(\d+)\b/.exec(words.replace('both', '2')) ?? [];
		return sum + Number(number ?? (words.includes(' or ') ? 1 : namesIn(words, all).length));
	}, 0);
	const counts = lines
		.filter(({tone}) => (tone === 'note' ? 'accepted' : tone) === answer.tone)
		.flatMap(({rows}) => rows.filter(({id}) => !id.startsWith('daemon:')).map(countLost));
	return counts.every(other => other <= count) ? [] : [`a line takes more than: ${answer.text}`];
}

/** An all-clear counts its parts, and the counts are those of its failures. */
function checkAllClears(result: Result, screen: string): readonly string[] {
	const lines = listWholeTable(result).filter(({tone}) => tone === 'pass');
	const parts = result.consequences.filter(({id}) => !/^(daemon|cold-start|together):/.test(id));
	const miscounted = lines.filter(({cells: [title = ''], rows}) =>
		[...title.matchAll(/(\d+) (?:other )?(cable|switch)e?s/g)].some(
			([, count, kind]) =>
				rows.filter(({id}) => id.startsWith(`${kind}:`)).length !== Number(count),
		),
	);
	const saysWhereItEnds =
		!result.notJudged.some(({what}) => what === 'backups') ||
		screen.includes('Not judged: backups');
	return [
		...miscounted.map(({cells}) => `miscounted: ${cells.join(' | ')}`),
		...[...screen.matchAll(/one of (\d+) parts/g)].flatMap(([words, count]) =>
			Number(count) === parts.length ? [] : words,
		),
		...(/any other|any one part|Nothing more|No further|No part/.exec(screen) ?? []),
		...(saysWhereItEnds ? [] : ['the screen does not say where it ends']),
	];
}

const lettersOf = (text: string): string => text.replaceAll(/<[^>]*>|[^\p{L}\d]/gu, '');

/** Every format has each line of the table in the same words. */
async function checkFormats(input: ReportInput): Promise<readonly string[]> {
	const {result} = input;
	const wide = {width: 1000, colour: false, reportPath: null, verbose: true};
	const texts = {
		terminal: terminalSummary(result, wide),
		markdown: await report(input, 'markdown'),
		html: await report(input, 'html'),
		studio: JSON.stringify(
			Object.values(prepareResultForPage(result).table)
				.flat()
				.map(line => (line as ShortLine | null)?.cells),
		),
	};
	const {lines, outsideLines} = shortTable(result);
	// A terminal wraps each cell in its own column.
	const piecesOf = (format: string, cells: readonly string[]): readonly string[] =>
		format === 'terminal' ? cells.flatMap(cell => cell.split(' ')) : [cells.join()];
	return Object.entries(texts).flatMap(([format, text]) => {
		const letters = lettersOf(text);
		return [...lines, ...outsideLines]
			.filter(
				({cells}) => !piecesOf(format, cells).every(piece => letters.includes(lettersOf(piece))),
			)
			.map(({cells}) => `${format} lacks: ${cells.join(' | ')}`);
	});
}

/** Returns what a proof says against its own records. */
export async function findDepartures(input: ReportInput): Promise<readonly string[]> {
	const {result, network} = input;
	const all = network.workload.services.map(({name}) => name);
	const rows = result.consequences.filter(
		row => row.class !== 'cold-start' && !damagesData(row) && row.status !== 'unclear',
	);
	const screen = terminalSummary(result, {width: 1000, colour: false, reportPath: null});
	const hasGuestColumn = shortTable(result).columns.includes('Guests');
	return [
		...(hasGuestColumn
			? listWholeTable(result).flatMap(line => [...checkLine(line, all), ...checkStops(line, all)])
			: []),
		...rows.flatMap(row => (row.reason === null ? [] : checkSentence(row, row.reason, all))),
		...result.findings.flatMap(({id, failures: [worst], text, quotes}) => {
			const row = rows.find(candidate => candidate.id === worst);
			const [first = ''] = text.split(/\. (?=If|In a|The result)/);
			const isOwn = id.startsWith('failures:') && quotes === undefined;
			return row === undefined || !isOwn ? [] : checkSentence(row, first, all);
		}),
		...rows.flatMap(row => checkCauses(input, row)),
		...checkHeadline(result, all),
		...checkAllClears(result, screen),
		...(await checkFormats(input)),
	];
}

/** A failure's record without what the requirements make of it. */
export const listRecords = ({consequences}: Result): readonly unknown[] =>
	consequences
		.filter(row => row.class !== 'cold-start' && !row.id.startsWith('together:'))
		.map(row => [
			row.id,
			row.stops,
			readRecord(row).toSorted((a, b) => a.name.localeCompare(b.name)),
		]);
