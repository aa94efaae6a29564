/** Describes the differences that the plan has no step for. */
import {compact} from 'es-toolkit/array';
import {joined, listed} from '../../../core/text.ts';
import {groupsOf} from '../../../core/group-by.ts';
import {isSameJson, ownValueOf} from '../../../core/merge-patch.ts';
import {nameRanges} from '../../../core/name-ranges.ts';
import {shortened} from '../../../core/visible.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import {addressChanges, stillNeeded} from './addresses.ts';
import type {DesignDifference} from './differences.ts';
import type {ChangeScope} from './scope.ts';

export function notPlanned(
	scope: ChangeScope,
	differences: readonly DesignDifference[],
): readonly string[] {
	const others = differences.filter(({kind}) => kind === 'other');
	const bySameChange = groupsOf(others, ({path: [section, , ...rest], ...values}) =>
		JSON.stringify([section, rest, verbOf(values)]),
	);
	const needed = stillNeeded(scope, differences);
	return compact([
		needed.length > 0 &&
			`No hardware is taken away: the gateway, guests, storage, migration, backups or a tunnel still use ${listed(needed)}.`,
		...corosyncLines(scope),
		...nodeidLines(scope),
		...addressChanges(scope, differences).flatMap(({node, before, keptFor}) =>
			keptFor === null ? [] : `${node} keeps ${before ?? ''}: ${keptFor}.`,
		),
		...bySameChange.map(differenceLine),
	]);
}

const UPGRADE =
	'An upgrade leaves corosync.conf as it is. Follow the vendor’s guide, with its checker such as `pve8to9`, in the order of `--rolling nodes`.';

function differenceLine([first, ...others]: readonly [
	DesignDifference,
	...DesignDifference[],
]): string {
	const more = joined(nameRanges(others.map(({path}) => path[1] ?? '')));
	const upgrade = first.path.join('.') === 'stack.preset' ? ` ${UPGRADE}` : '';
	return `\`${first.path.join('.')}\` ${verbOf(first)}.${upgrade}${others.length === 0 ? '' : ` The same holds for ${more}.`}`;
}

function verbOf({before, after}: Pick<DesignDifference, 'before' | 'after'>): string {
	const text = (value: unknown): string | null => {
		const items: readonly unknown[] = [value].flat();
		return items.some(item => typeof item === 'object')
			? null
			: shortened(items.map(String).join(', '));
	};
	if (before === undefined || after === undefined) {
		return before === undefined ? 'is new' : 'is gone';
	}
	const [from, to] = [text(before), text(after)];
	return from === null || to === null ? 'changes' : `changes from ${from} to ${to}`;
}

/** Keys that a reload does not apply, or that the engines do not reload. */
const startKeysOf = ({transport, linkMode, quorum}: Cluster) => ({
	transport,
	link_mode: linkMode,
	wait_for_all: quorum.waitForAll,
	auto_tie_breaker: quorum.autoTieBreaker && quorum.autoTieBreakerNode,
	last_man_standing: quorum.lastManStanding && quorum.lastManStandingWindowMs,
	allow_downscale: quorum.allowDownscale,
});

function corosyncLines({
	old: {corosync: before},
	next: {corosync: after},
}: ChangeScope): readonly string[] {
	const isPortMoved = after.rings.some(
		({linkNumber, udpPort}) => udpPort !== (before.rings[linkNumber]?.udpPort ?? 5405 + linkNumber),
	);
	const isTlsChanged =
		before.qdevice !== null && after.qdevice !== null && before.qdevice.tls !== after.qdevice.tls;
	return compact([
		...Object.entries(startKeysOf(after))
			.filter(([key, value]) => !isSameJson(ownValueOf(startKeysOf(before), key), value))
			.map(
				([key]) =>
					`\`${key}\` changes. corosync reads it only when it starts, so all nodes would have to restart.`,
			),
		before.secauth !== after.secauth && '`secauth` changes.',
		isPortMoved && '`mcastport` of a link changes.',
		isTlsChanged && '`tls` of the QDevice changes.',
	]);
}

/** Reports the nodeids that will differ from those that the new design states. */
function nodeidLines(scope: ChangeScope): readonly string[] {
	return [...nodeidsOf(scope)].flatMap(([node, nodeid]) => {
		const written = ownValueOf(ownValueOf(scope.next.spec.servers, node), 'nodeid');
		return typeof written === 'number' &&
			written !== nodeid &&
			!scope.removed.some(removedNode => removedNode === node)
			? `${node} has the nodeid ${nodeid} after the plan, not ${written}: a node keeps its nodeid, and a new one gets one that the old cluster does not use.`
			: [];
	});
}

/** The nodeid of every node of either design. */
export function nodeidsOf({old, next, added}: ChangeScope): ReadonlyMap<string, number> {
	const nodeids = new Map<string, number>(
		old.corosync.members.map(({device, nodeid}) => [device, nodeid]),
	);
	for (const {device, nodeid} of next.corosync.members.filter(member =>
		added.includes(member.device),
	)) {
		const taken = [...nodeids.values()];
		nodeids.set(device, taken.includes(nodeid) ? Math.max(...taken) + 1 : nodeid);
	}
	return nodeids;
}
