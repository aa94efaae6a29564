/** `ringproof import FILE…`: makes a design of what a cluster's machines say of themselves. */
import {Option} from 'commander';
import {PURPOSES} from '../../model/design/presets/purposes.ts';
import type {CliCommand} from '../command.types.ts';
import type {ImportFlags} from './import-files.ts';
import {FILES_TO_READ, withApiOptions} from '../collect/api-options.ts';

const EXAMPLES = `
Run \`(pvereport; tail -vn+1 /etc/pve/ha/*.cfg) > NODE.txt\` on every Proxmox VE node and import all of them together.
One is enough to begin with.
A corosync.conf or /etc/network/interfaces by itself works too, and so does a folder of such files.
Passwords and keys are not copied. What had to be guessed is listed in the design, under \`unconfirmed\`.
At a terminal, import asks about it and ends with the verdict. With \`--purpose\` and \`--switches\` it asks nothing.

Only \`lldpctl\` shows your switches. Without it, import asks once at a terminal; \`--switches\` answers ahead.
\`2\` means two switches, with each bond and the corosync links split between them. An LACP bond across two means MLAG.
\`stack:2\` is for stacked switches, \`core=eno1\` names a switch, and \`pve1.eno1\` is the NIC of one node.

Examples with your own files or nodes:
  ringproof import pve1.txt pve2.txt pve3.txt -o cluster.yaml
  ringproof import reports/ --switches eno1,ens1f0/eno2,ens1f1 -o cluster.yaml
  ringproof import reports/ > cluster.yaml
  ringproof import --ssh root@pve1 --ssh root@pve2 --measure -o cluster.yaml
  ringproof import --api https://pve1:8006 --token-file token -o cluster.yaml

Exit codes: 0 a design was written · 64 usage · 65 no cluster in the files · 69 SSH or the API failed`;

export const importCommand: CliCommand = (program, terminal) => {
	withApiOptions(program.command('import'))
		.description('create a design from a running cluster’s reports and configuration files')
		.argument('[file...]', FILES_TO_READ)
		.option('-o, --output <file>', 'write the design to this file')
		.option(
			'--switches <answer>',
			'which NICs go to which switch: 1, 2, or such as eno1,eno3/eno2,eno4',
		)
		.addOption(
			new Option('--purpose <name>', 'what the cluster is for; import asks at a terminal').choices(
				Object.keys(PURPOSES),
			),
		)
		.option('--ssh <host...>', 'read from running nodes, such as root@pve1')
		.option(
			'--measure',
			'with --ssh: have the nodes ping each other and try multicast over each network',
		)
		.option('--ssh-config <file>', 'an ssh_config to use instead of your own')
		.option('--json', 'print the design, questions and findings as JSON')
		.addHelpText('after', EXAMPLES)
		.run(async (files: readonly string[], flags: ImportFlags) => {
			const {importFilesTo} = await import('./import-files.ts');
			return importFilesTo(files, flags, terminal);
		});
};
