/** Reports paths to a SAN that Linux gives up, unless the hosts are set up as the runbook says. */
import type {Facts, Rule} from './rule.types.ts';
import {type Flaw, flaw} from '../findings/flaw.ts';
import {formatCommand} from '../../../core/design-commands.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {isStandIn} from '../unconfirmed.ts';
import {joined} from '../../../core/text.ts';
import {tryingMsOf} from '../../../model/network/queries/disk-paths.ts';

export const diskPathsReturn: Rule = {
	id: 'disk-paths-return',
	titles: {pass: 'Paths to a SAN come back by themselves'},
	category: 'storage',
	source:
		'open-iscsi, `initial_login_retry_max`; nvme-cli, nvmf-autoconnect.service and `ctrl-loss-tmo`.',
	gate: false,
	find: findGivenUp,
};

function findGivenUp({network}: Facts): readonly Flaw[] {
	return network.workload.sharedDisks.flatMap((disk): readonly Flaw[] => {
		const {first, again} = tryingMsOf(network, disk);
		const isMadeUp = disk.keepsTrying === undefined && isStandIn(network, disk.target.device);
		if (first === null || isMadeUp) {
			return [];
		}
		const harm = joined([
			'does not log in to an array that boots later than the node',
			...(again === null ? [] : [`deletes a path that is down for ${formatDurationMs(again)}`]),
		]);
		return [
			flaw({
				id: `disk-paths-return:${disk.store}`,
				cause: 'disk-paths-given-up',
				state: 'to-decide',
				// If the design is silent, only the owner knows how the hosts are set up.
				...(disk.keepsTrying === undefined
					? {isOpen: true, title: `whether paths to ${disk.name} come back by themselves`}
					: {title: `Paths to ${disk.name} do not come back by themselves`}),
				reason: `On ${disk.name}, Linux by default ${harm}.`,
				remedy: `Write \`keepsTrying: true\` on the disk, then follow the runbook from \`${formatCommand('export', network)}\` on the nodes.`,
			}),
		];
	});
}
