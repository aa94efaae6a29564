/** What has to hold of any result, so that its parts give one answer. */
import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../../src/core/group-by.ts';
import {
	type Finding,
	foundNoFlaw,
	listOpenFindings,
	isFatal,
} from '../../../../src/judge/scoring/findings/read.ts';
import type {Result} from '../../../../src/judge/scoring/result.types.ts';

import {answersOf} from '../../../../src/report/summary/answers.ts';
import {listWholeTable} from '../../../report/_support/whole-table.ts';
import {findUnreportedFindings} from '../../../report/_support/unreported-findings.ts';
import {terminalSummary} from '../../../../src/report/terminal.ts';
import {shortTable} from '../../../../src/report/summary/short-table.ts';
import type {Row} from '../../../../src/outcome/row.schema.ts';
import {consequenceIn, countIn} from '../../../_support/topics.ts';
import {idsOf} from '../../../../src/outcome/disruptions.ts';
import {guestsWith} from '../../../../src/outcome/fates.ts';
import type {Topic} from '../../../../src/outcome/outcome.types.ts';
import {briefCauseOf} from '../../../../src/outcome/root-causes.ts';
import {
	damagesData,
	freezesCluster,
	isOfOwnUsers,
	staysDown,
} from '../../../../src/outcome/severity.ts';

/** The names of the properties that do not hold. */
export function contradictionsIn(result: Result): readonly string[] {
	return Object.entries(PROPERTIES).flatMap(([name, holds]) => (holds(result) ? [] : name));
}

function has(row: Row, topic: Topic, ...consequences: string[]): boolean {
	const disruptions = row.outcome.disruptions.filter(entry => !isOfOwnUsers(entry));
	return consequences.includes(consequenceIn({outcome: {...row.outcome, disruptions}}, topic));
}

const passes = ({checks}: Result, id: string): boolean =>
	checks.some(check => check.id === id && check.status === 'pass');

const blocks = ({checks}: Result, id: string): boolean =>
	checks.some(check => check.id === id && check.status === 'fail' && check.gate);

const QUORUM_GATES = [
	'outage-after-fault',
	'token-vs-watchdog',
	'token-vs-stalls',
	'consensus-vs-token',
	'packet-loss',
	'multicast-where-needed',
	'broadcast-loops',
	'ring-and-storage',
];

const GUEST_GATES = [
	'outage-after-fault',
	'path-mtu',
	'service-away-after-fault',
	'capacity-with-one-node-down',
	'disks-fit',
];

const answerTo = (result: Result, id: string) => answersOf(result).find(answer => answer.id === id);

/** An answer's exceptions are these rows, and one that has a tick has none of them. */
function counts(result: Result, id: 'quorum' | 'guests', isLost: (row: Row) => boolean): boolean {
	const answer = result.answers[id];
	const lost = result.consequences.filter(isLost).map(row => row.id);
	return (
		answer === undefined ||
		(String(answer.exceptions) === String(lost) && (answer.mark !== 'pass' || lost.length === 0))
	);
}

const storedAnswers = ({answers}: Result) =>
	Object.values(answers).filter(answer => answer !== undefined);

/** The words that may stand beside a tick. Any other has another mark. */
const GOOD_WORDS = ['below 2 ms', 'holds', 'none', 'keep running', 'pause', 'restart'];

const MARKS = ['pass', 'accepted', 'unknown', 'risk', 'fail'];

const screenOf = (result: Result): string =>
	terminalSummary(result, {width: 80, colour: false, reportPath: null});

const hasSilentCost = ({silentFailures}: Result): boolean => silentFailures.length > 0;

