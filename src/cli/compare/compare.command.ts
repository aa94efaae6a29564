/** `ringproof compare A B`: two designs side by side, check by check. */
import {Option} from 'commander';
import type {CliCommand} from '../command.types.ts';
import type {CompareFlags} from './compare-designs.ts';
import {seedOption} from '../options/seed.ts';

const EXAMPLES = `
Each side is a design file, which is tested in the simulator first, or the folder of a saved run.

Examples:
  ringproof init --like two-nodes-and-a-pi -o other.yaml
  ringproof compare cluster.yaml other.yaml
  ringproof compare cluster.yaml other.yaml --static   # by the forecast alone
  ringproof compare cluster.yaml other.yaml -o quotes.html   # one page to hand over
  ringproof compare reports/runs/latest cluster.yaml --json

Exit codes: 0 the second is at least as ready as the first · 1 it is less ready · 2 both are inconclusive
            64 usage · 65 invalid design`;

export const compareCommand: CliCommand = (program, terminal) => {
	program
		.command('compare')
		.description('compare two designs or runs: which is better, why, and at what price')
		.argument('<first>', 'a design file or a run folder')
		.argument('<second>', 'the design file or run folder to compare it with')
		.option('--static', 'compare the design files only, without the simulator')
		.addOption(seedOption())
		.option('--all', 'also show what is the same on both sides')
		.addOption(
			new Option(
				'--format <format>',
				'`html` and `markdown` give a one-page summary for the buyer',
			).choices(['terminal', 'markdown', 'html', 'json']),
		)
		.addOption(new Option('--json', 'the same as --format json').conflicts('format'))
		.option('-o, --output <file>', 'write to this file; its extension sets the default format')
		.option('--quiet', 'hide progress')
		.addHelpText('after', EXAMPLES)
		.run(async (first: string, second: string, flags: CompareFlags) => {
			const {compareDesigns} = await import('./compare-designs.ts');
			return compareDesigns([first, second], flags, terminal);
		});
};
