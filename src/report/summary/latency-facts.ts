/** Lists the stored figures behind the latency answer. */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import type {LatencyAnswer, LinkFigures, Range} from '../../judge/scoring/answers/schema.ts';
import type {Fact, Judged} from './answer.types.ts';
import {allRttLimitsIn} from '../../model/network/stored-requirements.ts';
import {highOf, largest} from '../../judge/checks/latency/_ranges.ts';

/** Links whose figures differ by less than this count as equally fast. */
const NOISE_FACTOR = 1.02;

export function latencyFacts(judged: Judged, answer: LatencyAnswer): readonly Fact[] {
	const {idle, loaded, links} = answer;
	if (idle === null) {
		const ring = judged.checks.find(({id}) => id === 'ring-latency');
		return [{label: 'Idle', text: ring?.reason ?? ''}];
	}
	const isPinged = judged.latency?.parts.some(({kind}) => kind === 'ping') === true;
	return [
		{label: 'Idle', text: isPinged ? pingedText(idle) : rangeText(idle)},
		{label: 'One failure', text: failureText(answer)},
		{label: 'Under load', text: loadedText(loaded)},
		...(links.some(({use}) => use !== 'active') ? links.map(linkFact) : []),
		{label: 'Required', text: limitsText(judged)},
	];
}

export const limitsText = (judged: Judged): string =>
	allRttLimitsIn(judged)
		.map(({text, source}) => `${text} (${source.replace(/\.$/, '')})`)
		.join('; ') || 'no limit';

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
		...(activeCount === 0 ? [['The active one', ...cellsOf(answer)]] : []),
		// The answer's own figures also hold what a run has added.
		...links.map(link => [
			linkName(link),
			...cellsOf(link.use === 'active' && activeCount === 1 ? answer : link),
		]),
		...(typeof detour?.failure === 'string'
			? [[`The active one, without ${detour.failure}`, rangeText(detour), '–']]
			: []),
	];
}

const linkName = ({link, over, use}: LinkFigures): string =>
	`Link ${link}${over === '' ? '' : ` over ${over}`} (${use})`;

function rangeText({lowMs, typicalMs, highMs}: Range): string {
	const range = formatRoundTrips(lowMs, highMs);
	const typical = formatRoundTrips(typicalMs);
	// A range without an upper end has no typical figure, since what is unknown would count as nothing.
	return range === typical || highMs === null ? range : `${range}, typically ${typical}`;
}

/** The typical figure of a pinged path is its p99, which is not what a reply typically takes. */
const pingedText = ({lowMs, highMs}: Range): string =>
	`${formatRoundTrips(lowMs, highMs)}; a ping counts with its p99`;

/** A failure can leave corosync a detour on its link, or bring it onto another link. */
function failureText(answer: LatencyAnswer): string {
	const {afterFailure: detour} = answer;
	const fallback = slowerFallback(answer);
	const slower = [
		detour !== null && detour.failure !== null && `${rangeText(detour)}, without ${detour.failure}`,
		fallback !== undefined && `${rangeText(fallback)}, on the fallback link`,
	].filter(text => text !== false);
	return slower.length === 0 && detour !== null ? 'no remaining path is slower' : slower.join('; ');
}

/** The idle range of the slowest link that corosync can fall back to, if that is slower than the active one. */
export function slowerFallback({idle: active, links}: LatencyAnswer): Range | undefined {
	const isSlower = (range: Range): boolean =>
		active !== null &&
		(highOf(range) > NOISE_FACTOR * highOf(active) ||
			range.typicalMs > NOISE_FACTOR * active.typicalMs);
	const ranges = links.flatMap(({isFallback, idle}) => (isFallback && idle !== null ? idle : []));
	return largest(ranges.filter(isSlower), highOf);
}

function loadedText(loaded: LatencyAnswer['loaded']): string {
	if (loaded === null) {
		return 'not tested: the design has no guest or storage traffic';
	}
	return loaded.cause === null
		? 'no bulk traffic delays corosync'
		: `${rangeText(loaded)}, when ${loaded.cause}`;
}

function linkFact({link, over, use, idle, loaded}: LinkFigures): Fact {
	const isDelayed = loaded !== null && loaded.cause !== null;
	const figures = [
		...(use === 'active' || idle === null ? [] : [`idle ${rangeText(idle)}`]),
		...(use === 'active' || !isDelayed ? [] : [`under load ${loadedText(loaded)}`]),
	];
	return {
		label: `Link ${link}`,
		text: [over === '' ? use : `${use}, over ${over}`, ...figures].join('; '),
	};
}