const PROPERTIES: Readonly<Record<string, (result: Result) => boolean>> = {
	'the verdict follows from the findings': result => {
		const states = new Set(result.findings.map(({state}) => state));
		return states.has('blocks') || foundNoFlaw(result)
			? ['not-ready', 'inconclusive'].includes(result.verdict)
			: result.verdict === (states.has('to-decide') ? 'ready-with-risks' : 'ready');
	},
	'a failed mandatory check makes it not ready': ({checks, verdict}) =>
		checks.some(({gate, status}) => gate && status === 'fail') === (verdict === 'not-ready'),
	'the findings cost what the score lacks': result => {
		const costs = result.findings.map(({scoreCost = NaN}) => scoreCost);
		// Each figure is rounded to a tenth.
		return Math.abs(100 - result.score - sum(costs)) <= 0.051 * (costs.length + 1);
	},
	'an open question or a risk never scores 100': result =>
		Math.round(result.score) < 100 ||
		(listOpenFindings(result).length === 0 &&
			answersOf(result).every(({tone}) => tone !== 'unknown')),
	'a finding without an answer says what settles it': result =>
		result.findings.every(({unanswered, remedy}) => unanswered !== true || remedy !== null),
	'no finding or failure is there twice': result =>
		[result.findings.map(({id}) => id), result.findings.flatMap(({failures}) => failures)].every(
			ids => [...groupBy(ids, id => id).values()].every(({length}) => length === 1),
		),
	'a check is in a finding exactly if it did not pass': result =>
		result.checks.every(
			({id, status}) =>
				['fail', 'unknown'].includes(status) ===
				result.findings.some(({checks}) => checks.includes(id)),
		),
	'what stays down or frozen is in a finding, and has no tick': result =>
		listWholeTable(result).every(
			({rows, tone}) =>
				!rows.some(row => staysDown(row) || freezesCluster(row)) ||
				(tone !== 'pass' &&
					rows.every(({id}) => result.findings.some(({failures}) => failures.includes(id)))),
		),
	'only the owner accepts, and is asked to buy nothing for it': result =>
		result.findings.every(
			({state, remedy, toBuy, accepted}) =>
				state !== 'accepted' ||
				((remedy === null || toBuy?.length === 0) &&
					(accepted?.by === 'design' || result.readyFor === undefined)),
		),
	'the answer on quorum counts the rows': result =>
		counts(result, 'quorum', row => has(row, 'quorum', 'frozen', 'corrupts')),
	'the answer on users counts the rows': result =>
		counts(
			result,
			'guests',
			row =>
				has(row, 'users', 'down', 'corrupts') ||
				// A row can be violated by its quorum or storage alone, while its guests are back in time.
				(has(row, 'users', 'interrupted') &&
					row.outcome.disruptions.some(
						({subject, mark}) => subject === 'guest' && mark === 'not-allowed',
					)),
		),
	'the marks of the answers are no worse than the verdict': result =>
		answersOf(result).every(
			({tone}) =>
				(tone !== 'fail' || result.verdict === 'not-ready') &&
				(tone !== 'risk' || result.verdict !== 'ready'),
		),
	'no check denies a single point of failure that is to act on': result => {
		const open = new Set(listOpenFindings(result).flatMap(({failures}) => failures));
		const stopsMore = (row: Row): boolean =>
			has(row, 'quorum', 'frozen') || has(row, 'storage', 'down');
		return (
			!passes(result, 'single-points-of-failure') ||
			!result.consequences.some(
				row => open.has(row.id) && row.class !== 'cold-start' && stopsMore(row),
			)
		);
	},
	'no check says that quorum or storage always holds where a failure takes it': result =>
		(
			[
				['quorum-through-every-single-failure', 'quorum', 'frozen'],
				['storage-through-every-single-failure', 'storage', 'down'],
			] as const
		).every(([id, topic, harm]) => {
			const isLost = result.consequences.some(
				row => row.class !== 'cold-start' && has(row, topic, harm),
			);
			const {title = ''} = result.checks.find(check => check.id === id) ?? {};
			return !passes(result, id) || !isLost || title.includes('required');
		}),
	'an answer has no tick where a finding on its question blocks or is to decide': result =>
		answersOf(result).every(
			({id, tone}) =>
				tone !== 'pass' ||
				listOpenFindings(result).every(
					({questions, unanswered, state, failures}) =>
						!(questions as readonly string[]).includes(id) ||
						(id === 'quorum' && answerTo(result, 'split-brain')?.tone !== 'pass') ||
						unanswered === true ||
						(state !== 'blocks' && failures.length > 0),
				),
		),
	'what is not ready has an answer without a tick, unless only its privacy is at stake': result => {
		const answers = answersOf(result);
		const blocking = result.findings.filter(isFatal);
		return (
			blocking.every(({id}) => id === 'ring-on-public-network') ||
			answers.length < 4 ||
			answers.some(({tone}) => tone === 'fail' || tone === 'unknown')
		);
	},
	'quorum has no tick where a mandatory check says that it is lost': result =>
		answerTo(result, 'quorum')?.tone !== 'pass' || !QUORUM_GATES.some(id => blocks(result, id)),
	'no restart is promised where a mandatory check says that guests stall or stay away': result =>
		!/\brestart (within|in)\b/i.test(answerTo(result, 'users')?.text ?? '') ||
		!GUEST_GATES.some(id => blocks(result, id)),
	'no symptom has a finding of its own beside the check that explains it': result => {
		const open = listOpenFindings(result).filter(({unanswered}) => unanswered !== true);
		const speaks = (id: string): boolean => open.some(finding => finding.id === id);
		const formation = result.checks.find(({id}) => id === 'cluster-forms');
		return [
			speaks('qdevice-reachable') &&
				open.some(({id, cause}) => id !== 'qdevice-reachable' && cause === 'qdevice-path'),
			speaks('outage-after-fault') && ['switching-vs-watchdog', 'token-vs-watchdog'].some(speaks),
			speaks('cluster-forms') &&
				['unknown', 'loop'].includes(String(formation?.values['cause'])) &&
				['token-vs-stalls', 'broadcast-loops', 'packet-loss'].some(speaks),
		].every(isApart => !isApart);
	},
	'the screen tells every blocker and every risk': result =>
		findUnreportedFindings(screenOf(result), result).length === 0,
	'no finding names a scenario by its id, a seed or knet': result => {
		const ids = result.scenarios.map(({id}) => id).filter(id => id.includes('-'));
		return listOpenFindings(result).every(
			({text}) => !/\b(seeds?|knet)\b/.test(text) && ids.every(id => !text.includes(id)),
		);
	},
	'a restart is promised only if the loss of every node ends in one': result =>
		!/\brestart (within|in)\b/i.test(result.answers.guests?.text ?? '') ||
		/\((no HA|local disk)( or [^)]*)?\)/.test(result.answers.guests?.text ?? '') ||
		result.consequences.every(row => row.part !== 'node' || !has(row, 'users', 'down', 'corrupts')),
	'latency has a tick only if every range of the active link ends below 2 ms': ({answers}) => {
		const {mark, idle, loaded, afterFailure} = answers.latency ?? {};
		return (
			mark !== 'pass' ||
			[idle, loaded, afterFailure].every(range => !range || (range.highMs ?? Infinity) < 2)
		);
	},
	'only a yes has a tick, unless a part does worse with its links up': result =>
		storedAnswers(result).every(({state, mark, text}) =>
			state === 'partly' && mark === 'pass'
				? hasSilentCost(result) && text.includes('links down')
				: (state === 'yes') === (mark === 'pass'),
		),
	'no word contradicts its mark': result =>
		answersOf(result).every(
			({id, tone, word}) =>
				(GOOD_WORDS.includes(word) === (tone === 'pass') ||
					(id === 'latency' && result.storageLatency?.state === 'partly')) &&
				(word !== 'unknown' || tone === 'unknown') &&
				/\((allowed|accepted)\)| in part$/.test(word) === (tone === 'accepted' && id !== 'latency'),
		),
	'the stored texts are those that a saved run shows': result => {
		const shown = answersOf(result).map(({text}) => text);
		return storedAnswers(result).every(({text}) => shown.join(' ').includes(text));
	},
	'quorum and split brain together are no better than the stored answer': result =>
		Math.max(
			...['quorum', 'split-brain'].map(id => MARKS.indexOf(answerTo(result, id)?.tone ?? '')),
		) >= MARKS.indexOf(result.answers.quorum?.mark ?? ''),
	'a tick stands beside no loss of guests or quorum': result =>
		shortTable(result).lines.every(
			({tone, cells}) =>
				tone !== 'pass' ||
				!/\b(stops?|down|unreachable|lost|unknown|risk)\b/.test(
					cells
						.slice(1)
						.join()
						.replaceAll(/replication stops|backups stop/g, ''),
				),
		),
	'only guests without HA are said to have none': result =>
		result.consequences
			.flatMap(row =>
				idsOf(
					guestsWith(row, 'stopped').filter(entry => briefCauseOf(entry, row) === 'not-restarted'),
				),
			)
			.every(
				name => result.subjects.guests.find(guest => guest.name === name)?.highlyAvailable !== true,
			),
	'an answer says “links down” only if a row has a cost with its links up': result =>
		hasSilentCost(result) || storedAnswers(result).every(({text}) => !text.includes('links down')),
	'a design with an unknown answer is not plainly ready': result =>
		result.verdict !== 'ready' ||
		(storedAnswers(result).every(({mark}) => mark !== 'unknown') &&
			result.answers.guests?.isAccessUnchecked !== true),
	'no answer rules out a split brain in which both sides keep quorum': ({answers, consequences}) =>
		answers.quorum?.splitBrain !== 'ruled-out' ||
		!consequences.some(
			row => row.cause === 'split-brain' && has(row, 'quorum', 'frozen', 'corrupts'),
		),
	'the answer on guests says so exactly if their users’ access was not checked': ({
		answers,
		findings,
	}) =>
		(answers.guests?.text ?? '').includes('no guest network') ===
		findings.some(({id}) => id === 'gap:guest-network'),
	'an answer has a cause and no command': result =>
		answersOf(result).every(
			({word, cause}) =>
				(cause !== '' || word === 'none') && !/ringproof |ping -|undefined|null/.test(cause),
		),
	'an answer names only findings that the result has, and one if it blocks or is to decide':
		result =>
			storedAnswers(result).every(
				({mark, findings}) =>
					findings.every(id => result.findings.some(finding => finding.id === id)) &&
					(findings.length > 0 || (mark !== 'fail' && mark !== 'risk')),
			),
	'no cable or switch blocks while the purpose accepts a failure that stops as many guests':
		result => {
			const rowsOf = (isChosen: (finding: Finding) => boolean): Row[] => {
				const ids = result.findings.filter(isChosen).flatMap(({failures}) => failures);
				return result.consequences.filter(({id}) => ids.includes(id));
			};
			const stopped = (row: Row): number =>
				consequenceIn(row, 'users') === 'down' ? countIn(row, 'users') : 0;
			const accepted = rowsOf(({accepted: who}) => who?.by === 'purpose').filter(
				row => row.demand === 'accept',
			);
			// Every purpose promises that a node may fail, and none accepts damaged data.
			return rowsOf(isFatal)
				.filter(row => /^(cable|switch|uplink):/.test(row.id) && !damagesData(row))
				.every(row =>
					accepted.every(other => stopped(other) === 0 || stopped(other) < stopped(row)),
				);
		},
	'the terminal has 80 columns, and cuts no sentence': result =>
		terminalSummary(result, {
			width: 80,
			colour: false,
			reportPath: 'reports/runs/latest/report.html',
		})
			.split('\n')
			.every(
				line =>
					(line.length <= 80 || /^ *`ringproof ping [^`]*`\S?$/.test(line)) && !line.endsWith('…'),
			),
};
