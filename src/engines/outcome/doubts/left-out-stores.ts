/** A live lab leaves out the storage that needs a kernel module or firmware. Nobody sees such a store fail, so it confirms nothing. */
import {memoize} from '../../../core/memoize.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {sharedStoresOf} from '../../interface/workload-state.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import type {Case, ClaimAnswer} from '../expectations/answer.types.ts';

export function unlessStoreIsLeftOut(
	answer: ClaimAnswer,
	claim: Claim,
	{network, run}: Pick<Case, 'network' | 'run'>,
): ClaimAnswer {
	if (run.evidence !== 'measured') {
		return answer;
	}
	const needed = storesBehind(network, claim, answer);
	const leftOut = sharedStoresOf(network).find(
		({store}) => needed.includes(store) && !reportedStores(run).has(store),
	);
	return leftOut === undefined
		? answer
		: {
				status: 'unknown',
				found: `the lab does not run ${leftOut.store}; use \`--engine simulator\``,
				needsSimulator: true,
			};
}

/** Returns the stores whose state the answer rests on. A guest whose node is off is down whatever its storage does. */
export function storesBehind(
	network: Network,
	claim: Claim,
	answer: ClaimAnswer,
): readonly string[] {
	if (claim.kind === 'storage') {
		return [claim.name];
	}
	if (claim.kind === 'service' || claim.kind === 'users') {
		const isUp = (answer.status === 'pass') === (claim.at !== 'none');
		return isUp ? [guestNamed(network, claim.name)?.storage ?? ''] : [];
	}
	if (claim.kind === 'split-brain' && answer.status === 'pass') {
		return sharedStores(network).flatMap(({name, mayDiverge}) => (mayDiverge ? name : []));
	}
	return ['stall', 'downtime'].includes(claim.kind) && answer.status === 'pass'
		? network.workload.services.map(({storage}) => storage)
		: [];
}

const reportedStores = memoize(
	({events}: ScenarioRun): ReadonlySet<string> =>
		new Set(events.flatMap(event => (event.kind === 'storage' ? event.store : []))),
);
