/** A node's name follows its management address. pmxcfs looks the name up when it starts, and the others reach the node at that address. */
import {shellLine} from '../../../core/shell-line.ts';
import {addressOfName} from '../../../model/network/queries/names.ts';
import {proxmoxVersion} from '../../procedures/servers.ts';
import {runOn, instruction, manualStep} from '../../procedures/shell.ts';
import type {PlanStep} from '../../procedures/step.types.ts';
import {addressChanges} from './addresses.ts';
import type {DesignDifference} from './differences.ts';
import {memberDevicesOf, type ChangeScope} from './scope.ts';

export function hostNameSteps(
	scope: ChangeScope,
	differences: readonly DesignDifference[],
): readonly PlanStep[] {
	const {old, next, kept} = scope;
	const removed = addressChanges(scope, differences).flatMap(({before, keptFor}) =>
		keptFor === null ? (before?.split('/')[0] ?? []) : [],
	);
	const moves = kept.flatMap(node => {
		const [before = '', after = ''] = [old, next].map(network =>
			addressOfName(network, {name: node, at: node}),
		);
		return removed.includes(before) && before !== after ? {node, before, after} : [];
	});
	if (moves.length === 0 || proxmoxVersion(old) === 0) {
		return [];
	}
	const members = memberDevicesOf(next.corosync);
	const boxes = (from: 'before' | 'after', to: 'before' | 'after') => [
		...runOn(members, [
			'cp /etc/hosts /root/hosts.new',
			// `t` ends the work on a changed line, since one node's new address may be another's old one.
			shellLine([
				'sed',
				'-i',
				moves
					.map(move => String.raw`s/^${move[from].replaceAll('.', '\\.')}\b/${move[to]}/;t`)
					.join(';'),
				'/root/hosts.new',
			]),
			'cp /root/hosts.new /etc/hosts',
		]),
		...runOn(
			moves.map(({node}) => node),
			'systemctl restart pve-cluster',
			'one node at a time',
		),
	];
	return [
		manualStep({
			title: 'Point the nodes’ names to their new addresses',
			text:
				'The web interface and migration reach a node at the address of its name, ' +
				'and `pve-cluster` reads that when it starts. Change the DNS too, if it has these names.',
			commands: boxes('before', 'after'),
			check: instruction(
				`Both files have only the new addresses: ${moves.map(({node, after}) => `${node} at ${after}`).join(', ')}.`,
				runOn(
					members,
					shellLine([
						'grep',
						'-wE',
						moves.map(({node}) => node).join('|'),
						'/etc/hosts',
						'/etc/pve/.members',
					]),
				),
			),
			wayBack: instruction('Point them to the old addresses again.', boxes('after', 'before')),
		}),
	];
}
