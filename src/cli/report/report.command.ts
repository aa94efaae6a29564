/** `ringproof report RUN`: renders a saved run again, in any format, without running anything. */
import {Option} from 'commander';
import {EXIT} from '../../core/errors.ts';
import type {CliCommand} from '../command.types.ts';

/** The formats by name; a test compares them with the registry, which is too heavy to load for a help text. */
export const FORMAT_NAMES = [
	'html',
	'markdown',
	'junit',
	'json',
	'sarif',
	'github',
	'csv',
	'failures',
	'badge',
	'order',
] as const;

type Options = {
	readonly format: (typeof FORMAT_NAMES)[number] | 'terminal';
	readonly verbose?: boolean;
	readonly output?: string;
	readonly force?: boolean;
	readonly exploration?: string;
};

const EXAMPLES = `
Examples:
  ringproof report reports/runs/latest --format markdown
  ringproof report reports/runs/latest --format github   # in a job of GitHub Actions
  ringproof report reports/runs/latest --format failures -o failures.csv
  ringproof explore --depth 1
  ringproof report reports/runs/latest --format html --exploration reports/runs/latest-exploration -o all.html`;

export const reportCommand: CliCommand = (program, terminal) => {
	program
		.command('report')
		.description('render a saved run in another format')
		.argument(
			'<run>',
			'run folder, such as reports/runs/latest, or the saved output of `what-if --json`',
		)
		.addOption(
			new Option('--format <format>', 'what to write')
				.choices(['terminal', ...FORMAT_NAMES])
				.default('terminal'),
		)
		.option(
			'--exploration <folder>',
			'include the results of `ringproof explore` in the HTML report',
		)
		.option('--verbose', 'terminal format: list every failure and check, and skipped scenarios')
		.option('-o, --output <file>', 'write to this file')
		.addHelpText('after', EXAMPLES)
		.run(async (run: string, {format, output, exploration, verbose = false, force}: Options) => {
			const {renderSaved} = await import('./render-saved.ts');
			const colour = terminal.outColour && output === undefined;
			const screen = {width: terminal.columns, colour, verbose};
			const text = await renderSaved(run, {format, exploration, screen});
			if (output === undefined) {
				// `out` adds the final line feed back, so the output has the same bytes as the saved file.
				const show = format === 'github' ? terminal.commands : terminal.out;
				show(text.replace(/\n$/, ''));
			} else {
				const {writeOutput} = await import('../runs/write-output.ts');
				await writeOutput(output, text, {
					command: 'report',
					format: format === 'terminal' ? 'text' : format,
					force,
					terminal,
				});
			}
			return EXIT.ready;
		});
};
