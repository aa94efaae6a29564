/** `ringproof ps`: the Docker daemon's labs, with their devices and attached containers. */
import {EXIT} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import type {CliCommand} from '../command.types.ts';
import {columns} from '../text/columns.ts';

const STATES = {
	detached: 'stays until `down`',
	owned: 'in use',
	dead: 'stale; remove with `down --all`',
} as const;

export const psCommand: CliCommand = (program, terminal) => {
	program
		.command('ps')
		.description('list the labs on this machine')
		.option('--json', 'print one JSON array')
		.addHelpText('after', '\nExamples for live labs:\n  ringproof ps\n  ringproof ps --json')
		.run(async ({json}: {json?: true}) => {
			const {labs} = await (await import('./labs.ts')).openLabs();
			if (json) {
				terminal.out(stableJson(labs, 2));
			} else if (labs.length === 0) {
				terminal.out('No lab is running. `ringproof up DESIGN` starts one.');
			}
			for (const lab of json ? [] : labs) {
				terminal.out(`${lab.run}  ${lab.design}  ${STATES[lab.state]}`);
				terminal.out(
					columns([
						...lab.devices.map(({device, role, state}) => ['  ', device, role, state]),
						...lab.attached.map(({name, device, state}) => [
							'  ',
							name,
							device === null ? 'attached' : `attached to ${device}`,
							state,
						]),
					]),
				);
			}
			return EXIT.ready;
		});
};
