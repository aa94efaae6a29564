/** A design as a folder for each server, and a runbook. */
import {groupBy} from '../../core/group-by.ts';
import {applyScript} from './apply/index.ts';
import {serversWithoutHbas} from '../procedures/servers.ts';
import {runbook} from './runbook.ts';
import type {ExportContext} from './export.types.ts';
import {listSetupSteps} from './steps/index.ts';

export type ExportedFile = {
	/** Relative to the folder: the server's name, then the place on the server. */
	readonly path: string;
	readonly text: string;
	/** Permission bits, such as 0o600. */
	readonly mode: number;
};

export function exportedFiles(context: ExportContext): readonly ExportedFile[] {
	const {network} = context;
	const steps = listSetupSteps(context);
	const byServer = groupBy(
		steps.flatMap(({files = []}) => files),
		({device}) => device,
	);
	return [
		{path: 'RUNBOOK.md', text: runbook(context, steps), mode: 0o644},
		...serversWithoutHbas(network).flatMap(server => {
			const files = byServer.get(server.id) ?? [];
			return [
				{path: `${server.id}/apply.sh`, text: applyScript(network, server, files), mode: 0o755},
				...files.map(({path, text, mode = 0o644}) => ({path: `${server.id}${path}`, text, mode})),
			];
		}),
	];
}
