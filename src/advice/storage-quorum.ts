import type {DrbdResource} from '../network/workload.types.ts';
import type {Change, DesignAsWritten, Proposal} from './_change.ts';
import {named, repair} from './_repair.ts';
import {thirdVoteHost} from './_third-vote.ts';

/** Writes go to a majority of the copies: never to two sides, and not to all. */
export const storageQuorum: Change = {
	id: 'storage-quorum',
	propose(design) {
		const {gluster, drbd} = design.network.workload;
		const volumes = gluster
			.filter(({bricks, quorum}) => bricks.length > 2 && quorum.type !== 'auto')
			.map(({name}) => name);
		const auto = repair({
			id: 'storage-quorum:gluster',
			title: `Set \`cluster.quorum-type auto\` on ${named(volumes)}.`,
			change({stack}) {
				for (const name of volumes) {
					Object.assign(stack.gluster?.volumes[name]?.options ?? {}, {
						'cluster.quorum-type': 'auto',
						'cluster.quorum-count': undefined,
					});
				}
			},
		});
		return [
			...(volumes.length > 0 ? [auto] : []),
			...drbd.flatMap(resource => forDrbd(design, resource)).slice(0, 1),
		];
	},
};

function forDrbd(
	design: DesignAsWritten,
	{name, store, nodes, copies}: DrbdResource,
): readonly Proposal[] {
	const needsThird = copies % 2 === 0 && nodes.length === copies;
	const host = needsThird ? thirdVoteHost(design, nodes, {word: 'tie-breaker'}) : null;
	if (needsThird ? host === null : design.spec.stack.drbd?.[name]?.quorum === 'majority') {
		return [];
	}
	return [
		repair({
			id: `storage-quorum:${store}`,
			title: `Set \`quorum majority\` on the DRBD resource ${name}${host === null ? '' : `, with a diskless tie-breaker on ${host.where}`}.`,
			purchase: host?.purchase ?? {},
			change(draft) {
				Object.assign(
					draft.stack.drbd?.[name] ?? {},
					{quorum: 'majority'},
					host && {diskless: [host.name]},
				);
				host?.connect(draft, store);
			},
		}),
	];
}
