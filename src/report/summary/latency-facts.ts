/** Lists the stored figures behind the latency answer. */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import type {LatencyAnswer, LinkFigures, Range} from '../../judge/scoring/answers/schema.ts';
import type {Fact, Judged} from './answer.types.ts';
import {allRttLimitsIn} from '../../model/network/stored-requirements.ts';

export function latencyFacts(judged: Judged, answer: LatencyAnswer): readonly Fact[] {
	const {idle, afterFailure, loaded, links} = answer;
	if (idle === null) {
		const ring = judged.checks.find(({id}) => id === 'ring-latency');
		return [{label: 'Idle', text: ring?.reason ?? ''}];
	}
	const limits = allRttLimitsIn(judged).map(
		({text, source}) => `${text} (${source.replace(/\.$/, '')})`,
	);
	return [
		{label: 'Idle', text: rangeText(idle)},
		{label: 'One failure', text: afterFailure === null ? '' : failureText(afterFailure)},
		{label: 'Under load', text: loadedText(loaded)},
		...(links.some(({use}) => use !== 'active') ? links.map(linkFact) : []),
		{label: 'Required', text: limits.join('; ') || 'no limit'},
	];
}

function rangeText({lowMs, typicalMs, highMs}: Range): string {
	const range = formatRoundTrips(lowMs, highMs);
	const typical = formatRoundTrips(typicalMs);
	return range === typical ? range : `${range}, typically ${typical}`;
}

const failureText = ({failure, ...range}: NonNullable<LatencyAnswer['afterFailure']>): string =>
	failure === null ? 'no remaining path is slower' : `${rangeText(range)}, without ${failure}`;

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
