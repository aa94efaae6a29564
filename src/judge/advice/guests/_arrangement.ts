/** The free part of an arrangement, as a repair: its words and its edit. */
import {groupBy} from '../../../core/group-by.ts';
import {asName, joined, oneOrMany} from '../../../core/text.ts';
import type {ServiceSpec} from '../../../model/design/design.types.ts';
import {entryOf} from '../../../model/edit/spec.ts';
import {hasHaManager} from '../../../model/network/queries/moved-guests.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import type {Repair} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import type {Arrangement} from './_room.ts';

/** More guests than this are no longer named with their nodes. */
const NAMED_MAX = 8;

/** Node affinity rules replaced the HA groups in Proxmox VE 9. */
export const hasHaGroups = ({cluster}: Network): boolean =>
	cluster !== null && hasHaManager(cluster.preset) && cluster.preset !== 'proxmox-ve-9';

export function rearrange(network: Network, {moves, isStatic, ruled}: Arrangement): Repair {
	const rules = hasHaGroups(network)
		? oneOrMany(ruled, 'an HA group', 'HA groups')
		: oneOrMany(ruled, 'a node affinity rule', 'node affinity rules');
	const restarts = ruled.map(guest => [guest, guest.tiers.flat()[1] ?? ''] as const);
	const sentences = {
		spread: moves.size > 0 && `Migrate ${describeTargets([...moves], 'to')}.`,
		scheduler:
			isStatic &&
			'Let HA place guests by their size, with the static scheduler (`crs: ha=static` in datacenter.cfg).',
		'node-rules':
			ruled.length > 0 && `Add ${rules}, so that HA restarts ${describeTargets(restarts, 'on')}.`,
	};
	const made = Object.entries(sentences).filter(([, sentence]) => sentence !== false);
	return {
		id: `place-guests:${[...made.map(([name]) => name), ...[...moves.keys(), ...ruled].slice(0, 1).map(({name}) => name)].join(':')}`,
		title: made.map(([, sentence]) => sentence).join(' '),
		weakens:
			ruled.length === 0
				? null
				: 'A guest with a rule moves back when its node returns. Check again when guests change.',
		change(draft) {
			moves.forEach((server, {name}) => Object.assign(entryOf(draft.services, name), {server}));
			ruled.forEach(guest => writeRule(entryOf(draft.services, guest.name), guest));
			Object.assign(draft.stack, isStatic && {haScheduler: 'static'});
		},
	};
}

const describeTargets = (targets: readonly (readonly [Guest, string])[], word: string): string =>
	targets.length > NAMED_MAX
		? `${targets.length} guests ${word} nodes with room (\`advise --apply\` writes the details into the design)`
		: listTargets(targets, word);

/** Such as `vm1 and vm2 to node1, and vm3 to node2`. */
export const listTargets = (targets: readonly (readonly [Guest, string])[], word: string): string =>
	joined(
		[...groupBy(targets, ([, node]) => node)].map(
			([node, same]) =>
				`${formatNamesBriefly(same.map(([{name}]) => name))} ${word} ${asName(node)}`,
		),
	);

/** A guest that had no rule may still use every node. */
function writeRule(written: ServiceSpec, {tiers, nodeRule}: Guest): void {
	const named = written.group === undefined ? tiers.slice(0, 2) : tiers;
	const priorities = named.flatMap((tier, index) =>
		tier.map(node => [node, named.length - index] as const),
	);
	Object.assign(written, written.group === undefined && {strict: false}, {
		group: nodeRule === 'flat' ? tiers[0] : Object.fromEntries(priorities),
	});
}
