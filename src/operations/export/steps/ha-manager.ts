/** The runbook's step that puts guests under Proxmox VE's HA manager. It uses groups up to version 8, and rules from 9 on. */
import {groupBy} from '../../../core/group-by.ts';
import {intersection, unique} from '../../../core/sets.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {haGuests, togetherSets} from '../../../model/workload/ha-rules.ts';
import {ruleConflicts} from '../../../model/workload/rule-conflicts.ts';
import {forEach, formatNameRanges, when, wrapShellCommand} from '../../procedures/blocks.ts';
import {checkThat, runOn} from '../../procedures/shell.ts';
import {proxmoxVersion} from '../../procedures/servers.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {guestNamesOf} from './create-guests.ts';

export function haManagerStep({network}: ExportContext): SetupStep | null {
	const version = proxmoxVersion(network);
	const guests = movedGuests(network);
	const policy = network.cluster?.haShutdownPolicy ?? 'conditional';
	if (version === 0 || (guests.length === 0 && policy === 'conditional')) {
		return null;
	}
	const refused = new Set(
		(ruleConflicts(network) ?? []).flatMap(conflict =>
			conflict.kind === 'misplaced' ? [] : conflict.guests,
		),
	);
	return {
		title: 'High availability',
		left: when(
			refused.size > 0,
			`Proxmox VE ${version} refuses the rules that keep ${formatNameRanges([...refused])} apart or together, ` +
				`so they are left out. \`ringproof check\` says what to change.`,
		),
		commands: runOn(memberIds(network).slice(0, 1), [
			...when(
				policy !== 'conditional',
				`pvesh set /cluster/options --ha shutdown_policy=${policy}`,
			),
			...(version < 9
				? withGroups(network)
				: [...withRules(network), ...affinities(network, refused)]),
		]),
		...(guests.length > 0 && {
			check: checkThat(`\`ha-manager status\` lists ${guests.length} services as \`started\`.`),
		}),
	};
}

/** Returns the shell words that look up the guests' resource ids on the node, such as `vm:100,ct:101`. */
const sids = (names: readonly string[]): readonly string[] =>
	names.map(
		(name, index) =>
			`${index === 0 ? '"$(sh apply.sh sid ' : ''}${name}${index === names.length - 1 ? ')"' : ''}`,
	);

const add = (guests: readonly Guest[], flags: readonly string[]): readonly string[] =>
	[...groupBy(guests, guest => [...flags, ...startLimits(guest)].join(' '))].flatMap(
		([options, group]) =>
			forEach('guest', guestNamesOf(group), name => [
				['ha-manager add', ...sids([name]), options].join(' ').trimEnd(),
			]),
	);

const startLimits = ({maxRestart, maxRelocate}: Guest): readonly string[] => [
	...when(maxRestart !== null, `--max_restart ${maxRestart}`),
	...when(maxRelocate !== null, `--max_relocate ${maxRelocate}`),
];

/** Returns the guests whose `failback` flag is off: they return neither after a failure nor after maintenance. */
const withoutFailback = (network: Network): ReadonlySet<Guest> =>
	new Set(haGuests(network).flatMap(({guest, failback}) => (failback ? [] : [guest])));

function withGroups(network: Network): readonly string[] {
	const staying = withoutFailback(network);
	// Until version 8, only a group can turn failback off.
	const anyNode = {nodes: memberIds(network).join(','), strict: 0};
	const keyOf = (guest: Guest): string => {
		const rule = nodeRule(network, guest) ?? (staying.has(guest) ? anyNode : null);
		return rule === null
			? ''
			: `--nodes ${rule.nodes} --restricted ${rule.strict} --nofailback ${Number(staying.has(guest))}`;
	};
	return [...groupBy(movedGuests(network), keyOf)].flatMap(([flags, guests]) => {
		const group = `nodes-${guests[0].name}`;
		return flags === ''
			? add(guests, [])
			: [`ha-manager groupadd ${group} ${flags}`, ...add(guests, ['--group', group])];
	});
}

/**
 * Returns the commands that add guests and HA rules. Guests with the same nodes share one rule, because guests that
 * stay together may have only one.
 */
function withRules(network: Network): readonly string[] {
	const all = movedGuests(network);
	const staying = withoutFailback(network);
	const keyOf = (guest: Guest): string => {
		const rule = nodeRule(network, guest);
		return rule === null ? '' : `--nodes ${rule.nodes} --strict ${rule.strict}`;
	};
	return [
		...[...groupBy(all, guest => staying.has(guest))].flatMap(([stays, guests]) =>
			add(guests, stays ? ['--failback 0'] : []),
		),
		...[...groupBy(all, keyOf)].flatMap(([flags, guests]) =>
			flags === ''
				? []
				: rule(`node-affinity nodes-${guests[0].name} ${flags}`, guestNamesOf(guests)),
		),
	];
}

/**
 * Returns a guest's node affinity. It avoids priorities where possible, because Proxmox VE refuses them for guests
 * with a resource affinity.
 */
function nodeRule(network: Network, guest: Guest): {nodes: string; strict: number} | null {
	const tiers = guest.tiers.map(tier => intersection(memberIds(network), tier));
	if (guest.nodeRule === 'none') {
		return null;
	}
	if (guest.nodeRule === 'flat') {
		return {nodes: (tiers[0] ?? []).join(','), strict: Number(tiers.length === 1)};
	}
	const ranked = tiers.flatMap((nodes, index) =>
		nodes.map(node => `${node}:${tiers.length - 1 - index}`),
	);
	return {nodes: ranked.join(','), strict: 1};
}

function affinities(network: Network, refused: ReadonlySet<string>): readonly string[] {
	const moved = new Set(guestNamesOf(movedGuests(network)));
	const isPossible = (names: readonly string[]): boolean =>
		names.length > 1 && names.every(name => moved.has(name) && !refused.has(name));
	const sets = unique(togetherSets(network).values()).map(guestNamesOf);
	const pairs = movedGuests(network).flatMap(({name, apartFrom}) =>
		apartFrom.filter(other => name < other).map(other => [name, other]),
	);
	return [
		...sets
			.filter(isPossible)
			.flatMap(names =>
				rule(`resource-affinity with-${names[0] ?? ''} --affinity positive`, names),
			),
		...pairs
			.filter(isPossible)
			.flatMap(names =>
				rule(`resource-affinity apart-${names.join('-')} --affinity negative`, names),
			),
	];
}

const rule = (words: string, names: readonly string[]): readonly string[] =>
	wrapShellCommand([`ha-manager rules add ${words} --resources`, ...sids(names)]);
