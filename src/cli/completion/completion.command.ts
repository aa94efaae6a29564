/** `ringproof completion SHELL`: a script with which a shell completes commands, options and their values. */
import {Argument} from 'commander';
import {EXIT} from '../../core/errors.ts';
import {completionScript, SHELLS, type Shell} from './completion-script.ts';
import type {CliCommand} from '../command.types.ts';

const EXAMPLES = `
Examples for each shell:
  ringproof completion bash > /etc/bash_completion.d/ringproof
  ringproof completion zsh > "\${fpath[1]}/_ringproof"
  ringproof completion fish > ~/.config/fish/completions/ringproof.fish`;

export const completionCommand: CliCommand = (program, terminal) => {
	program
		.command('completion')
		.description('print the completion script for a shell')
		.addArgument(new Argument('<shell>', 'which shell').choices(SHELLS))
		.addHelpText('after', EXAMPLES)
		.run((shell: Shell) => {
			terminal.out(completionScript(program, shell));
			return Promise.resolve(EXIT.ready);
		});
};
