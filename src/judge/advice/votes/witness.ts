import type {DesignSpec} from '../../../model/design/design.types.ts';
import {drop, entryOf, writtenNodes} from '../../../model/edit/spec.ts';
import {LINKS_MUST_DROP} from '../../../model/edit/witness.ts';
import {addLegs} from '../cabling/_bond.ts';
import {isSwitch, plugsOf, siteOf, switchIslands} from '../cabling/_cabling.ts';
import {isDeviceLost} from '../_caused-losses.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {proposeWitnessRepairs} from './_witness.ts';
import {REPAIRS} from '../_repair-names.ts';

/** Puts every third vote on one server: the QDevice, Ceph's tie-breaker, DRBD's diskless node, Gluster's arbiter and a mirror's witness. */
export const witness: RepairKind = (design, problem) => {
	const host = design.network.cluster?.qdevice?.device;
	return problem.cause === 'even-votes' && host !== undefined
		? [withoutQdevice(host)]
		: [...proposeWitnessRepairs(design, problem), ...secondLine(design, problem)];
};

/** Proposes to remove the QDevice. With one, the check `even-votes` fails for an odd number of node votes, where it only weakens the cluster. */
const withoutQdevice = (host: string): Repair => ({
	id: `${REPAIRS.witness}:no-qdevice`,
	title: `Remove the QDevice on ${host} (\`pvecm qdevice remove\`), which an odd number of nodes does not need.`,
	change(draft) {
		drop(draft.stack.corosync?.quorum, 'device');
		const machine = entryOf(draft.servers, host);
		if (machine.role === 'arbiter') {
			machine.role = 'bystander';
		}
	},
});

/** Gives a second line to a witness that is cabled to one site alone. When that site's switch fails, the other site cannot reach it. */
function secondLine(
	{spec, network}: DesignAsWritten,
	{losses}: ProblemToRepair,
): readonly Repair[] {
	const server = network.cluster?.qdevice?.device ?? network.workload.ceph?.tiebreaker ?? '';
	const [only, ...others] = plugsOf(spec, server);
	const loss =
		only &&
		losses.find(candidate => isDeviceLost(candidate, only.far) && !isDeviceLost(candidate, server));
	if (only === undefined || loss === undefined || others.length > 0) {
		return [];
	}
	const islandOf = switchIslands(spec);
	const to = writtenNodes(spec)
		.flatMap(node => plugsOf(spec, node))
		.map(({far}) => far)
		.filter(far => isSwitch(spec, far) && islandOf(far) === islandOf(only.far))
		.find(far => !isDeviceLost(loss, far) && siteOf(spec, far) !== siteOf(spec, only.far));
	if (to === undefined) {
		return [];
	}
	const change = (draft: DesignSpec): void => addLegs(draft, [{server, nic: only.nic, to}]);
	return [
		{
			id: `${REPAIRS.witness}:line-to-${to}`,
			title: `Connect the witness ${server} to ${to} as well as to ${only.far}, and bond the two lines. A slow line will do. ${LINKS_MUST_DROP}`,
			suffices: 'slow-line',
			change,
		},
	];
}
