/** `ringproof doctor`: tries a small lab, and says what the Docker host lacks and which command fixes that. */
import {EXIT} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import type {CliCommand} from '../command.types.ts';
import {canRunLabs, formatMachineFindings} from './findings-text.ts';

const EXAMPLES = `
Examples for live labs:
  ringproof doctor
  ringproof doctor --json

Exit codes: 0 live labs can run here · 69 they cannot`;

export const doctorCommand: CliCommand = (program, terminal) => {
	program
		.command('doctor')
		.description('try a small live lab, and suggest fixes where that fails')
		.option('--json', 'print one JSON object')
		.addHelpText('after', EXAMPLES)
		.run(async ({json}: {json?: true}) => {
			const {examine} = await import('./machine.ts');
			const findings = await examine();
			const live = canRunLabs(findings);
			terminal.out(json ? stableJson({findings, live}, 2) : formatMachineFindings(findings));
			return live ? EXIT.ready : EXIT.unavailable;
		});
};
