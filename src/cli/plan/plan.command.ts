/** `ringproof plan DESIGN …`: whether planned work is safe, and its steps. */
import {Option} from 'commander';
import type {PlanFlags} from './plan-design.ts';
import {withApiOptions} from '../collect/api-options.ts';
import type {CliCommand} from '../command.types.ts';
import {designArgument} from '../options/design.ts';

const EXAMPLES = `
This command is experimental, because no real Proxmox VE has run a plan. Read each command before you paste it.

Yes means that an orderly stop keeps quorum and storage, and that the guests have room. Before each migration,
a step asks Proxmox VE whether it is possible. A part is a server, switch, cable, power feed, array or site, by its name in the design.
The command changes nothing on any cluster.

Examples:
  ringproof plan --stop node2
  ringproof plan --stop node2 --down node3
  ringproof plan --rolling nodes -o update.html
  ringproof plan --shutdown --format scenario -o shutdown.yaml

Examples with your own files or nodes:
  ringproof plan --stop switch1 --ssh root@pve1 root@pve2 root@pve3
  ringproof plan three-nodes.yaml four-nodes.yaml -o runbook.md

Exit codes: 0 yes · 1 no · 2 cannot tell · 64 usage · 65 invalid input · 69 SSH or the API failed`;

const collect = (name: string, names: readonly string[] = []): readonly string[] => [
	...names,
	name,
];

export const planCommand: CliCommand = (program, terminal) => {
	const command = program
		.command('plan')
		.description(
			'check whether a stop, an update or a change is safe, and list its steps (experimental)',
		)
		.addArgument(designArgument())
		.argument('[new]', 'the design that the cluster is to become')
		.option('--stop <part>', 'may this be stopped now? (repeat for several at once)', collect)
		.addOption(
			new Option('--rolling <what>', 'reboot one after the other').choices(['nodes', 'switches']),
		)
		.option('--shutdown', 'shut everything down, and start it again')
		.option('--down <part>', 'this is down already (repeatable)', collect)
		.option(
			'--report <file...>',
			'read what is already down from `pvereport` output, or a folder of it',
		)
		.option('--ssh <host...>', 'read it from running nodes, such as root@pve1')
		.option('--ssh-config <file>', 'an ssh_config to use instead of your own');
	withApiOptions(command)
		.option('--simulate', 'run the steps in the simulator (default: wherever timers decide)')
		.option('--no-simulate', 'answer by the forecast alone')
		.addOption(
			new Option(
				'--format <format>',
				'`scenario` is for `prove`; `html` is a page to print',
			).choices(['text', 'markdown', 'html', 'scenario', 'json']),
		)
		.addOption(new Option('--json', 'the same as --format json').conflicts('format'))
		.option('-o, --output <file>', 'write to this file; its extension sets the default format')
		.addHelpText('after', EXAMPLES)
		.run(async (design: string, next: string | undefined, flags: PlanFlags) => {
			const {planDesign} = await import('./plan-design.ts');
			return planDesign([design, next], flags, terminal);
		});
};
