import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import {NO_PLACES} from '../../../core/places.ts';
import {asName, oneOrMany} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addServer} from '../../../model/edit/servers.ts';
import {copyOf, writtenNodes} from '../../../model/edit/spec.ts';
import {compileDraft} from '../../../model/network/compile.ts';
import {isOfKind, nameInId} from '../../../model/network/failure-ids.ts';
import {siteOf} from '../cabling/_cabling.ts';
import {type CausedLoss, isDeviceLost} from '../_caused-losses.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {planNodeCopy} from './_new-node.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {proposeWitnessRepairs} from './_witness.ts';

/** Balances a site or rack that has most of the votes, with as many nodes outside it and a witness that decides between the halves. */
export const balanceVotes: RepairKind = (design, problem) =>
	problem.cause === 'even-votes'
		? evenOutSites(design)
		: problem.losses
				.filter(loss => votesAhead(design, loss) > 0 && !isOfKind(loss.id, 'server', 'daemon'))
				.slice(0, 1)
				.flatMap(loss => proposeNodesOutside(design, problem, loss));

/** Returns the votes of the members that a failure takes, minus the votes of those that survive. */
function votesAhead({network}: DesignAsWritten, loss: CausedLoss): number {
	const members = network.cluster?.members ?? [];
	return sum(
		members.map(({device, votes}) => (loss.after?.dead.has(device) === true ? votes : -votes)),
	);
}

/** Adds a node at the smaller of two sites to make the number even, because two sites cannot do without their QDevice. */
function evenOutSites({spec, network}: DesignAsWritten): readonly Repair[] {
	const sites = [...groupBy(writtenNodes(spec), node => siteOf(spec, node))];
	const [[site, nodes] = [undefined, []]] = sites.toSorted(([, a], [, b]) => a.length - b.length);
	const lacksOne = sites.length === 2 && writtenNodes(spec).length === 2 * nodes.length + 1;
	const template = planNodeCopy(spec, nodes);
	if (!network.cluster?.qdevice || !lacksOne || site === undefined || template === undefined) {
		return [];
	}
	return [
		{
			id: 'balance-votes',
			title: `${template.preparation}Add a node at ${site}, wired like ${template.node}, so that both sites have the same number of votes.`,
			change(draft) {
				template.prepare(draft);
				addServer(draft, template.node);
			},
		},
	];
}

const placeText = (loss: CausedLoss, site: string | undefined): string =>
	site !== undefined && isOfKind(loss.id, 'site')
		? `at ${asName(site)}`
		: `outside ${nameInId(loss)}`;

function proposeNodesOutside(
	design: DesignAsWritten,
	problem: ProblemToRepair,
	loss: CausedLoss,
): readonly Repair[] {
	const {spec} = design;
	const template = planNodeCopy(
		spec,
		writtenNodes(spec).filter(member => !isDeviceLost(loss, member)),
	);
	if (template === undefined) {
		return [];
	}
	const count = votesAhead(design, loss);
	const addNodes = (draft: DesignSpec): void => {
		template.prepare(draft);
		for (let added = 0; added < count; added += 1) {
			addServer(draft, template.node);
		}
	};
	const larger = copyOf(spec);
	addNodes(larger);
	const {network, problems} = compileDraft(larger, {placeOf: NO_PLACES});
	const [witness] =
		problems.length > 0
			? []
			: proposeWitnessRepairs({spec: larger, network}, {...problem, losses: [loss]});
	if (witness === undefined && network.cluster?.qdevice === null) {
		return [];
	}
	const {title, weakens = null, addsCopies, suffices} = witness ?? {};
	const where = placeText(loss, siteOf(spec, template.node));
	const nodes = `${oneOrMany(count, 'a node', `${count} nodes`)} ${where}`;
	return [
		{
			id: 'balance-votes',
			title:
				`${template.preparation}Add ${nodes}, wired like ${template.node}. ${title ?? ''}`.trim(),
			weakens,
			...(addsCopies && {addsCopies}),
			...(suffices && {suffices}),
			change(draft) {
				addNodes(draft);
				witness?.change(draft);
			},
		},
	];
}
