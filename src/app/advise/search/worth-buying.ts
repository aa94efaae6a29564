/** What a recommended step may buy against a risk. */
import {COST_TIERS} from '../../../judge/advice/_purchase.ts';
import {hasCheck} from '../../../model/network/check-ids.ts';
import {loadMatters, resetsNodes} from '../../../judge/checks/latency/_loaded.ts';
import {type Finding, isOfCheck, rowsOfFinding} from '../../../judge/scoring/findings/read.ts';
import type {Variant} from './search.ts';
import {isHome} from '../../../judge/advice/_change.ts';

export const isWorthMoney = (finding: Finding, variant: Variant): boolean =>
	!costsOnlyQuorum(finding, variant) && !isAllowedAtHome(finding, variant);

/** Whether a finding is about failures that a home's purpose allows. No purpose allows damage to data. */
export function isAllowedAtHome(finding: Finding, {design, judgement}: Variant): boolean {
	const rows = isOfCheck(finding) ? [] : rowsOfFinding(finding, judgement);
	const isAllowed = rows.length > 0 && rows.every(({demand}) => demand === 'accept');
	return isHome(design) && finding.harm !== 'data' && (isAllowed || finding.state === 'accepted');
}

/**
 * Whether the requirements accept the loss of a shared part, such as a switch, which is a risk only because quorum goes with it. Without HA, that stops
 * no guest, so nothing is bought.
 */
const costsOnlyQuorum = (finding: Finding, {design, judgement}: Variant): boolean =>
	finding.cause === 'partition' &&
	!loadMatters(design.network) &&
	rowsOfFinding(finding, judgement).every(row => row.class === 'shared' && row.demand === 'accept');

export const isSevereRisk = ({state, harm}: Finding): boolean =>
	state === 'to-decide' && (harm === 'data' || harm === 'every-guest');

/**
 * Returns the highest cost tier for a small recommended step: small parts, or free. Parts for a second corosync link are bought only where a loss of
 * quorum resets nodes. Other parts are bought only for an open risk that concerns a check, the votes, data or every guest.
 */
export function smallStepTierFor(finding: Finding, {design: {network}}: Variant): number {
	const {id, state, checks, failures} = finding;
	const isLinkWanted =
		resetsNodes(network) && (state === 'to-decide' || network.cluster?.rings.length === 1);
	const isWide =
		state === 'to-decide' &&
		(failures.length === 0 || isSevereRisk(finding) || finding.cause === 'votes');
	const isWorthParts =
		(hasCheck(checks, 'redundant-ring-links') && isLinkWanted) ||
		(isWide && id !== 'redundant-ring-links');
	return isWorthParts ? COST_TIERS.smallParts : COST_TIERS.free;
}
