/** The verdict with which an import ends: the forecast's, or the simulator's once every question is answered. */
import {joined} from '../../core/text.ts';
import {scoreWords} from '../../report/words.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {foundNoFlaw, listOpenFindings} from '../../judge/scoring/findings/read.ts';
import {check} from '../../app/check/check.ts';
import {startWorkers} from '../../workers/worker-pool.ts';
import {awaitedEntries} from '../../judge/scoring/unconfirmed.ts';
import {specOf} from '../../model/design/load-design.ts';
import {createProgress} from '../text/progress.ts';
import {showProgress} from '../text/show-progress.ts';
import {printResult} from '../text/print-result.ts';
import type {Terminal} from '../text/terminal.ts';
import type {ImportVerdicts} from './import-text.ts';
import {verdictWords} from '../../report/summary/findings.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

/** What `ringproof check` would say first, and what it would say once every assumption is confirmed. */
export function forecastImportVerdicts(text: string, file = 'the design'): ImportVerdicts {
	const {result} = check(text, {file});
	const verdict = `${verdictWords(result)}, ${scoreWords(result)}`;
	if (result.verdict === 'not-ready')
		return {verdict, reason: result.reasons[0] ?? null, ...guessedPurpose(result)};
	if (foundNoFlaw(result) && listOpenFindings(result).length === 0)
		return {verdict, reason: 'No check fails. `ringproof prove` answers the rest.'};
	// Adds `confirmed: true` to each entry `- kind: guessed` under `unconfirmed` that does not have that key yet.
	const confirmed = text.replaceAll(
		/^ {2}- kind: guessed$(?!(?:\n {4}.*)*\n {4}confirmed:)/gm,
		'$&\n    confirmed: true',
	);
	const waitsForAnswer = result.checks.some(({gate, awaits}) => gate && awaits === 'confirmation');
	const ifConfirmed = waitsForAnswer && confirmed !== text ? check(confirmed, {file}).result : null;
	return {
		verdict,
		reason:
			ifConfirmed?.verdict === 'not-ready'
				? `Not ready if the assumptions hold: ${ifConfirmed.reasons[0] ?? ''}`
				: nextStepOf(result),
	};
}

function guessedPurpose({requirements, readyFor}: Result): Pick<ImportVerdicts, 'guess'> {
	const name = requirements.purpose?.name;
	if (readyFor === undefined || name === undefined) return {};
	const others = readyFor.map(purpose => `\`${purpose}\``);
	const better = others.length === 0 ? '' : ` It has no fatal flaw for ${joined(others, 'or')}.`;
	return {guess: `The purpose \`${name}\` is a guess; \`--purpose\` sets it.${better}`};
}

/** Why the verdict is inconclusive: open questions, or only that nothing has been simulated yet. */
function nextStepOf({checks}: Result): string | null {
	const statusOf = (id: CheckId) => checks.find(result => result.id === id)?.status;
	if (statusOf('import-confirmed') === 'unknown')
		return 'The verdict waits for the open questions. Add the files that they name, or answer them: at a terminal, import asks when `--purpose` is left out.';
	return statusOf('required-failures-survived') === 'pass'
		? 'The forecast survives every required failure, and nothing has been simulated yet.'
		: null;
}

/** With nothing left to ask, the simulator gives the verdict. The design is already written, so Ctrl-C loses nothing. */
export async function printImportVerdict(
	text: string,
	file: string,
	terminal: Terminal,
): Promise<void> {
	const {prove} = await import('../../app/prove/prove.ts');
	terminal.restartClock?.();
	const onProgress = showProgress(createProgress(terminal, {quiet: false}));
	const {result} = await prove(text, {
		file,
		onProgress,
		workers: setting => startWorkers(setting, null),
	});
	printResult(result, {terminal, quiet: false, reportPath: null});
}

export function isImportAnswered(text: string): boolean {
	const {result} = check(text);
	return (
		result.verdict !== 'not-ready' &&
		awaitedEntries(specOf(text).unconfirmed ?? [], result).length === 0
	);
}
