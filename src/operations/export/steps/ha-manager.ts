/** The runbook's step that puts guests under Proxmox VE's HA manager. It uses groups up to version 8, and rules from 9 on. */
import {intersection, uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {haGuests, togetherSets} from '../../../model/workload/ha-rules.ts';
import {ruleConflicts} from '../../../model/workload/rule-conflicts.ts';
import {isStatic} from '../../../model/workload/scheduler.ts';
import {
	forEach,
	formatNameRanges,
	when,
	wrapShellCommand,
	sentences,
} from '../../procedures/blocks.ts';
import {instruction, runOnFirst} from '../../procedures/shell.ts';
import {proxmoxVersion, namesOf} from '../../procedures/servers.ts';
import type {SetupStep} from '../export.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';

export function haManagerStep(network: Network): SetupStep | null {
	const version = proxmoxVersion(network);
	const guests = movedGuests(network);
	const policy = network.cluster?.haShutdownPolicy ?? 'conditional';
	if (version === 0 || (guests.length === 0 && policy === 'conditional' && !isStatic(network))) {
		return null;
	}
	const refused = new Set(
		(ruleConflicts(network) ?? []).flatMap(conflict =>
			conflict.kind === 'misplaced' ? [] : conflict.guests,
		),
	);
	const rules = version < 9 ? [] : [...nodeAffinities(network), ...affinities(network, refused)];
	return {
		title: 'High availability',
		left: when(
			refused.size > 0,
			`Proxmox VE ${version} refuses the rules that keep ${formatNameRanges([...refused])} apart or together, ` +
				`so they are left out. \`ringproof check\` says what to change.`,
		),
		commands: runOnFirst(memberIds(network), [
			...when(
				policy !== 'conditional',
				`pvesh set /cluster/options --ha shutdown_policy=${policy}`,
			),
			...when(isStatic(network), 'pvesh set /cluster/options --crs ha=static'),
			...(version < 9 ? withGroups(network) : withoutGroups(network)),
			...when(rules.length > 0, `sh apply.sh ha-ready ${memberIds(network).length}`),
			...rules.flatMap(addRule),
		]),
		...(guests.length > 0 && {check: instruction(checkText(guests, rules))}),
	};
}

/** A rule of Proxmox VE 9. */
type Rule = {
	readonly type: 'node-affinity' | 'resource-affinity';
	readonly id: string;
	readonly flags: string;
	readonly guests: readonly string[];
};

const checkText = (guests: readonly Guest[], rules: readonly Rule[]): string =>
	sentences(
		`\`ha-manager status\` lists ${guests.length} services as \`started\`.`,
		rules.length > 0 &&
			`\`ha-manager rules config\` shows each of these rules as \`in use\`: ${rules.map(({id}) => `\`${id}\``).join(', ')}.`,
	);

/** Returns the shell words that look up the guests' resource ids on the node, such as `vm:100,ct:101`. */
const sids = (names: readonly string[]): readonly string[] =>
	names.map(
		(name, index) =>
			`${index === 0 ? '"$(sh apply.sh sid ' : ''}${name}${index === names.length - 1 ? ')"' : ''}`,
	);

const add = (guests: readonly Guest[], flags: readonly string[]): readonly string[] =>
	[...groupBy(guests, guest => [...flags, ...startLimits(guest)].join(' '))].flatMap(
		([options, group]) =>
			forEach('guest', namesOf(group), name => [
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

function withoutGroups(network: Network): readonly string[] {
	const staying = withoutFailback(network);
	return [...groupBy(movedGuests(network), guest => staying.has(guest))].flatMap(
		([stays, guests]) => add(guests, stays ? ['--failback 0'] : []),
	);
}

/** Guests with the same nodes share one rule, because guests that stay together may have only one. */
function nodeAffinities(network: Network): readonly Rule[] {
	const keyOf = (guest: Guest): string => {
		const rule = nodeRule(network, guest);
		return rule === null ? '' : `--nodes ${rule.nodes} --strict ${rule.strict}`;
	};
	return [...groupBy(movedGuests(network), keyOf)]
		.filter(([flags]) => flags !== '')
		.map(([flags, guests]) => ({
			type: 'node-affinity',
			id: `nodes-${guests[0].name}`,
			flags,
			guests: namesOf(guests),
		}));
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

function affinities(network: Network, refused: ReadonlySet<string>): readonly Rule[] {
	const moved = new Set(namesOf(movedGuests(network)));
	const isPossible = (names: readonly string[]): boolean =>
		names.length > 1 && names.every(name => moved.has(name) && !refused.has(name));
	const sets = uniq([...togetherSets(network).values()]).map(namesOf);
	const pairs = movedGuests(network).flatMap(({name, apartFrom}) =>
		apartFrom.filter(other => name < other).map(other => [name, other]),
	);
	const rule = (id: string, affinity: string, guests: readonly string[]): Rule => ({
		type: 'resource-affinity',
		id,
		flags: `--affinity ${affinity}`,
		guests,
	});
	return [
		...sets.filter(isPossible).map(guests => rule(`with-${guests[0] ?? ''}`, 'positive', guests)),
		...pairs
			.filter(isPossible)
			.map(guests => rule(`apart-${guests.join('-')}`, 'negative', guests)),
	];
}

const addRule = ({type, id, flags, guests}: Rule): readonly string[] =>
	wrapShellCommand([`ha-manager rules add ${type} ${id} ${flags} --resources`, ...sids(guests)]);
