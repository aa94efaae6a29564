/** `ringproof advise DESIGN`: which changes make a design ready, and what they repair, cost and weaken. */
import type {AdviseFlags} from './advise-design.ts';
import type {CliCommand} from '../command.types.ts';
import {designArgument} from '../options/design.ts';
import {upTo} from '../options/counts.ts';
import {maxRttOption} from '../options/max-rtt.ts';
import {COUNT_LIMITS} from '../runs/limits.ts';
import {seedOption} from '../options/seed.ts';

const EXAMPLES = `
It looks for changes that fix each failure that is not survived and each failed mandatory check. It forecasts their
combinations, tests up to three in the simulator, and shows these with what you have to buy.

Examples:
  ringproof advise
  ringproof advise --apply better.yaml   # the first suggestion, comments kept
  ringproof advise --json > advice.json

Exit codes: 0 the design is ready, or a suggestion makes it ready · 1 none does · 64 usage · 65 invalid design`;

export const adviseCommand: CliCommand = (program, terminal) => {
	program
		.command('advise')
		.description('suggest the smallest changes that make a design ready')
		.addArgument(designArgument())
		.option('--apply <file>', 'write the design with a suggestion applied to this file')
		.option(
			'--choose <number>',
			'the suggestion to show as a patch and to apply (default: 1)',
			upTo(3),
		)
		.option('--alone', 'try single changes only')
		.option('--pull-request', 'also print the lines that accept its drawbacks against a baseline')
		.addOption(maxRttOption())
		.addOption(seedOption())
		.option(
			'--workers <threads>',
			'worker threads (default: one per core)',
			upTo(COUNT_LIMITS.workers),
		)
		.option('--json', 'print the advice as JSON')
		.option('--quiet', 'hide progress')
		.addHelpText('after', EXAMPLES)
		.run(async (file: string, flags: AdviseFlags) => {
			const {adviseDesign} = await import('./advise-design.ts');
			return adviseDesign(file, flags, terminal);
		});
};
