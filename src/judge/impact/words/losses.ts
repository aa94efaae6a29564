/** Many losses in one sentence: subjects that suffer the same are named or counted together. */
import {joined, oneOrMany} from '../../../core/text.ts';
import {groupBy} from '../../../core/group-by.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {guestsText} from '../../../engines/outcome/words.ts';
import {dataLostOf, severityOf, stopsMoreThanGuests} from '../consequence.ts';
import type {Loss} from '../consequence.types.ts';
import {groupDecidingLosses} from '../causes.ts';
import {dataLostText} from './amounts.ts';
import {describeLoss, wordLoss} from './loss.ts';

/** Kinds of harm beyond these are left out; the cell has their count. */
const CLAUSES_MAX = 2;

const lossesText = (network: Network, losses: readonly Loss[]): string =>
	lossClauses(network, losses).join('; ');

/** `losses` are of one aspect. The gravest and longest comes first. */
export function lossClauses(network: Network, losses: readonly Loss[]): readonly string[] {
	const lengthOf = ({lastsMs}: Loss): number => lastsMs ?? Number.MAX_SAFE_INTEGER;
	const sorted = losses.toSorted(
		(a, b) =>
			severityOf(b) - severityOf(a) ||
			lengthOf(b) - lengthOf(a) ||
			Number(isOfGateway(a)) - Number(isOfGateway(b)),
	);
	// A run sees only that a store is gone; the count of its copies says why.
	const explained = new Set(losses.filter(({cause}) => cause === 'copies').map(({store}) => store));
	const told = sorted.filter(
		({subject, consequence}) => !explained.has(subject) || consequence === 'corrupts',
	);
	const groups = groupBy(told, loss => {
		const [single, plural] = wordLoss(network, loss);
		return plural ?? loss.cause ?? single;
	});
	return [...groups.values()].slice(0, CLAUSES_MAX).map(alike => clause(network, alike));
}

/** What the other guests lose with their gateway matters more than the gateway itself. */
const isOfGateway = ({detail}: Loss): boolean =>
	detail.kind === 'unreachable' && detail.reason.kind === 'is-gateway';

function clause(network: Network, losses: readonly [Loss, ...Loss[]]): string {
	const [first, ...others] = losses;
	const [text, plural] = wordLoss(network, first);
	if (others.length === 0) {
		return text;
	}
	const {aspect} = first;
	const isGuests = aspect === 'guests' || aspect === 'users';
	if (plural === undefined) {
		return isGuests
			? `${text}, and ${likewise(others)}`
			: joined([...new Set(losses.map(loss => describeLoss(network, loss)))]);
	}
	const subjects = losses.map(({subject}) => subject);
	const lost = dataLostText(dataLostOf(losses));
	return [
		`${isGuests ? guestsText(network, subjects) : joined(aspect === 'storage' ? subjects.map(storeText) : subjects)} ${plural}`,
		durationText(first),
		lost === null ? '' : `, with ${lost} lost`,
	].join('');
}

function durationText({lastsMs, mayLastLonger}: Loss): string {
	if (lastsMs === null) {
		return '';
	}
	const time = formatDurationMs(lastsMs);
	return mayLastLonger === true ? ` for ${time} or more` : ` for up to ${time}`;
}

/** Where each guest has figures of its own, the first one's stand for the others. */
function likewise(others: readonly Loss[]): string {
	const who =
		others.length > 2
			? `${others.length} other guests`
			: joined(others.map(({subject}) => subject));
	const isOne = others.length === 1;
	return others[0]?.cause === 'memory'
		? `${who} ${isOne ? 'does' : 'do'} not fit either`
		: `${who} ${isOne ? 'is' : 'are'} ${others[0]?.aspect === 'guests' ? 'down' : 'unreachable'} too`;
}

/** The root of the harm and its first effect; `null`: there is no harm. */
export function worstFirst(network: Network, losses: readonly Loss[]): string | null {
	const aspects = groupDecidingLosses(losses);
	const [gravest] = aspects;
	// What people feel, rather than the next link of the chain.
	const effect = aspects.slice(1).find(([first]) => first?.aspect === 'guests') ?? aspects[1];
	if (gravest === undefined) {
		return null;
	}
	// Storage that has lost its own servers stays down when quorum is repaired, so it is a second root.
	const storage = aspects.slice(1).flat().filter(lacksServers);
	const root = [...gravest, ...storage];
	const text = [gravest, storage]
		.flatMap(own => (own.length === 0 ? [] : lossesText(network, own)))
		.join('; ');
	if (effect === undefined || effect.every(lacksServers)) {
		return text;
	}
	if (root.some(stopsMoreThanGuests) && effect.every(loss => followsFrom(root, loss))) {
		const guests = guestsText(
			network,
			effect.map(({subject}) => subject),
		);
		// It claims no cause, because these guests may have stopped with their own nodes.
		return `${text}; ${guests} ${oneOrMany(effect, 'is', 'are')} down`;
	}
	// Users lose what their guests lose, in the same words.
	return [...new Set([text, lossesText(network, effect)])].join('; ');
}

const lacksServers = ({aspect, cause}: Loss): boolean =>
	aspect === 'storage' && (cause === 'copies' || cause === 'monitors' || cause === 'storage-host');

/** A guest that is down for no cause of its own. */
function followsFrom(root: readonly Loss[], {aspect, consequence, excuse, cause}: Loss): boolean {
	const isRootStorage = root.some(loss => loss.aspect === 'storage');
	return (
		aspect === 'guests' &&
		consequence === 'down' &&
		excuse === 'none' &&
		(cause === undefined || (cause === 'storage-path' && isRootStorage))
	);
}
