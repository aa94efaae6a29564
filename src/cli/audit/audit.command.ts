/** `ringproof audit DESIGN`: whether the running cluster, or the delivered hardware, matches the design that was proven. */
import type {AuditFlags} from './flags.types.ts';
import type {CliCommand} from '../command.types.ts';
import {designArgument} from '../options/design.ts';
import {FILES_TO_READ, withApiOptions} from '../collect/api-options.ts';

const EXAMPLES = `
Compares everything that \`import\` reads: interfaces, corosync, routing, tunnels, storage and guests.
Link speeds need \`ethtool\`, and cabling needs \`lldpctl\`. Server names must match.

\`--measure\` is the acceptance test instead, and needs no cluster yet: round trips, loss, MTU, link speeds,
bonds, cabling, error counters and clocks. It installs and changes nothing.

Examples with your own files or nodes:
  ringproof audit cluster.yaml pve1.txt pve2.txt pve3.txt
  ringproof audit cluster.yaml reports/ --json
  ringproof audit cluster.yaml --api https://pve1:8006 --token-file token
  ringproof audit cluster.yaml --ssh root@pve1 root@pve2 root@pve3 --measure -o acceptance.html

Exit codes: 0 no relevant difference · 1 a difference or defect that affects the verdict
  2 something could not be compared or measured · 64 usage · 65 invalid input · 69 SSH or the API failed`;

export const auditCommand: CliCommand = (program, terminal) => {
	withApiOptions(program.command('audit'))
		.description('compare a running cluster with the design that was proven')
		.addArgument(designArgument())
		.argument('[file...]', FILES_TO_READ)
		.option('--ssh <host...>', 'read from running nodes, such as root@pve1')
		.option('--ssh-config <file>', 'an ssh_config to use instead of your own')
		.option('--measure', 'with --ssh: test the hardware and the network against the design')
		.option('--load', 'with --measure: also fill the networks with iperf3, unless HA is armed')
		.option('-o, --output <file>', 'with --measure: write the page to sign, as HTML')
		.option(
			'--write-design <file>',
			'with --measure: copy the design, with the measured pings and speeds',
		)
		.option('--json', 'print the result as JSON')
		.addHelpText('after', EXAMPLES)
		.run(async (design: string, files: readonly string[], flags: AuditFlags) => {
			const {auditDesign} = await import('./audit-design.ts');
			return auditDesign({...flags, design, files}, terminal);
		});
};
