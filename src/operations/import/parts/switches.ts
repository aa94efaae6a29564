/** Builds the design's switches, the cables between them, and the questions about both. */
import {uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import {groupBy} from '../../../core/group-by.ts';
import {intersects} from '../../../core/lists.ts';
import type {CableSpec} from '../../../model/design/design.types.ts';
import {createUnion} from '../../../model/network/compile/union.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import type {MachineFacts} from '../facts.types.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {ask} from '../notes.ts';
import {stated} from '../stated.ts';
import type {Cabling, Known} from './cabling.ts';
import {switchMtu} from './jumbo-frames.ts';
import {carriesMulticast} from './multicast.ts';
import type {Wiring} from './wiring.types.ts';

/** Adds the switches to the wiring, and returns the cables between them. */
export function addSwitches(
	cablings: readonly Cabling[],
	{nodes, answer, facts, wiring}: Known & {readonly facts: MachineFacts; readonly wiring: Wiring},
	notes: Notes,
): Wiring['cables'] {
	const uses = cablings.flatMap(cabling => {
		const multicast = carriesMulticast(nodes, cabling.wire, notes);
		return cabling.switches.map(name => ({name, cabling, multicast}));
	});
	const byName = groupBy(uses, ({name}) => name);
	const pairs = mlagPairs(cablings, nodes);
	const isStack = answer?.isStack === true && byName.size > 1;
	for (const [name, switchPlugs] of byName) {
		const subnets = switchPlugs.flatMap(({cabling}) => cabling.wire.subnets);
		const pair = pairs.find(({names}) => names.includes(name));
		wiring.switches[name] = stated({
			title: `Carries ${subnets.length === 0 ? 'the guests’ network' : listed(subnets)}`,
			mtu: switchMtu(
				{name, cablings: switchPlugs.map(({cabling}) => cabling)},
				{nodes, facts},
				notes,
			),
			multicast: switchPlugs.some(({multicast}) => multicast === false) ? false : null,
			...(isStack ? {stack: 'stack1'} : {mlag: pair?.names.join('-')}),
		});
	}
	const guessed = cablings.filter(({isGuessed}) => isGuessed);
	askAboutGuessed(guessed, byName.size > guessed.length, notes);
	const unproven = answer === null ? pairs.filter(({isProven}) => !isProven) : [];
	const joined = [
		...pairs.map(({names}) => names),
		...(isStack ? [[...byName.keys()]] : []),
		...cablings.map(({switches: names}) => names),
	];
	const cables = cablesBetween(joined, unproven, notes);
	askAboutVlans(cablings, Object.values(cables), notes);
	const devices = guessed.flatMap(({switches: names}) => names);
	if (devices.length > 1)
		wiring.sharedRisks['one-switch'] = {
			kind: 'chassis',
			title: 'The switch that all networks are assumed to share',
			devices,
		};
	return cables;
}

/** A pair of switches. `isProven` is set if a running bond has ports on both in one aggregate. */
type Pair = {readonly names: readonly string[]; readonly isProven: boolean};

/** Finds the MLAG pairs. An LACP bond across two switches implies one, unless the bond's state shows otherwise. */
function mlagPairs(cablings: readonly Cabling[], nodes: readonly ImportedNode[]): readonly Pair[] {
	const plugs = cablings.flatMap(cabling => cabling.plugs);
	const bonds = nodes.flatMap(({name: node, interfaces, facts}) =>
		interfaces
			.filter(
				({mode, lacpRate}) =>
					mode === '802.3ad' ||
					mode === 'balance-tcp' ||
					(mode === 'balance-slb' && lacpRate !== null),
			)
			.map(({name, ports}) => {
				const bondPlugs = plugs.filter(({nic}) => nic.node === node && ports.includes(nic.name));
				const state = facts.lacp.find(other => other.bond === name);
				// `undefined` if the bond's state shows nothing: it was not read, or (below) a port is down.
				const works = state && state.hasPartner && state.idle.length === 0;
				const isUp = interfaces.every(iface => !ports.includes(iface.name) || !iface.isDown);
				return {
					names: uniq(bondPlugs.map(({to}) => to)).toSorted(),
					works: isUp ? works : undefined,
				};
			})
			.filter(({names}) => names.length === 2),
	);
	const pairs: Pair[] = [];
	for (const sameSwitchBonds of groupBy(bonds, ({names}) => names.join(' ')).values()) {
		const [{names}] = sameSwitchBonds;
		const isProven = sameSwitchBonds.some(({works}) => works === true);
		const isFree = pairs.every(pair => !intersects(pair.names, names));
		if (isFree && (isProven || sameSwitchBonds.every(({works}) => works === undefined)))
			pairs.push({names, isProven});
	}
	return pairs;
}

/** Returns the fewest cables that join the switches of each network. */
function cablesBetween(
	groups: readonly (readonly string[])[],
	unproven: readonly Pair[],
	notes: Notes,
): Record<string, CableSpec> {
	const union = createUnion();
	const cables: Record<string, CableSpec> = {};
	for (const names of groups) {
		for (const [index, name] of names.slice(1).entries()) {
			const before = names[index] ?? '';
			if (union.find(before) === union.find(name)) continue;
			union.join(before, name);
			const id = `${before}-${name}`;
			cables[id] = {ends: [before, name]};
			const isUnproven = unproven.some(pair => pair.names === names);
			ask(
				notes,
				isUnproven
					? `Are ${before} and ${name} an MLAG pair? That is assumed, with one cable between them, ` +
							`as LACP bonds span both. If they restart together, write \`stack\` for \`mlag\`.`
					: `How are ${before} and ${name} connected? One cable is assumed.`,
				{
					weight: 70,
					path: ['cables', id],
					// With three or more switches, any of them may be the one that the others depend on.
					worstCase: names.length === 2 && !isUnproven,
					failures: [
						`cable:${id}`,
						...(names.length === 2 ? [] : [`switch:${before}`, `switch:${name}`]),
					],
				},
			);
		}
	}
	return cables;
}

/** Asks whether networks that share switches have their own VLANs. No file on a node shows that. */
function askAboutVlans(
	cablings: readonly Cabling[],
	between: readonly CableSpec[],
	notes: Notes,
): void {
	const union = createUnion();
	for (const {
		ends: [a = '', b = ''],
	} of between)
		union.join(a, b);
	const domains = cablings.flatMap(({switches}) => switches.slice(0, 1).map(union.find));
	if (new Set(domains).size < domains.length) {
		ask(
			notes,
			'Does each network have its own VLAN on the switches? None is assumed, the worse case. If so, add `vlans: {untagged: N}` to its cables.',
			{weight: 60, path: ['cables'], worstCase: true, checks: ['subnets-kept-apart']},
		);
	}
}

const HOW_TO_ANSWER = 'If not, import again with `--switches 2`, or with the NICs of each switch.';

function askAboutGuessed(guessed: readonly Cabling[], hasOthers: boolean, notes: Notes): void {
	if (guessed.length === 0) return;
	// Where every node has a single NIC in a network, the files themselves show that its switch is not redundant.
	const bonded = guessed.filter(({wire}) => wire.nics.length > wire.nodes.length);
	const failures = [
		...(guessed.length > 1 ? ['shared-risk:one-switch'] : []),
		...bonded.flatMap(({switches}) => switches.map(name => `switch:${name}`)),
	];
	const nics = listed(uniq(guessed.flatMap(({plugs}) => plugs.map(({nic}) => nic.name))));
	const text = hasOthers
		? `Which switch is at ${nics}? LLDP does not show it; a separate one is assumed. If not, import again with \`--switches\`.`
		: guessed.length > 1
			? `Do all networks go through one switch? That is assumed, the worse case. ${HOW_TO_ANSWER}`
			: `Do all NICs lead to one switch? That is assumed${bonded.length > 0 ? ', also for both NICs of a bond' : ''}. ${HOW_TO_ANSWER}`;
	ask(notes, text, {
		failures,
		worstCase: !hasOthers,
		weight: guessed.length > 1 ? 100 : 90,
		path: guessed.length > 1 ? ['sharedRisks', 'one-switch'] : ['switches'],
	});
}
