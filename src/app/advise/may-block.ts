/** The steps are only forecast. Some risks of a forecast turn out to block once the failures are run. */
import {figuresIn} from '../../judge/checks/_figures.ts';
import {lowestLimit} from '../../judge/checks/_requirements.ts';
import {timeoutMs} from '../../judge/checks/recovery/_gaps.ts';
import {type Finding, toActOn} from '../../judge/scoring/findings/read.ts';
import {type CheckId, hasCheck} from '../../model/network/check-ids.ts';
import type {Variant} from './search.ts';

/** The checks that warn of resets or of memberships that do not last. Whether that happens depends on timing. */
const OF_TIMING: readonly CheckId[] = [
	'switching-vs-watchdog',
	'token-vs-watchdog',
	'token-vs-stalls',
	'consensus-vs-token',
	'latency-effects',
	'multicast-where-needed',
	'multicast-loss',
	'packet-loss',
	'bonds-meet-one-switch',
	'corosync-bond-mode',
	'address-vs-tunnel',
];

/** Returns the gravest risk that a proof of this design may find to block, or `undefined` if the forecast can promise it is ready. */
export function riskThatMayBlock(variant: Variant): Finding | undefined {
	const {checks} = variant.judgement;
	const failed = [...OF_TIMING, ...longWaits(variant)].filter(id =>
		checks.some(check => check.id === id && check.status === 'fail'),
	);
	return toActOn(variant.judgement).find(one => failed.some(id => hasCheck(one.checks, id)));
}

/** The checks that have found a wait beneath corosync which, with corosync's own timeouts, reaches the limit on an outage. */
function longWaits({design: {network}, judgement: {checks}}: Variant): readonly CheckId[] {
	const limitMs = lowestLimit(network, 'outage')?.value ?? Infinity;
	const reformMs = network.cluster === null ? 0 : timeoutMs(network.cluster);
	const waits = [
		['token-vs-tunnel-restart', figuresIn(checks, 'token-vs-tunnel-restart').tunnelMs],
		['switching-vs-token', figuresIn(checks, 'switching-vs-token').silentMs],
		['ring-mtu', figuresIn(checks, 'ring-mtu').discoveryMs],
	] as const;
	return waits.flatMap(([id, waitMs = 0]) => (waitMs + reformMs >= limitMs ? id : []));
}
