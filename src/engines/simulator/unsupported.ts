/** What the simulator cannot do with a network, so that nobody takes its silence for an answer. */
import {formatCommand} from '../../core/design-commands.ts';
import type {CableId} from '../../core/ids.ts';
import type {Lack} from '../interface/engine.types.ts';
import {listUnsupportedWorkload} from '../interface/unsupported-workload.ts';
import type {Network} from '../../model/network/network.types.ts';
import {haManagerOf, hasHaManager, movedGuests} from '../../model/network/queries/moved-guests.ts';

export function findUnsupportedInSimulator(
	network: Network,
	captures: readonly CableId[] = [],
): readonly Lack[] {
	return [
		...redundantRings(network),
		...serverQuorum(network),
		...foreignManager(network),
		...listUnsupportedWorkload(network),
		...unsupportedCaptures(captures),
	];
}

/** Whether the simulator runs this network at all. */
export const isSimulated = (network: Network): boolean =>
	findUnsupportedInSimulator(network).every(({isPartial}) => isPartial === true);

function unsupportedCaptures(captures: readonly CableId[]): readonly Lack[] {
	if (captures.length === 0) {
		return [];
	}
	return [
		{
			what: 'captures of packets',
			why: 'Its frames are messages between models; no bytes of them exist.',
			remedy: 'Ask the live lab for them (`--engine docker`).',
		},
	];
}

function redundantRings({cluster, file}: Network): readonly Lack[] {
	if (cluster === null || cluster.transport === 'knet' || cluster.rings.length < 2) {
		return [];
	}
	return [
		{
			what: `the second ring of the transport \`${cluster.transport}\``,
			why: 'The redundant ring protocol of corosync 2 is not modelled, and the live lab’s corosync 3 does not have it.',
			remedy:
				`\`${formatCommand('check', {file})}\` forecasts both rings. ` +
				`To test the failures, remove the second link, or use a stack with corosync 3 and \`knet\`.`,
		},
	];
}

function foreignManager(network: Network): readonly Lack[] {
	const preset = network.cluster?.preset ?? '';
	const isKnown = hasHaManager(preset) || haManagerOf(network) === 'pacemaker';
	return movedGuests(network).length === 0 || isKnown
		? []
		: [
				{
					what: 'the HA manager of the design',
					why: `The stack \`${preset}\` does not say who moves its guests; the only model is Proxmox VE’s manager.`,
					remedy:
						'Say how Pacemaker fences (`stack.fencing`), or take the times for those that Proxmox VE would need.',
					isPartial: true,
				},
			];
}

function serverQuorum({workload}: Network): readonly Lack[] {
	return workload.gluster
		.filter(volume => volume.serverQuorum)
		.map(({name}) => ({
			what: `the server quorum of the volume \`${name}\``,
			why: 'Bricks that glusterd stops for want of a majority are not simulated.',
			remedy: 'Treat the write outage as a lower bound.',
			isPartial: true,
		}));
}
