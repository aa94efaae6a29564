/**
 * The owner's answer to "Which NICs go to which switch?":
 *
 *   1                      one switch for everything
 *   2                      two, with each bond and the corosync links split between them
 *   eno1,eno3/eno2,eno4    the NICs of each switch; `core=eno1` names one, `pve1.eno1` is of one node, `nas` all of a machine
 *   stack:2                any of these, for switches that are stacked
 */
import {uniq} from 'es-toolkit/array';
import {usage} from '../../../core/errors.ts';
import {suggest} from '../../../core/nearest.ts';
import {intersects} from '../../../core/lists.ts';
import type {RingLink, ImportedNode} from '../cluster/cluster.types.ts';
import {serverNameOfHost} from '../cluster/names.ts';
import {endOf, type ImportedNic, nicNamesBelow} from '../cluster/networks.ts';
import {bondWith, holderOf} from '../cluster/stack.ts';
import {findNamed, namesOf} from '../named.ts';

export type SwitchAnswer = {
	readonly isStack: boolean;
	/** `name`: as the owner calls it. */
	readonly switches: readonly {
		readonly name: string | null;
		readonly nics: readonly ImportedNic[];
	}[];
};

type Known = {
	readonly nodes: readonly ImportedNode[];
	readonly links: readonly RingLink[];
	/** The NICs that may be plugged into a switch. */
	readonly nics: readonly ImportedNic[];
};

const FORM = 'Write `1`, `2`, or the NICs of each switch, such as `eno1,eno3/eno2,eno4`.';

/** @throws RingproofError (64) for a NIC that no node has, or that is named for two switches */
export function readSwitchAnswer(answer: string, known: Known): SwitchAnswer {
	const text = answer.trim().replace(/^stack(ed)?\s*:\s*/i, '');
	const isStack = text !== answer.trim();
	if (/^(1|one)$/i.test(text)) return {isStack, switches: [{name: null, nics: known.nics}]};
	if (/^(2|two)$/i.test(text)) {
		const on = (side: number) => known.nics.filter(nic => sideOf(nic, known) === side);
		return {isStack, switches: [0, 1].map(side => ({name: null, nics: on(side)}))};
	}
	if (/^\d{1,3}$/.test(text))
		throw usage('usage', `The number ${text} does not say which NICs go where.`, FORM);
	const groups = text.split(/[/;|]/).map(group => {
		const [, name, list = ''] = /^\s*(?:([\w.-]+)\s*=)?(.*)$/s.exec(group) ?? [];
		const words = list.split(/[\s,]+/).filter(Boolean);
		if (words.length === 0) throw usage('usage', 'The answer has a switch without NICs.', FORM);
		for (const word of words) requireKnown(word, known);
		return {name: name === undefined ? null : serverNameOfHost(name), words};
	});
	const switchOf = (nic: ImportedNic): number => {
		// `pve1.eno1` is an exception to `eno1`.
		const [holders = []] = spellingsOf(nic, known.nodes)
			.map(names => groups.filter(({words}) => intersects(words, names)))
			.filter(found => found.length > 0);
		if (holders.length > 1)
			throw usage('usage', `${endOf(nic)} is named for two switches.`, 'Name each NIC once.');
		return groups.findIndex(group => group === holders[0]);
	};
	const places = known.nics.map(switchOf);
	return {
		isStack,
		switches: groups.map(({name}, index) => ({
			name,
			nics: known.nics.filter((_, at) => places[at] === index),
		})),
	};
}

/** What a NIC may be called, the most exact first. A bond or bridge stands for its NICs. */
function spellingsOf(
	{node, name}: ImportedNic,
	nodes: readonly ImportedNode[],
): readonly (readonly string[])[] {
	const interfaces = findNamed(nodes, node)?.interfaces ?? [];
	const above = namesOf(
		interfaces.filter(iface => nicNamesBelow(iface, interfaces).includes(name)),
	);
	return [[`${node}.${name}`], above.map(upper => `${node}.${upper}`), [node], [name], above];
}

function requireKnown(word: string, {nics, nodes}: Known): void {
	if (nics.some(nic => spellingsOf(nic, nodes).flat().includes(word))) return;
	const names = uniq(namesOf(nics));
	throw usage(
		'unknown-name',
		`\`${word.slice(0, 60)}\` is no NIC of the cluster’s networks.`,
		`${suggest(word, names, 'NICs')} ${FORM}`,
	);
}

/** Guesses which of two switches a NIC goes to (0 or 1), by its place in its bond or by its corosync link. Returns `null` if it has neither. */
function sideOf({node, name}: ImportedNic, {nodes, links}: Known): number | null {
	const nicNode = findNamed(nodes, node);
	if (nicNode === undefined) return null;
	const bond = bondWith(name, nicNode.interfaces);
	const index =
		bond?.ports.indexOf(name) ??
		links.findIndex(({addresses}) => {
			const holder = holderOf(nicNode, addresses.get(node));
			return holder !== undefined && nicNamesBelow(holder, nicNode.interfaces).includes(name);
		});
	return index === -1 ? null : index % 2;
}
