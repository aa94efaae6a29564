/** `ringproof inject FAULT TARGET… KEY=VALUE…`: starts a scenario's fault in a lab of `up`. */
import {EXIT} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import type {CliCommand} from '../command.types.ts';
import {runOption} from '../options/run.ts';

type Options = {readonly run?: string; readonly json?: true};

const EXAMPLES = `
The faults, their targets and their parameters are those of a scenario (docs/reference/scenario-reference.md).
Every fault also takes for=DURATION, after which it ends by itself, and id=NAME for \`ringproof heal\`.

Examples with a live lab:
  ringproof inject partition node:node3
  ringproof inject impairment node:node1 extraDelay=20ms loss=1% id=slow
  ringproof inject node-kill node:node2 for=30s`;

export const injectCommand: CliCommand = (program, terminal) => {
	program
		.command('inject')
		.description('start a fault in a lab')
		.argument('<fault>', 'the kind of fault, such as cable-cut, partition or node-kill')
		.argument('<target...>', 'the target, such as node:node1, and parameters as KEY=VALUE')
		.addOption(runOption())
		.option('--json', 'print the fault as JSON')
		.addHelpText('after', EXAMPLES)
		.run(async (kind: string, words: readonly string[], {run, json}: Options) => {
			const {askLab} = await import('./ask.ts');
			const {faultStep} = await import('./fault-step.ts');
			const {startedText} = await import('./fault-text.ts');
			const fault = await askLab({run, terminal}, 'inject', faultStep(kind, words));
			terminal.out(json ? stableJson(fault, 2) : startedText(fault, run));
			return EXIT.ready;
		});
};
