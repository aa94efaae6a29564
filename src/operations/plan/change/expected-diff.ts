/**
 * Describes what `diff` has to show after an edit of corosync.conf. The real file's order, indentation and version are
 * not known.
 */
import {isSame} from '../../../core/merge-patch.ts';
import {clusterIn, type ConfigFile} from '../../../engines/scenario/config/config-file.ts';
import type {Commands} from '../../procedures/step.types.ts';
import {interfaceKeys, keyLines, netKeys, nodeKeys} from './edit-lines.ts';
import {quorumKeys, totemKeys} from './written-edit.ts';

const TEXT =
	'Expect these lines in any order. Only braces and default values may be missing or come on top';

export function expectedDiff(
	before: ConfigFile,
	after: ConfigFile,
): NonNullable<Commands['expected']> {
	const hadDevice = before.settings.qdevice !== null;
	const [was, is] = [settingsOf(before, hadDevice), settingsOf(after, hadDevice)];
	const onlyIn = (settings: readonly Setting[], others: readonly Setting[]): readonly string[] =>
		settings.filter(setting => !others.some(other => isSame(setting, other))).map(({line}) => line);
	const removed = [...onlyIn(was, is), 'config_version: N'];
	const added = [...onlyIn(is, was), 'config_version: N+1'];
	return {
		text: TEXT,
		lines: [...removed.map(line => `< ${line}`), ...added.map(line => `> ${line}`)],
	};
}

/** A line of the file, and the section that has it. */
type Setting = {readonly section: string; readonly line: string};

function settingsOf(file: ConfigFile, hadDevice: boolean): readonly Setting[] {
	const {members, rings, qdevice} = clusterIn(file);
	const inSection = (section: string, keys: Parameters<typeof keyLines>[0]): readonly Setting[] =>
		keyLines(keys, '').map(line => ({section, line}));
	return [
		...members.flatMap(member => inSection(`node ${member.device}`, nodeKeys(member, rings))),
		...inSection('quorum', quorumKeys(file)),
		...(qdevice === null
			? []
			: inSection('device', {model: 'net', votes: qdevice.votes, ...netKeys(qdevice, hadDevice)})),
		...inSection('totem', totemKeys(file)),
		...rings.flatMap(ring => inSection(`link ${ring.linkNumber}`, interfaceKeys(ring))),
	];
}
