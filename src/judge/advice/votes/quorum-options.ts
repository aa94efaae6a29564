import type {DesignSpec} from '../../../model/design/design.types.ts';
import {corosyncOf, type Repair, type RepairKind} from '../_change.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {mayFenceInLoop} from '../../../model/network/queries/fencing.ts';
import {listEntries, setKeys} from '../_sections.ts';
import {adviseOneVote} from '../../checks/_words.ts';

/** The options that can give quorum to a minority. `expected_votes` can also deny it to a majority. */
const MINORITY_OPTIONS = [
	'expected_votes',
	'last_man_standing',
	'allow_downscale',
	'auto_tie_breaker',
] as const;

/** The options that only configure one of those above, and are removed with them. */
const COMPANIONS = ['last_man_standing_window', 'auto_tie_breaker_node'];

const SUSPECTS: Partial<Record<ProblemToRepair['cause'], readonly string[]>> = {
	'wait-for-all': ['wait_for_all'],
	votes: ['expected_votes'],
};

/** Restores votequorum's defaults: each node has one vote, and quorum needs a majority. */
export const quorumOptions: RepairKind = (design, {cause}) => {
	const quorum = corosyncOf(design).quorum ?? {};
	const isLoop = mayFenceInLoop(design.network.cluster);
	const suspects = SUSPECTS[isLoop ? 'wait-for-all' : cause] ?? MINORITY_OPTIONS;
	const keys = suspects.filter(key => Object.hasOwn(quorum, key));
	const weighted = Object.entries(design.spec.servers)
		.filter(([, {votes = 1}]) => votes !== 1)
		.map(([name]) => name);
	const isLms =
		design.network.cluster?.qdevice?.algorithm === 'lms' &&
		design.network.cluster.members.length % 2 === 0;
	// A line that turns a default off is quoted whole, or the step would read as if it turned the option off.
	const lines = keys.map(key => (key === 'wait_for_all' && isLoop ? `${key}: 0` : key));
	const options: Repair = {
		id: `quorum-options:${keys.join('+')}`,
		title: `Remove ${formatNamesBriefly(lines.map(line => `\`${line}\``))} from the quorum section of corosync.conf.`,
		namedOptions: keys,
		change: draft =>
			removeKeys(
				draft,
				keys.length > 0 && suspects === MINORITY_OPTIONS ? [...keys, ...COMPANIONS] : keys,
			),
	};
	const votes: Repair = {
		id: 'quorum-options:votes',
		title: adviseOneVote(formatNamesBriefly(weighted)),
		change: draft => weighted.forEach(name => delete draft.servers[name]?.votes),
	};
	const algorithm: Repair = {
		id: 'quorum-options:ffsplit',
		title: 'Run the QDevice with `algorithm: ffsplit` and one vote.',
		change({stack}) {
			const device = stack.corosync?.quorum?.device;
			delete device?.votes;
			setKeys(device?.net, {algorithm: 'ffsplit'});
		},
	};
	return [
		...(keys.length > 0 ? [options] : []),
		...(weighted.length > 0 ? [votes] : []),
		...(isLms ? [algorithm] : []),
	];
};

function removeKeys({stack: {corosync}}: DesignSpec, keys: readonly string[]): void {
	const kept = listEntries(corosync?.quorum).filter(([key]) => !keys.includes(key));
	setKeys(corosync, {quorum: kept.length === 0 ? undefined : Object.fromEntries(kept)});
}
