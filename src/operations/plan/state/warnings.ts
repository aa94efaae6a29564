/** Finds the problems in the reports that no rule of a plan evaluates. Each becomes a condition of the answer "yes". */
import {joined} from '../../../core/text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {MachineFacts} from '../../import/facts.types.ts';
import {unmodelledPools} from '../../import/parts/ceph-pools.ts';
import type {Warning} from './live.types.ts';
import {serverAt, statesOf} from './members.ts';

export const readWarnings = (design: Network, facts: MachineFacts): readonly Warning[] => [
	...cephWarnings(facts),
	...poolWarnings(design, facts),
	...agentWarnings(design, facts),
	...haWarnings(facts),
];

/** The plan reads the first five from the monitors, the OSDs and the placement groups. The others do not bear on a stop. */
const UNDERSTOOD = [
	/^\d+ osds? down$/,
	/^\d+ hosts? \(\d+ osds?\) down$/,
	/^\d+\/\d+ mons down, quorum /,
	/^Degraded data redundancy: /,
	/^\d+\/\d+ objects misplaced /,
	/^((noout|noscrub|nodeep-scrub),?)+ flag\(s\) set$/,
	/^\d+ pgs not (deep-)?scrubbed in time$/,
	/^mons? (is|are) allowing insecure global_id reclaim$/,
];

function cephWarnings(facts: MachineFacts): readonly Warning[] {
	const all = new Set(statesOf(facts, 'ceph').flatMap(({warnings}) => warnings));
	const texts = [...all]
		.filter(text => !UNDERSTOOD.some(pattern => pattern.test(text)))
		.map(text => `“${text}”`);
	const [first] = texts;
	return first === undefined
		? []
		: [
				{
					onlyIf:
						texts.length === 1
							? `Ceph’s warning ${first} is harmless`
							: `Ceph’s warnings, such as ${first}, are harmless`,
					why: `Ceph reports ${joined(texts)}, which Ringproof does not weigh. Look at \`ceph health detail\`, and fix what concerns the nodes that stay on.`,
				},
			];
}

/** A pool that the import has named already is an open question of the design, or its owner has confirmed it. */
const poolWarnings = ({unconfirmed}: Network, facts: MachineFacts): readonly Warning[] =>
	unmodelledPools(facts)
		.filter(({text}) => !unconfirmed.some(known => known.text.includes(text)))
		.map(({name, text}) => ({
			onlyIf: `the Ceph pool ${name} keeps enough copies`,
			why: `${text} Ask Ceph with \`ceph osd ok-to-stop\` and the OSDs that go down.`,
		}));

function agentWarnings(design: Network, facts: MachineFacts): readonly Warning[] {
	const agents = new Map(
		statesOf(facts, 'ha').flatMap(({troubled}) =>
			troubled.map(entry => [entry.node, entry.status] as const),
		),
	);
	return [...agents].map(([name, status]) => ({
		node: serverAt(design, name),
		onlyIf: `the HA agent of ${name} works`,
		why: `\`ha-manager status\` shows it as “${status}”, so ${name} may take over no guest. Look at its \`journalctl -u pve-ha-lrm\`.`,
	}));
}

/** Matches the HA states that need no warning. A guest that is being moved or is frozen is handled by a rule of its own. */
const CALM_GUEST = /^(started|stopped|disabled|ignored|freeze)$/;

function haWarnings(facts: MachineFacts): readonly Warning[] {
	const guests = new Set(
		facts.haServices.flatMap(({id, state}) => (CALM_GUEST.test(state) ? [] : `${id} (${state})`)),
	);
	const master = {
		onlyIf: 'the HA master works',
		why: 'It has stopped reporting, so no guest would be recovered. Look at `journalctl -u pve-ha-crm`.',
	};
	const ofGuests = {
		onlyIf: `the HA state of ${joined([...guests])} does not matter`,
		why: `\`ha-manager status\` shows ${joined([...guests])}. The HA manager may not move a guest in such a state.`,
	};
	return [
		...(statesOf(facts, 'ha').some(({isMasterSilent}) => isMasterSilent) ? [master] : []),
		...(guests.size > 0 ? [ofGuests] : []),
	];
}
