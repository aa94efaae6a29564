/** Reports paths to a SAN that come back only on hosts that are set up as the runbook says. */
import {formatCommand} from '../../../core/design-commands.ts';
import {joined} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {isProxmoxIscsi, tryingMsOf} from '../../../model/network/queries/disk-paths.ts';
import type {SharedDisk} from '../../../model/network/workload.types.ts';
import {type FindingDraft, DRAFT_DEFAULTS} from './draft.ts';

/** A disk with `keepsTrying: false` gives a risk to decide. One whose design does not say gives a note, unless Proxmox VE repeats its logins. */
export function diskPathDrafts(network: Network): readonly FindingDraft[] {
	return network.workload.sharedDisks.flatMap((disk): readonly FindingDraft[] => {
		const harm = describeDefaultBehaviour(disk);
		const pathsComeBack = disk.keepsTrying ?? isProxmoxIscsi(network, disk);
		if (harm === null || pathsComeBack) {
			return [];
		}
		const common = {...DRAFT_DEFAULTS, id: `disk-paths-return:${disk.store}`} as const;
		return [
			disk.keepsTrying !== undefined
				? {
						...common,
						state: 'to-decide',
						title: `Paths to ${disk.name} do not come back by themselves`,
						text: `On ${disk.name}, Linux ${harm}.`,
						remedy: `Write \`keepsTrying: true\` on the disk, then follow the runbook from \`${formatCommand('export', network)}\` on the nodes.`,
						riskPoints: 1,
					}
				: {
						...common,
						state: 'note',
						unanswered: true,
						title: `whether paths to ${disk.name} come back`,
						text: `The results for ${disk.name} hold only with the runbook’s settings. With its defaults, Linux ${harm}.`,
						remedy: `Follow the runbook from \`${formatCommand('export', network)}\` on the nodes, then set \`keepsTrying: true\` on the disk.`,
						riskPoints: 0.25,
					},
		];
	});
}

/** Says what Linux does with this disk's paths unless it is told to keep trying, or returns `null` if it keeps trying anyway. */
function describeDefaultBehaviour(disk: SharedDisk): string | null {
	const {first, again} = tryingMsOf({...disk, keepsTrying: false});
	return first === null
		? null
		: joined([
				'does not log in to an array that boots later than the node',
				...(again === null ? [] : [`deletes a path that is down for ${formatDurationMs(again)}`]),
			]);
}
