/** Lists the stored figures behind the latency answer. */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import type {LatencyAnswer, LinkFigures, Range} from '../../judge/scoring/answers/schema.ts';
import type {JudgedWithAnswers} from './answer.types.ts';
import {allRttLimitsIn} from '../../model/network/stored-requirements.ts';
import {highEndMs} from '../../judge/checks/latency/_ranges.ts';
import {formatRequirementLimit} from '../../judge/checks/_requirements.ts';
import {isDefaultLimit} from '../../model/network/default-limit.ts';
import type {Requirement} from '../../model/network/network.types.ts';
import {isOwnersLimit} from '../../model/network/rtt-gate.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import {maxBy} from 'es-toolkit/array';

/** Links whose figures differ by less than this count as equally fast. */
const NOISE_FACTOR = 1.02;

export const limitsText = (judged: JudgedWithAnswers): string =>
	allRttLimitsIn(judged)
		.map(limit => `${limit.statistic} ${formatRequirementLimit(limit)} (${nameOrigin(limit)})`)
		.join('; ') || 'no limit';

function nameOrigin(limit: Requirement): string {
	if (isDefaultLimit(limit)) {
		return 'the default, when idle';
	}
	if (isOwnersLimit(limit)) {
		return limit.source;
	}
	const until = limit.value > TARGET_RTT_MS ? '' : ', until 2022';
	return limit.origin === 'proxmox' ? `Proxmox VE${until}` : 'the platform';
}

/** A row for each link, and one for the active link's slowest detour: its name, and its round trips idle and under load. */
export function linkRows(answer: LatencyAnswer): readonly (readonly string[])[] {
	const {links, afterFailure: detour} = answer;
	if (answer.idle === null) {
		return [];
	}
	const cellsOf = ({idle, loaded}: Pick<LinkFigures, 'idle' | 'loaded'>): readonly string[] =>
		idle === null ? ['no path', '–'] : [rangeText(idle), loadedText(loaded)];
	const activeCount = links.filter(({use}) => use === 'active').length;
	return [
		// Early results do not list the active link.
		...(activeCount === 0 ? [['Active link', ...cellsOf(answer)]] : []),
		// The answer's own figures also hold what a run has added.
		...links.map(link => [
			linkName(link),
			...cellsOf(link.use === 'active' && activeCount === 1 ? answer : link),
		]),
		...(typeof detour?.failure === 'string'
			? [[`Active link, if ${detour.failure} fails`, rangeText(detour), '–']]
			: []),
	];
}

const linkName = ({link, over, use}: LinkFigures): string =>
	`Link ${link}${over === '' ? '' : ` over ${over}`} (${use})`;

function rangeText({lowMs, typicalMs, highMs, usualMs}: Range): string {
	const range = formatRoundTrips(lowMs, highMs);
	if (usualMs !== undefined && usualMs < lowMs) {
		return `${range} (p99), typically ${formatRoundTrips(usualMs)}`;
	}
	const typical = formatRoundTrips(usualMs ?? typicalMs);
	// A range without an upper end has no typical figure, since what is unknown would count as nothing.
	return range === typical || highMs === null ? range : `${range}, typically ${typical}`;
}

/** The idle range of the slowest link that corosync can fall back to, if that is slower than the active one. */
export function slowerFallback({idle: active, links}: LatencyAnswer): Range | undefined {
	const isSlower = (range: Range): boolean =>
		active !== null &&
		(highEndMs(range) > NOISE_FACTOR * highEndMs(active) ||
			range.typicalMs > NOISE_FACTOR * active.typicalMs);
	const ranges = links.flatMap(({isFallback, idle}) => (isFallback && idle !== null ? idle : []));
	return maxBy(ranges.filter(isSlower), highEndMs);
}

function loadedText(loaded: LatencyAnswer['loaded']): string {
	if (loaded === null) {
		return 'not tested: the design has no traffic';
	}
	return loaded.cause === null
		? 'no bulk traffic delays corosync'
		: `${rangeText(loaded)}, when ${loaded.cause}`;
}
