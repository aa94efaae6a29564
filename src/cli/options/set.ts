/** `--set PATH=VALUE`, which may be given several times. */
import {Option} from 'commander';

export const setOption = (): Option =>
	new Option(
		'--set <path=value>',
		'try a setting without editing the design, such as stack.corosync.totem.token=5s',
	).argParser((setting: string, earlier: readonly string[] | undefined) => [
		...(earlier ?? []),
		setting,
	]);
