/** Runs `what-if` with the given words and flags. */
import {runWhatIf} from '../../app/what-if/what-if.ts';
import {formatCommand} from '../../core/design-commands.ts';
import {EXIT, ifRefused} from '../../core/errors.ts';
import {requireWritable} from '../../core/files/write.ts';
import {shellLine} from '../../core/shell-line.ts';
import {stableJson} from '../../core/stable-json.ts';
import {visibleLine} from '../../core/visible.ts';
import {engineOf} from '../engines.ts';
import {showImageBuild} from '../image-build.ts';
import {interruptible} from '../interruption.ts';
import type {WhatIfFlags} from '../options/flags.types.ts';
import {readDesign, withNotesShown} from '../runs/read-design.ts';
import {createProgress} from '../text/progress.ts';
import {showProgress} from '../text/show-progress.ts';
import type {Terminal} from '../text/terminal.ts';
import {readFaults, splitOffDesign} from './read-words.ts';
import {whatIfText} from '../../report/what-if.ts';

export async function askWhatIf(
	words: readonly string[],
	flags: WhatIfFlags,
	terminal: Terminal,
): Promise<number> {
	const {engine, seed, json = false, verbose = false, save, out, force} = flags;
	const {file, rest} = await splitOffDesign(words);
	const faults = readFaults(rest);
	if (flags.find !== undefined) {
		const {askForBorders} = await import('../find/ask-for-borders.ts');
		return askForBorders({files: [file], path: flags.find, faults}, flags, terminal);
	}
	const design = withNotesShown(await readDesign(file, undefined, flags.set), terminal);
	if (out !== undefined) {
		await requireWritable(out);
	}
	return interruptible(terminal, async guard => {
		const progress = createProgress(terminal, {
			quiet: engine === 'simulator' && !terminal.interactive,
		});
		const answerFirst = () => printSimulated({design, faults, seed, verbose}, terminal);
		const build = showImageBuild({guard, progress, canSimulate: true, answerFirst});
		const {answer, found, labFiles} = await runWhatIf(design, faults, {
			seed,
			engine: engineOf(engine, guard, build),
			signal: guard.signal,
			onProgress: showProgress(progress),
			command: shellLine([
				'ringproof',
				'what-if',
				file,
				...rest,
				'--engine',
				engine,
				'--seed',
				String(seed),
			]),
		});
		const screen = {width: terminal.columns, colour: terminal.outColour, verbose};
		terminal.out(json ? stableJson(answer, 2) : whatIfText(found.design.network, answer, screen));
		if (save !== undefined) {
			const {writeOutput} = await import('../runs/write-output.ts');
			await writeOutput(save, answer.test, {
				command: 'what-if',
				format: 'scenario',
				force,
				terminal,
			});
			terminal.err(
				visibleLine(
					`Run the test: ${formatCommand('prove', design)} ${shellLine(['--scenario', save, '--engine', engine])}`,
				),
			);
		}
		if (out !== undefined) {
			const {conclude} = await import('../../app/prove/conclude.ts');
			const {keepRun} = await import('../runs/run-folder.ts');
			const inputs = [{path: 'inputs/what-if.yaml', text: answer.test}];
			const folder = await keepRun(conclude(found), out, {labFiles: [...labFiles, ...inputs]});
			terminal.err(visibleLine(`The run is saved in ${folder}.`));
		}
		return EXIT.ready;
	});
}

type Question = {
	readonly design: Parameters<typeof runWhatIf>[0];
	readonly faults: Parameters<typeof runWhatIf>[1];
} & Pick<WhatIfFlags, 'seed'> & {readonly verbose: boolean};

/** Prints the simulator's answer beside the progress, unless only a live lab can run the faults. */
async function printSimulated({design, faults, seed, verbose}: Question, terminal: Terminal) {
	const simulated = await runWhatIf(design, faults, {seed}).catch(ifRefused(null));
	if (simulated !== null) {
		const screen = {width: terminal.columns, colour: false, verbose};
		terminal.err(whatIfText(simulated.found.design.network, simulated.answer, screen));
	}
}
