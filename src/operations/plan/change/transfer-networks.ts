/** Updates the migration and replication networks in datacenter.cfg when a change gives the nodes new addresses. */
import {uniq} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import {isSameJson, ownValueOf} from '../../../core/merge-patch.ts';
import {isInSubnet} from '../../../model/network/subnet.ts';
import {proxmoxVersion} from '../../procedures/servers.ts';
import {runOn, instruction, planStep, runOnFirst} from '../../procedures/shell.ts';
import type {PlanStep} from '../../procedures/step.types.ts';
import {subnetFor} from '../../procedures/subnet-for.ts';
import {memberDevicesOf, type ChangeScope} from './scope.ts';

const TRANSFERS = ['migration', 'replication'] as const;

type Transfer = (typeof TRANSFERS)[number];

/** Whether a step can move this network. One that the new design puts on other interfaces is a difference that is not planned. */
function canFollow({old, next}: ChangeScope, transfer: Transfer): boolean {
	const [before, after] = [old, next].map(({spec}) => ownValueOf(spec.traffic, transfer));
	return (
		proxmoxVersion(old) > 0 && isSameJson(ownValueOf(before, 'over'), ownValueOf(after, 'over'))
	);
}

/** The transfer that would still need this old address after the plan, if there is one. */
export const transferLeftOn = (scope: ChangeScope, address: string): Transfer | undefined =>
	TRANSFERS.find(
		transfer =>
			!canFollow(scope, transfer) &&
			scope.old.traffic[transfer].ends?.some(end => end.address === address) === true,
	);

/** A migration fails when its target has no address in the subnet that datacenter.cfg names (pve-cluster, SSHInfo.pm). */
export function transferNetworkSteps(scope: ChangeScope): readonly PlanStep[] {
	const {old, next, kept} = scope;
	// Before version 9, replication has no option of its own.
	const options = TRANSFERS.filter(
		transfer => transfer === 'migration' || proxmoxVersion(old) >= 9,
	);
	const moves = options.flatMap(transfer => {
		const ends = next.traffic[transfer].ends ?? [];
		const before = subnetFor(old, old.traffic[transfer].ends ?? []);
		const after = subnetFor(next, ends);
		if (before === null || after === null || !canFollow(scope, transfer)) {
			return [];
		}
		return ends.every(({address}) => isInSubnet(address, before)) ? [] : {transfer, before, after};
	});
	if (moves.length === 0) {
		return [];
	}
	const set = (side: 'before' | 'after') =>
		runOnFirst(
			kept,
			moves.map(
				move => `pvesh set /cluster/options --${move.transfer} type=secure,network=${move[side]}`,
			),
		);
	const subnets = uniq(moves.map(({after}) => after));
	return [
		planStep({
			title: `Move ${joined(moves.map(({transfer}) => `the ${transfer} network`))}`,
			text:
				'Migration and replication fail once a node has no address in the subnet that datacenter.cfg names. ' +
				'If that file says `type=insecure` today, keep that word in the command.',
			commands: set('after'),
			check: instruction(
				`The file names ${joined(subnets)}, and every node has an address there.`,
				runOn(memberDevicesOf(next.corosync), [
					"grep -E '^(migration|replication):' /etc/pve/datacenter.cfg",
					...subnets.map(subnet => `ip -br address show to ${subnet}`),
				]),
			),
			wayBack: instruction('Name the old subnet again.', set('before')),
		}),
	];
}
