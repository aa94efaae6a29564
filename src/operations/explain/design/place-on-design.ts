/** Matches the nodes in the logs to those of a design, by name, or by node id if the names differ. */
import {difference} from 'es-toolkit/array';
import {invalid} from '../../../core/errors.ts';
import {quorumConfigOf} from '../../../model/cluster/votequorum/section.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {formatNameList} from '../../../engines/readings/words.ts';
import {inferNodelist, nodeidsIn} from '../reading/nodelist.ts';
import type {MergedLog} from '../reading/observation.types.ts';
import {type NamedLog, renameLoggedNodes} from '../reading/rename.ts';
import {namesIn, nodesIn} from '../reading/lines.ts';

/** @throws RingproofError (65) when the logs speak of nodes that the design does not have */
export function placeOnDesign(merged: MergedLog, {cluster, name}: Network): NamedLog {
	const members = cluster?.members ?? [];
	const loggedNames = new Set([...nodesIn(merged.bootSpans), ...namesIn(merged.observations)]);
	const nodelist = inferNodelist(
		merged,
		new Map(
			members
				.filter(({device}) => loggedNames.has(device))
				.map(({device, nodeid}) => [device, nodeid]),
		),
	);
	const notInDesign = difference(nodeidsIn(nodelist.members), nodeidsIn(members));
	if (notInDesign.length > 0) {
		throw invalid(
			'other-cluster',
			`The logs speak of ${formatNameList(notInDesign.map(nodeid => `node ${nodeid}`))}, which the design \`${name}\` does not have.`,
			'Give the design of the cluster that wrote the logs; `ringproof import` makes one of its reports.',
		);
	}
	const names = new Map<string, string>(
		nodelist.members.map(({name: loggedName, nodeid}) => [
			loggedName,
			members.find(member => member.nodeid === nodeid)?.device ?? loggedName,
		]),
	);
	const placed = renameLoggedNodes(
		{merged, nodelist},
		{nameOf: loggedName => names.get(loggedName) ?? loggedName},
	);
	const notInLogs = members
		.filter(({nodeid}) => !nodeidsIn(nodelist.members).includes(nodeid))
		.map(({device, nodeid}) => ({name: device, nodeid, hasLog: false, isWitness: false}));
	const all = [...placed.nodelist.members, ...notInLogs].toSorted((a, b) => a.nodeid - b.nodeid);
	const linkCount = Math.max(nodelist.linkCount, cluster?.rings.length ?? 1);
	const votes = cluster === null ? null : quorumConfigOf(cluster);
	return {
		...placed,
		nodelist: {members: all, linkCount, ...(votes?.ok === true && {quorum: votes.config})},
	};
}
