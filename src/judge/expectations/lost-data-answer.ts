/** Judges `dataLostMax`. A failover that began in the covered time counts, even if the guest starts only after it. */
import {uniq} from 'es-toolkit/array';
import {describeJobGuesses} from '../../model/workload/traffic/replica-age.ts';
import {listLostWrites, type LostWrites} from '../../outcome/history/lost-writes.ts';
import {guestsText} from '../../engines/readings/words.ts';
import type {Case, ClaimAnswer} from './answer.types.ts';
import type {DataClaim} from '../../engines/readings/claims.ts';
import {figuresByGuest} from './by-guest.ts';
import {unknownAnswer} from '../../engines/readings/measurements/answers.ts';
import {touching} from '../../engines/interface/spans.ts';
import {type Covered, beganIn} from './covered.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {actedSpanOf} from '../../outcome/history/downtimes.ts';
import {disruptionsOf} from '../../outcome/disruptions.ts';
import {formatDurationMs} from '../../core/units.ts';
import {groupBy} from '../../core/group-by.ts';
import {readDisruptions} from '../../outcome/history/read.ts';
import {readSplitBrains} from '../../outcome/history/lasting-harm.ts';

export function judgeLostData(
	{lostWritesOf, durationMsMax}: DataClaim,
	covered: Covered,
): ClaimAnswer {
	const {network, run} = covered;
	const asked = new Set(lostWritesOf);
	const losses = listLostWrites(network, run).filter(
		({name, failover}) => asked.has(name) && beganIn(covered, failover),
	);
	// A send buffer holds something, but how much is not known.
	const tooMuch = losses.filter(({leastMs}) => durationMsMax === 0 || leastMs > durationMsMax);
	const [worst] = tooMuch.length > 0 ? tooMuch : losses;
	const [found = 'no guest restarted from an older copy'] = lostWritesWords(
		network,
		tooMuch.length > 0 ? tooMuch : losses,
	);
	const {lostMs = 0} = worst ?? {};
	const figure = lostMs === Infinity ? {} : {measured: lostMs};
	if (worst !== undefined && tooMuch.length > 0) {
		const hit = uniq(tooMuch.map(({name}) => name));
		const byGuest = figuresByGuest(
			hit,
			tooMuch.map(loss => [loss.name, loss.lostMs]),
		);
		return {status: 'fail', found, ...figure, hit, ...byGuest, failedAtMs: worst.failover.fromMs};
	}
	const open = losses.filter(({mostMs}) => mostMs > durationMsMax);
	const doubt = doubtAboutAmount(network, open) ?? doubtAboutData(asked, covered);
	return doubt === null ? {status: 'pass', found, ...figure} : unknownAnswer(doubt);
}

/** Says why it is not known whether these losses exceed the limit. */
function doubtAboutAmount(network: Case['network'], open: readonly LostWrites[]): string | null {
	const [amount] = lostWritesWords(network, open);
	if (amount === undefined) {
		return null;
	}
	const guests = network.workload.services.filter(({name}) => name === open[0]?.name);
	const guess = describeJobGuesses(network, guests);
	return guess === null
		? `${amount}; no engine shows how full the send buffer was`
		: `${amount}; that rests on ${guess}, and the real figure decides whether the limit is met`;
}

/** Says why guests may lose more than their failovers show. */
function doubtAboutData(asked: ReadonlySet<string>, covered: Covered): string | null {
	const {network, run, watched} = covered;
	const guests = network.workload.services.filter(({name}) => asked.has(name));
	const restarts = listLostWrites(network, run);
	const isStranded = ({name, storage}: Guest): boolean =>
		storage === 'local' &&
		!restarts.some(loss => loss.name === name && touching(watched.toMs)(loss.failover)) &&
		disruptionsOf(readDisruptions(network, run), 'guests', name).some(
			entry => beganIn(covered, entry) && touching(watched.toMs)(actedSpanOf(network, entry)),
		);
	const stranded = guests.filter(isStranded).map(({name}) => name);
	if (stranded.length > 0) {
		return `${guestsText(network, stranded)} stayed down on a local disk, which may not come back`;
	}
	const isSplit = readSplitBrains(network, run).some(entry =>
		entry.state === 'diverged'
			? entry.fromMs >= watched.fromMs && guests.some(({storage}) => entry.ids.includes(storage))
			: entry.state === 'runs-twice' &&
				beganIn(covered, entry) &&
				entry.ids.some(name => asked.has(name)),
	);
	return isSplit ? 'there was a split brain, and its repair decides what is lost' : null;
}

/** Says which guests lost writes, and how much the worst of them lost, in one clause for each kind of storage. */
export function lostWritesWords(
	network: Network,
	losses: readonly LostWrites[],
): readonly string[] {
	return [...groupBy(losses, ({source}) => source).values()].map(group => {
		const [{source, behindMs, lostMs}] = group;
		const names = new Set(group.map(({name}) => name));
		const who = guestsText(
			network,
			network.workload.services.flatMap(({name}) => (names.has(name) ? name : [])),
		);
		const amount = lostMs === Infinity ? 'any amount' : `up to ${formatDurationMs(lostMs)}`;
		const why =
			behindMs > 0
				? ', as replication had fallen behind'
				: source === 'drbd'
					? ', which protocol A confirms before it sends them'
					: '';
		const copy = source === 'drbd' ? 'another DRBD copy' : 'a replica';
		return `${who} restarted from ${copy}, losing ${amount} of writes${why}`;
	});
}
