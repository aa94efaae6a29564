/** Up to version 5, a check said among its `values` what kind of flaw it had found. */
import type {CheckResult} from '../judge/scoring/result.types.ts';
import type {FlawKind} from '../judge/checks/check.types.ts';
import {figures} from '../judge/checks/_figures.ts';

type Values = CheckResult['values'];

/** The first flag that is set gives the kind. */
const KINDS: readonly (readonly [flag: string, kind: FlawKind])[] = [
	['missesRttGate', 'link-stays-full-beyond-limit'],
	['resetsNodes', 'link-stays-full'],
	['isShortJob', 'short-job'],
	['unlimited', 'unlimited-traffic'],
	['isLikelyMissed', 'likely-too-slow'],
	['isOneSegment', 'one-segment'],
	['isLoss', 'lossy-detour'],
	['isDead', 'dead-spare-link'],
	['changesLatency', 'root-decides-latency'],
	['isEveryLink', 'bond-beneath-every-link'],
	['risksQuorum', 'fence-loop'],
	['losesLeases', 'leases-expire'],
];

/** The values stay as they were saved. */
export function readFlags(check: CheckResult): CheckResult {
	const {values, gate} = check;
	const isSet = (flag: string): boolean => values[flag] === true;
	const flaw =
		isSet('isFallback') && gate ? 'slow-fallback' : KINDS.find(([flag]) => isSet(flag))?.[1];
	const failures = values['harmfulFailures'] ?? values['seenIn'];
	return {
		...check,
		...(flaw !== undefined && {flaw}),
		...(isSet('isNote') && {isNote: true}),
		...(isSet('isUntested') && {awaits: 'repair'}),
		...(isSet('untrusted') && {awaits: 'trusted-run'}),
		...(isSet('simulatorOnly') && {awaits: 'simulator'}),
		...(typeof failures === 'string' && {failures: failures.split(', ').filter(Boolean)}),
		values: {...values, ...figuresIn(values)},
	};
}

const figuresIn = ({isAtHome, oneNodeCanKeepQuorum}: Values): Values =>
	figures({
		...(isAtHome === false && {unreachedAtHome: 0}),
		...(oneNodeCanKeepQuorum === true && {quorumNodesMin: 1}),
	});
