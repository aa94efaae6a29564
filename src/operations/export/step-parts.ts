/** What the runbook's steps are built from. */
import type {SetupStep, ServerFile} from './export.types.ts';
import type {DeviceId} from '../../core/ids.ts';

/** A step that has no commands. */
export const leftToReader = (title: string, ...left: readonly string[]): SetupStep => ({
	title,
	left,
	commands: [],
});

type File = readonly [path: string, text: string, mode?: number];

/** The files that `apply.sh install SET` puts on a server. */
export const filesOfSet = (
	device: DeviceId,
	set: string,
	files: readonly File[],
): readonly ServerFile[] =>
	files.map(([path, text, mode = 0o644]) => ({device, set, path, text, mode}));
