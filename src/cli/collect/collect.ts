/** Collects a running cluster's configuration and state over the API and SSH, for `import`, `audit` and `plan`. */
import {loadNetwork} from '../../app/design/load-network.ts';
import {RingproofError} from '../../core/errors.ts';
import {multicastPlans, multicastScript} from '../../operations/collect/multicast-test.ts';
import {pingPlans, pingScript} from '../../operations/collect/pings.ts';
import {READ_SCRIPT} from '../../operations/collect/read-script.ts';
import {type RunOnHost, reportOf, type Script} from '../../operations/collect/script.ts';
import {importFiles, type InputFile} from '../../operations/import/import.ts';
import {collectApi} from './collect-api.ts';
import {indented, sshAsker} from './ssh.ts';
import type {ApiFlags} from './api-options.ts';
import type {Terminal} from '../text/terminal.ts';

export type NodeFlags = ApiFlags & {
	readonly ssh?: readonly string[];
	readonly sshConfig?: string;
};

type Wanted = NodeFlags & {
	/** Whether the nodes ping each other. */
	readonly measure?: boolean;
	/** A node that does not answer may be the one that is down. Then only the failure of all is an error. */
	readonly mayBeDown?: boolean;
};

type Reading = {readonly host: string; output: string};

/** Returns what the API and the nodes report, as files to import. It prints the commands before it runs them over SSH. */
export async function askNodes(wanted: Wanted, terminal: Terminal): Promise<readonly InputFile[]> {
	const {ssh: hosts = [], measure = false, mayBeDown = false} = wanted;
	const fromApi = await collectApi(wanted);
	if (hosts.length === 0) return fromApi;
	const {text, limitSeconds} = READ_SCRIPT;
	terminal.err(`Reads from ${hosts.join(', ')}, and changes nothing there:\n${indented(text)}`);
	const ask = sshAsker({sshConfig: wanted.sshConfig}, terminal);
	const failures = new Map<string, RingproofError>();
	const readings = await Promise.all(
		hosts.map(async host => {
			const output = await ask(host, text, limitSeconds).catch((error: unknown) => {
				if (!(error instanceof RingproofError)) throw error;
				failures.set(host, error);
				return '';
			});
			return {host, output};
		}),
	);
	const [failure] = hosts.flatMap(host => failures.get(host) ?? []);
	if (failure !== undefined && (!mayBeDown || hosts.every(host => failures.has(host))))
		throw failure;
	if (measure) await measureBetween(readings, ask, terminal);
	const reports = readings.flatMap(reading => {
		const problem = failures.get(reading.host)?.problems[0]?.message;
		return problem === undefined ? filesOf(reading) : {name: nameOf(reading), text: '', problem};
	});
	return [...fromApi, ...reports];
}

/** `root@pve1` → `pve1`. */
const nameOf = ({host}: Reading): string => host.slice(host.lastIndexOf('@') + 1);

const filesOf = (reading: Reading): readonly InputFile[] =>
	reportOf(nameOf(reading), reading.output);

/** Adds pings and the multicast test to each node's output. */
async function measureBetween(
	readings: readonly Reading[],
	ask: RunOnHost,
	terminal: Terminal,
): Promise<void> {
	const {text, reported} = importFiles(readings.flatMap(filesOf));
	if (text === null) return;
	const byNode = new Map(
		readings.map(reading => [importFiles(filesOf(reading)).reported[0], reading]),
	);
	const network = loadNetwork(text, 'the nodes');
	const runOn = async (node: string, script: Script): Promise<void> => {
		const reading = byNode.get(node);
		if (reading !== undefined)
			reading.output += await ask(reading.host, script.text, script.limitSeconds);
	};
	for (const plan of pingPlans(network, reported).filter(({commands}) => commands.length > 0)) {
		terminal.err(`On ${plan.from}:\n${indented(plan.commands.join('\n'))}`);
		// One node after the other: they would disturb each other's figures.
		await runOn(plan.from, pingScript(plan));
	}
	const plans = multicastPlans(network, reported);
	const [first] = plans;
	if (first !== undefined && plans.length > 1) {
		const where = plans.map(({node}) => node).join(', ');
		terminal.err(
			`On ${where} at once, each with its own addresses:\n${indented(multicastScript(first).text)}`,
		);
		await Promise.all(plans.map(plan => runOn(plan.node, multicastScript(plan))));
	}
}
