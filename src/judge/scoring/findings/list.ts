/** From the rules to the findings, on which the answers, the verdict, the score and every report are based. */
import type {Facts, Rule} from '../rules/rule.types.ts';
import type {Finding} from './schema.ts';
import type {Flaw} from './flaw.ts';
import {compareFindingSeverity} from './read.ts';
import {decide} from './decisions.ts';
import {groupFlaws} from './group.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {isTooFar} from './too-far.ts';
import {toFinding} from './finding.ts';

export type FindingWithFlaws = {readonly finding: Finding; readonly flaws: readonly Flaw[]};

/**
 * Lists the findings, the most severe state first. Within a state, the order is: nodes that are too far apart for one cluster, data at risk, the
 * loss of a site, and then the rest.
 */
export function listFindings(facts: Facts, rules: readonly Rule[]): readonly FindingWithFlaws[] {
	const {network} = facts;
	const flaws: Flaw[] = [];
	for (const rule of rules) {
		flaws.push(...rule.find(facts, flaws));
	}
	// The repair for the loss of a site moves votes or copies, which changes what its switches need.
	const urgencyOf = (finding: Finding): number =>
		4 * Number(isTooFar(finding, network)) +
		2 * Number(finding.harm === 'data') +
		Number(isOfKind(finding.failures[0] ?? '', 'site'));
	// Failures stand where the check that reports them does.
	const positionOf = ({finding, flaws: own}: FindingWithFlaws): number =>
		flaws.findIndex(found => found.id === finding.checks[0] || own.includes(found));
	return groupFlaws({network, flaws})
		.map(group => ({
			finding: decide(toFinding(group, network), group, network),
			flaws: group.flaws,
		}))
		.sort(
			(a, b) =>
				compareFindingSeverity(a.finding, b.finding) ||
				urgencyOf(b.finding) - urgencyOf(a.finding) ||
				positionOf(a) - positionOf(b),
		);
}
