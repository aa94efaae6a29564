/** Ceph marks a lost host out after ten minutes, and then copies its data. "Settled" does not wait for that, so a pass says what it has not seen. */
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {copyLayout, isSiteDown} from '../../../model/network/queries/ceph-copies.ts';
import {ringPaths} from '../../../model/network/queries/reach.ts';
import {cablesOf} from '../../../model/network/queries/storage-paths.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import type {Case, ClaimAnswer} from '../expectations/answer.types.ts';
import {expectsHealth, isCountedClaim} from '../expectations/claims.ts';
import {situationAfter} from '../situation.ts';

export function withComingRebuild(answer: ClaimAnswer, claim: Claim, context: Case): ClaimAnswer {
	if (
		answer.status !== 'pass' ||
		!isExposed(context.network, claim) ||
		!isRebuildDue(claim, context)
	) {
		return answer;
	}
	const words = 'Ceph’s rebuild was still to come';
	return {...answer, caveat: answer.caveat === undefined ? words : `${answer.caveat}; ${words}`};
}

const OF_COROSYNC: readonly Claim['kind'][] = ['quorate', 'links', 'memberships', 'without-quorum'];

/** Whether the rebuild's traffic can change the answer. */
function isExposed(network: Network, claim: Claim): boolean {
	if (network.workload.ceph === null) {
		return false;
	}
	if (OF_COROSYNC.includes(claim.kind)) {
		return (isCountedClaim(claim) || expectsHealth(claim)) && sharesCables(network);
	}
	return claim.kind === 'storage'
		? claim.name === 'ceph' && expectsHealth(claim)
		: claim.kind === 'round-trip' || claim.kind === 'stall';
}

const sharesCables = memoize((network: Network): boolean => {
	const ofStorage = new Set(storagePaths(network).flatMap(({path}) => cablesOf(path)));
	return ringPaths(network)
		.flatMap(cablesOf)
		.some(cable => ofStorage.has(cable));
});

/** Whether a host of OSDs is lost at the end of the claim's watch and not yet marked out, and enough others are left to take its copies. */
function isRebuildDue(claim: Claim, {network, events, span}: Case): boolean {
	const {osdHosts = [], size = 0} = network.workload.ceph ?? {};
	const seen = [...events, ...span.watchOf(claim)];
	const {idle, workload, broken} = situationAfter(network, seen);
	const views = workload.stores.get('ceph');
	const lost = osdHosts.filter(
		({device}) => idle.has(device) || views?.get(device)?.state === 'blocked',
	);
	const nooutOrRebuilding = new Set([
		...broken.effects.flatMap(effect => (effect.kind === 'noout' ? effect.device : [])),
		...seen.flatMap(event =>
			event.kind === 'note' && event.topic === 'ceph-rebuild' ? String(event.values['node']) : [],
		),
	]);
	const layout = copyLayout(network);
	const isUp = (host: string): boolean => lost.every(({device}) => device !== host);
	return (
		layout !== null &&
		osdHosts.length - lost.length >= size &&
		lost.some(({device}) => !nooutOrRebuilding.has(device) && !isSiteDown(layout, device, isUp))
	);
}
