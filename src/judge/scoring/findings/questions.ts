/** Which of the three answers a check denies when it fails. */
import type {CheckId} from '../../../model/network/check-ids.ts';
import type {CheckResult} from '../result.types.ts';
import type {Finding} from './schema.ts';
import {readOutcomeFlags} from '../../checks/_flags.ts';

type Questions = Finding['questions'];
type ByCheck = Readonly<Partial<Record<CheckId, Questions>>>;

/** The answers that a check bears on whenever it does not pass, even if it does not block. */
const ALWAYS: ByCheck = {
	'cluster-forms': ['quorum', 'users'],
	'qdevice-reachable': ['quorum'],
	'switching-vs-watchdog': ['quorum'],
	'fencing-race': ['quorum', 'users'],
	'users-reach-services': ['users'],
	'storage-reachable': ['users'],
	'services-can-move': ['users'],
	'services-come-back': ['users'],
	'guests-fit-in-memory': ['users'],
	'ring-latency': ['latency'],
	'ring-under-load': ['latency'],
	'ring-and-storage': ['latency'],
} satisfies Partial<Record<CheckId, Questions>>;

/** What a check denies when it blocks. Guests need quorum to restart, and are reset without it. */
const BLOCKING_CATEGORIES: Readonly<Record<CheckResult['category'], Questions>> = {
	latency: ['latency'],
	quorum: ['quorum', 'users'],
	'split-brain': ['quorum', 'users'],
	redundancy: ['users'],
	reachability: ['quorum', 'users'],
	storage: ['users'],
	recovery: ['quorum', 'users'],
	configuration: ['users'],
};

/** The blocking checks that deny other answers than their category does. */
const BLOCKING_CHECKS: ByCheck = {
	'packet-loss': ['quorum'],
	'token-vs-stalls': ['quorum', 'users'],
	'consensus-vs-token': ['quorum', 'users'],
	'quorum-configuration': ['quorum', 'users'],
	'ring-and-storage': ['quorum', 'users'],
	'users-reach-services': ['users'],
	'service-away-after-fault': ['users'],
	'services-come-back': ['users'],
	'leases-move': ['users'],
	'sbd-settings': ['users'],
	// The rows of the table say which answers they deny.
	'required-failures-survived': [],
	// Whoever listens in takes neither quorum nor guests away.
	'ring-on-public-network': [],
} satisfies Partial<Record<CheckId, Questions>>;

export const questionsOfCheck = (check: CheckResult): Questions =>
	readOutcomeFlags(check).losesLeases === true ? ['users'] : lookUpQuestions(check);

function lookUpQuestions({id, category, gate, status, values}: CheckResult): Questions {
	// A flaw beneath every corosync link leaves no way to keep quorum.
	const {isEveryLink, risksQuorum: isAtRisk} = readOutcomeFlags({values});
	const risksQuorum = category === 'split-brain' || isEveryLink === true || isAtRisk === true;
	const slowsFallback =
		id === 'spare-links' && readOutcomeFlags({values}).isFallback === true && gate;
	const always =
		slowsFallback || readOutcomeFlags({values}).changesLatency === true
			? (['latency'] as const)
			: (ALWAYS[id] ?? (risksQuorum ? ['quorum'] : []));
	if (!gate || status !== 'fail') {
		return always;
	}
	const ofResets: Questions =
		readOutcomeFlags({values}).resetsNodes === true ? ['quorum', 'users'] : [];
	return [...new Set([...always, ...deniedBy({id, category, values}), ...ofResets])];
}

/** The answers that a blocking check denies. A check that fails by packet loss, such as on a detour, counts like `packet-loss`. */
function deniedBy({
	id,
	category,
	values,
}: Pick<CheckResult, 'id' | 'category' | 'values'>): Questions {
	return (
		BLOCKING_CHECKS[readOutcomeFlags({values}).isLoss === true ? 'packet-loss' : id] ??
		BLOCKING_CATEGORIES[category]
	);
}
