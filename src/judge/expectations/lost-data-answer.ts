/** Judges `dataLostMax`. A failover that began in the covered time counts, even if the guest starts only after it. */
import {uniq} from 'es-toolkit/array';
import {describeJobGuesses} from '../../model/workload/traffic/replica-age.ts';
import type {Span} from '../../engines/interface/timeline.ts';
import {downtimeOf} from '../../engines/readings/harm/downtime.ts';
import {
	listLostWrites,
	type LostWrites,
	lostWritesWords,
} from '../../engines/readings/harm/lost-writes.ts';
import {divergedCopies} from '../../engines/readings/harm/split-brains.ts';
import {guestsText} from '../../engines/readings/words.ts';
import type {Case, ClaimAnswer} from './answer.types.ts';
import type {DataClaim} from '../../engines/readings/claims.ts';
import {figuresByGuest} from './by-guest.ts';
import {unknownAnswer} from '../../engines/readings/measurements/answers.ts';
import {touching} from '../../engines/interface/spans.ts';

type Covered = {readonly watched: Span; readonly isCounted: (outage: Span) => boolean};

export function judgeLostData(
	{lostWritesOf, durationMsMax}: DataClaim,
	context: Case,
	covered: Covered,
): ClaimAnswer {
	const {network, run} = context;
	const {isCounted} = covered;
	const asked = new Set(lostWritesOf);
	const losses = listLostWrites(network, run).filter(
		({name, failover}) => asked.has(name) && isCounted(failover),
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
	const doubt = doubtAboutAmount(network, open) ?? doubtAboutData(asked, context, covered);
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
function doubtAboutData(
	asked: ReadonlySet<string>,
	{network, run}: Case,
	{watched, isCounted}: Covered,
): string | null {
	const guests = downtimeOf(network, run).guests.filter(({name}) => asked.has(name));
	const isOpen = touching(watched.toMs);
	const stranded = guests
		.filter(({guest, failovers}) => guest.storage === 'local' && !failovers.some(isOpen))
		.filter(({away}) => away.some(span => isCounted(span) && isOpen(span)))
		.map(({name}) => name);
	if (stranded.length > 0) {
		return `${guestsText(network, stranded)} stayed down on a local disk, which may not come back`;
	}
	const isSplit =
		guests.some(({twice}) => twice.some(isCounted)) ||
		(guests.some(({guest}) => /^(drbd|gluster):/.test(guest.storage)) &&
			divergedCopies(network, run, {...watched, toMs: Infinity}) !== null);
	return isSplit ? 'there was a split brain, and its repair decides what is lost' : null;
}
