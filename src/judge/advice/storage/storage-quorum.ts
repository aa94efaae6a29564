import type {DrbdResource} from '../../../model/network/workload.types.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {changeKey, formatNamesBriefly} from '../_repair.ts';
import {setKeys} from '../_sections.ts';

/** Sets the quorum or fencing of Gluster and DRBD, so that two partitions never both write, and a write does not need every copy. */
export const storageQuorum: RepairKind = design => {
	const {gluster, drbd} = design.network.workload;
	const volumes = gluster
		.filter(({bricks, quorum}) => bricks.length > 2 && quorum.type !== 'auto')
		.map(({name}) => name);
	const auto: Repair = {
		id: 'storage-quorum:gluster',
		title: `Set \`cluster.quorum-type auto\` on ${formatNamesBriefly(volumes)}.`,
		change({stack}) {
			for (const name of volumes) {
				setKeys(stack.gluster?.volumes[name]?.options, {
					'cluster.quorum-type': 'auto',
					'cluster.quorum-count': undefined,
				});
			}
		},
	};
	return [
		...(volumes.length > 0 ? [auto] : []),
		...drbd.flatMap(withStonith).slice(0, 1),
		...drbd.flatMap(resource => withMajority(design, resource)).slice(0, 1),
	];
};

/** Proposes that DRBD uses Pacemaker's fencing, if the cluster has that (`hasStonith`). Two copies then need no third vote. */
function withStonith({name, store, hasStonith, fencing}: DrbdResource): readonly Repair[] {
	const value = 'resource-and-stonith';
	return hasStonith && fencing !== value
		? [
				{
					id: `storage-quorum:${store}:fencing`,
					title: `Set \`fencing ${value}\` on the DRBD resource ${name}, with the handler crm-fence-peer.9.sh.`,
					weakens: 'Writes pause until a lost peer is fenced.',
					change: changeKey(['stack', 'drbd', name, 'fencing'], value),
				},
			]
		: [];
}

/** Turns DRBD's quorum on. An even number of copies without a diskless node needs a tie-breaker first, which `witness` adds. */
function withMajority(
	{spec}: DesignAsWritten,
	{name, store, nodes, copies}: DrbdResource,
): readonly Repair[] {
	const needsWitness = copies % 2 === 0 && nodes.length === copies;
	return needsWitness || spec.stack.drbd?.[name]?.quorum === 'majority'
		? []
		: [
				{
					id: `storage-quorum:${store}`,
					title: `Set \`quorum majority\` on the DRBD resource ${name}.`,
					change: changeKey(['stack', 'drbd', name, 'quorum'], 'majority'),
				},
			];
}
