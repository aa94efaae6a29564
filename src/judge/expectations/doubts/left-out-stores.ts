/** Which stores an answer depends on. */
import type {Claim} from '../../../engines/interface/expectation.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import type {ClaimAnswer} from '../answer.types.ts';
import {isAboutGuest, limitsData} from '../../../engines/readings/claims.ts';

/** Returns the stores whose state the answer rests on. A guest whose node is off is down whatever its storage does. */
export function storesBehind(
	network: Network,
	claim: Claim,
	answer: ClaimAnswer,
): readonly string[] {
	if (claim.kind === 'storage') {
		return [claim.name];
	}
	if (isAboutGuest(claim)) {
		return mayBeUp(claim, answer) ? [guestNamed(network, claim.name)?.storage ?? ''] : [];
	}
	if (limitsData(claim)) {
		const stores = claim.lostWritesOf.map(name => guestNamed(network, name)?.storage ?? '');
		return stores.filter(store => store.startsWith('drbd:'));
	}
	if (claim.kind === 'split-brain' && answer.status === 'pass') {
		return sharedStores(network).flatMap(({name, mayDiverge}) => (mayDiverge ? name : []));
	}
	return ['stall', 'downtime'].includes(claim.kind) && answer.status !== 'fail'
		? network.workload.services.map(({storage}) => storage)
		: [];
}

/** An answer that another doubt has left open may have been a pass. */
const mayBeUp = ({at}: Extract<Claim, {readonly at: unknown}>, {status}: ClaimAnswer): boolean =>
	status === 'unknown' || (status === 'pass') === (at !== 'none');
