/** `ringproof explain LOG…`: what happened last night, from the nodes’ logs. */
import type {CliCommand} from '../command.types.ts';
import type {ExplainFlags} from './explain-logs.ts';

const EXAMPLES = `
On each node, write the hours in question to a file, and give all files together; one is enough to begin with:
  journalctl --since "2026-12-17 02:30" --until "2026-12-17 04:00" > pve1.log
Every form of journalctl, syslog, corosync.log and dmesg is read, also compressed, cut short or quoted. Nothing is sent anywhere.

Examples with your own files or nodes:
  ringproof explain pve1.log pve2.log
  ssh pve1 journalctl --since today | ringproof explain -
  ringproof explain logs/ --html outage.html   # the same as a page, with a replay
  ringproof explain logs/ --design cluster.yaml --scenario outage.yaml
  ringproof explain pve1.log --mask            # nodes and addresses renamed, to post it

Exit codes: 0 explained, or nothing was lost · 64 usage · 65 the files are no logs`;

export const explainCommand: CliCommand = (program, terminal) => {
	program
		.command('explain')
		.description('explain a cluster outage from its nodes’ logs')
		.argument('<log...>', 'logs, folders of them, a saved live run, or - for what is piped in')
		.option('--html <file>', 'also write a page with the timeline and a replay')
		.option('--design <file>', 'name the failure in this design that explains the logs')
		.option('--scenario <file>', 'with --design: write a scenario that reproduces the outage')
		.option('--mask', 'replace all names and addresses, and quote no line that was not understood')
		.option('--json', 'print the answer as JSON')
		.addHelpText('after', EXAMPLES)
		.run(async (files: readonly string[], flags: ExplainFlags) => {
			const {explainLogs} = await import('./explain-logs.ts');
			return explainLogs(files, flags, terminal);
		});
};
