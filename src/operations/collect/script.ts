/**
 * The scripts that `import`, `audit` and `plan` run on a node, and their output. They write no file, and every command has a time
 * limit. Its output stands between `# COMMAND`, as in a report, and `# exit CODE`.
 */
import {shellLine} from '../../core/shell-line.ts';
import type {Excerpt} from '../import/facts.types.ts';
import type {InputFile} from '../import/input/collect.ts';

export type NodeCommand = readonly string[];

export type NodeCommandResult = {readonly output: string; readonly exitCode: number};

/** The result of each command, by its words joined with spaces. */
export type CommandResults = ReadonlyMap<string, NodeCommandResult>;

export type Script = {
	readonly text: string;
	/** The time limit of each command. A node that prints nothing for much longer has stopped answering. */
	readonly limitSeconds: number;
};

/** Runs a script with `sh` on a host, and gives its output. */
export type RunOnHost = (host: string, script: string, limitSeconds: number) => Promise<string>;

/** Exit codes of timeout(1). A missing program gives `CANNOT_RUN` too, if a folder in PATH is unreadable. */
const TIMED_OUT = 124;
const CANNOT_RUN = 126;
const NOT_FOUND = 127;

/** How `run` starts a command. */
const STARTS = {
	plain: '2>&1 </dev/null',
	// Readers of reports would take a warning for data, and it has passed no filter for secrets.
	quiet: '2>/dev/null </dev/null',
	// sshd sends no signal to a command without a terminal. Once the connection is gone, writing to it fails.
	'while-connected': `2>&1 </dev/null & job=$!
	(trap '' PIPE; while kill -0 $job 2>/dev/null; do echo >&2 || kill $job; sleep 1; done) >/dev/null &
	wait $job`,
};

type ScriptOptions = {readonly limitSeconds?: number; readonly start?: keyof typeof STARTS};

/** Builds a node's shell script. In it, `beside` runs the commands of a pipeline at the same time, and prints their outputs in turn. */
export function script(
	lines: readonly string[],
	{limitSeconds = 20, start = 'plain'}: ScriptOptions = {},
): Script {
	const text = String.raw`export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
run() { printf '\n# %s\n' "$*"; timeout ${limitSeconds} "$@" ${STARTS[start]}; ended $? "$1"; }
ended() { code=$1; [ $code != ${CANNOT_RUN} ] || command -v "$2" >/dev/null || code=${NOT_FOUND}; printf '\n# exit %s\n' $code; }
beside() { own=$(run "$@"); cat; printf '%s\n' "$own"; }
${lines.join('\n')}
true`;
	return {text, limitSeconds};
}

export const recordedCommand = (command: NodeCommand): string => `run ${shellLine(command)}`;

export const atOnce = (commands: readonly NodeCommand[]): string =>
	[':', ...commands.map(command => `beside ${shellLine(command)}`)].join(' |\n');

/** A Perl program goes through the environment, so that the command which names its output stays one line. */
export const defineProbe = (program: string): string => `export PROBE=${shellLine([program])}`;

export const perlProbe = (words: NodeCommand): NodeCommand => [
	'perl',
	'-e',
	'eval $ENV{PROBE} or die $@',
	...words,
];

/** Splits a script's output into the results of its commands. One whose exit line is missing has none, and login banners are skipped. */
export function readAnswers(text: string): CommandResults {
	const answers = new Map<string, NodeCommandResult>();
	let [command, lines] = ['', [] as string[]];
	for (const line of text.split(/\r?\n/)) {
		const exitCode = /^# exit (\d+)$/.exec(line)?.[1];
		if (exitCode !== undefined) {
			answers.set(command, {output: lines.join('\n').trim(), exitCode: Number(exitCode)});
		} else if (line.startsWith('# ')) {
			[command, lines] = [line.slice(2), []];
		} else {
			lines.push(line);
		}
	}
	return answers;
}

export const findCommandResult = (
	answers: CommandResults,
	command: NodeCommand,
): NodeCommandResult | undefined => answers.get(command.join(' '));

/** Returns a command's output, or `null` if it failed. */
export function outputOf(answers: CommandResults, command: NodeCommand): string | null {
	const answer = findCommandResult(answers, command);
	return answer?.exitCode === 0 ? answer.output : null;
}

/** Wraps a command's output in the form that the readers of `import` take. */
export const excerptOf = (command: string, output: string): Excerpt => ({
	what: command,
	file: '',
	path: command.replace(/^cat /, ''),
	firstLine: 1,
	lines: output.split('\n'),
});

/** The output as a report, without commands that the node lacks. Half an output would read as a smaller cluster, so it is left out. */
export function reportOf(name: string, output: string): readonly InputFile[] {
	const problems: string[] = [];
	const sections = output.split(/^(?=# (?!exit \d))/m).map(section => {
		const [, command, body = '', exitCode] = /^# (.*)\n([^]*)^# exit (\d+)$/m.exec(section) ?? [];
		if (command === undefined) return section;
		if (Number(exitCode) === TIMED_OUT) problems.push(`\`${command}\` timed out on ${name}.`);
		return [TIMED_OUT, NOT_FOUND].includes(Number(exitCode)) ? '' : `# ${command}\n${body}\n`;
	});
	return [{name, text: sections.join('')}, ...problems.map(problem => ({name, text: '', problem}))];
}

export const isMissing = (answers: CommandResults, command: NodeCommand): boolean =>
	findCommandResult(answers, command)?.exitCode === NOT_FOUND;

export type MeasurementGap = {readonly measured: string; readonly remedy?: string};

const PACKAGES: Readonly<Record<string, string>> = {
	lldpctl: 'lldpd',
	ip: 'iproute2',
	ping: 'iputils-ping',
	chronyc: 'chrony',
	pgrep: 'procps',
};

/** Why a command gave no usable answer. */
export function gapOf(answers: CommandResults, command: NodeCommand): MeasurementGap {
	const [tool = ''] = command;
	const answer = findCommandResult(answers, command);
	if (answer === undefined) return {measured: `\`${tool}\` gave no answer`};
	if (answer.exitCode === TIMED_OUT) return {measured: `\`${tool}\` timed out`};
	if (answer.exitCode === NOT_FOUND) {
		return {
			measured: `\`${tool}\` is missing`,
			remedy: `Install the package ${PACKAGES[tool] ?? tool}, and measure again.`,
		};
	}
	const last = (answer.output.split('\n').at(-1) ?? '').slice(0, 120).replace(/\.$/, '');
	return answer.exitCode === 0
		? {measured: `the output of \`${tool}\` was not understood`}
		: {measured: `\`${tool}\` failed${last === '' ? '' : ` (${last})`}`};
}
