/** A passed check in a report: its title, and its one figure if it has one. */
import {formatRateBps} from '../../core/quantity-text.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {CheckResult} from '../../judge/scoring/result.types.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

type Figure = readonly [key: string, write: (value: number) => string];

const atMost = (ms: number): string => `at most ${formatDurationMs(ms)}`;

/** The key of each figure in the check's `values`. Round trips between nodes have their own section. */
const FIGURES: Readonly<Record<string, Figure>> = {
	'cluster-forms': ['slowestMs', atMost],
	'comes-together-again': ['slowestMs', atMost],
	'outage-after-fault': ['longestMs', atMost],
	'token-vs-watchdog': ['tokenAndConsensusMs', formatDurationMs],
	'token-and-consensus': ['tokenAndConsensusMs', formatDurationMs],
	'links-vs-token': ['noticedMs', ms => `after ${formatDurationMs(ms)}`],
	'token-vs-stalls': ['tokenMs', formatDurationMs],
	'consensus-vs-token': ['consensusMs', formatDurationMs],
	'ring-mtu': ['pathBytes', bytes => `${bytes} bytes`],
	'storage-latency': ['rttMs', formatDurationMs],
	'storage-rate': ['rateBps', formatRateBps],
} satisfies Partial<Record<CheckId, Figure>>;

export function describePassedCheck({id, title, values}: CheckResult): string {
	const [key = '', write] = FIGURES[id] ?? [];
	const value = values[key];
	return typeof value === 'number' && value > 0 && write
		? `${title} (${write(value)}).`
		: `${title}.`;
}
