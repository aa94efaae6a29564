import {isRepaired} from '../../src/app/advise/effects/repair-outcome.ts';
import type {Proposal} from '../../src/judge/advice/_change.ts';
import {listProblemsOfFinding} from '../../src/judge/advice/_problems.ts';
import {COST_TIERS, costTierOf} from '../../src/judge/advice/_purchase.ts';
import {repairsFor} from '../../src/judge/advice/index.ts';
import {judge} from '../../src/judge/scoring/judge.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import type {Answers} from '../../src/model/draft/answers.types.ts';
import {editDesignData} from '../../src/model/edit/edit-design.ts';
import {networkOf} from './networks.ts';

/** Another storage, fewer nodes, stretch mode, and corosync off the tunnel that was asked for are other answers, and no settings of `init`. */
const changesAnswer = ({id, title}: Proposal, {vpn}: Partial<Answers>): boolean =>
	id.startsWith('guest-disks') ||
	id.startsWith('far-nodes') ||
	title.includes('stretch mode') ||
	(vpn !== undefined && id.startsWith('link-priority'));

/** A mere note does not justify moving corosync or migrations off a hoster's private network. */
const leavesPrivateNetwork = ({id}: Proposal, {where}: Partial<Answers>): boolean =>
	where === 'rented' && /^(link-priority|traffic-network)/.test(id);

/** Lists each finding of a draft, notes too, with the repair that removes it, costs nothing and keeps the answers. */
export function freeRemedies(text: string, answers: Partial<Answers> = {}): readonly string[] {
	const design = {spec: specOf(text), network: networkOf(text)};
	const before = judge({network: design.network, runs: []});
	const after = ({change}: Proposal) =>
		judge({network: networkOf(editDesignData(text, change)), runs: []});
	return before.findings
		.filter(({state}) => state !== 'accepted')
		.flatMap(finding =>
			listProblemsOfFinding(design.network, before, finding)
				.flatMap(problem => repairsFor(design, problem))
				.filter(repair => costTierOf(repair) === COST_TIERS.free && !changesAnswer(repair, answers))
				.filter(repair => finding.state !== 'note' || !leavesPrivateNetwork(repair, answers))
				.filter(repair => isRepaired(finding, before, after(repair)))
				.map(({id}) => `${finding.id}: ${id}`),
		);
}
