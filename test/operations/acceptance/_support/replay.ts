/** The acceptance test on what real nodes have answered, with changes to that. */
import {readFileSync} from 'node:fs';
import {gunzipSync} from 'node:zlib';
import type {
	Acceptance,
	ItemStatus,
} from '../../../../src/operations/acceptance/acceptance.types.ts';
import {INVENTORY_SCRIPT} from '../../../../src/operations/acceptance/read/machine.ts';
import {runAcceptanceTest} from '../../../../src/app/audit/accept.ts';
import {type CaseName, DESIGN, NODES, recordingOf} from './bonded.ts';

const read = (name: CaseName) =>
	JSON.parse(gunzipSync(readFileSync(recordingOf(name))).toString()) as Record<string, string[]>;

export const recording = {sound: read('sound'), lacp: read('lacp'), standby: read('standby')};

type Changes = {
	readonly of?: CaseName;
	readonly design?: string;
	readonly hosts?: readonly string[];
	readonly load?: boolean;
	readonly withDesign?: boolean;
	/** `isFirst`: the output of the first round, before anything was sent. */
	readonly edit?: (output: string, host: string, isFirst: boolean) => string;
	readonly onScript?: (script: string) => void;
};

/** Answers are found by their commands, so each later round gets the output of all. */
export function replay(changes: Changes = {}): Promise<Acceptance> {
	const {
		of = 'sound',
		design = DESIGN,
		hosts = NODES,
		load = false,
		edit = output => output,
	} = changes;
	const ask = (host: string, script: string): Promise<string> =>
		Promise.resolve().then(() => {
			changes.onScript?.(script);
			const [first = '', ...later] = recording[of][host] ?? [];
			const isFirst = script === INVENTORY_SCRIPT.text;
			return edit(isFirst ? first : later.join('\n'), host, isFirst);
		});
	return runAcceptanceTest(design, {
		hosts,
		ask,
		load,
		withDesign: changes.withDesign ?? false,
		measuredAt: new Date(0),
	});
}

/** `check subject: measured` for each item of this status. */
export const itemsOf = ({checks}: Acceptance, status: ItemStatus): readonly string[] =>
	checks.flatMap(({id, items}) =>
		items
			.filter(item => item.status === status)
			.map(({subject, measured}) => `${id} ${subject}: ${measured}`),
	);

export const checksOf = ({checks}: Acceptance, status: ItemStatus): readonly string[] => [
	...new Set(checks.filter(check => check.status === status).map(({id}) => id)),
];

export const section = (command: string, output: string, exitCode = 0): string =>
	`\n# ${command}\n${output}\n# exit ${exitCode}\n`;

/** The output as it would be without the tool. */
export const without = (tool: string, output: string): string =>
	output.replaceAll(
		new RegExp(`^# (${tool} .*)\\n[^]*?^# exit \\d+$`, 'gm'),
		(_, command: string) =>
			section(command, `timeout: failed to run command '${tool}': No such file or directory`, 127),
	);
