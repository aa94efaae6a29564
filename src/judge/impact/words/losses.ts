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

/** Returns clauses for the losses of one aspect, the most severe and longest first. */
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
	const reported = sorted.filter(
		({subject, consequence}) => !explained.has(subject) || consequence === 'corrupts',
	);
	const groups = groupBy(reported, loss => {
		const [single, plural] = wordLoss(network, loss);
		return plural ?? loss.cause ?? single;
	});
	return [...groups.values()].slice(0, CLAUSES_MAX).map(group => describeGroup(network, group));
}

/** What the other guests lose with their gateway matters more than the gateway itself. */
const isOfGateway = ({detail}: Loss): boolean =>
	detail.kind === 'unreachable' && detail.reason.kind === 'is-gateway';

function describeGroup(network: Network, losses: readonly [Loss, ...Loss[]]): string {
	const [first, ...others] = losses;
	const [text, plural] = wordLoss(network, first);
	if (others.length === 0) {
		return text;
	}
	const {aspect} = first;
	const isGuests = aspect === 'guests' || aspect === 'users';
	if (plural === undefined) {
		return isGuests
			? `${text}, and ${describeOthers(others)}`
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

/** Names the further guests without their figures, after a clause that gave those of the first. */
function describeOthers(others: readonly Loss[]): string {
	const who =
		others.length > 2
			? `${others.length} other guests`
			: joined(others.map(({subject}) => subject));
	const isOne = others.length === 1;
	return others[0]?.cause === 'memory'
		? `${who} ${isOne ? 'does' : 'do'} not fit either`
		: `${who} ${isOne ? 'is' : 'are'} ${others[0]?.aspect === 'guests' ? 'down' : 'unreachable'} too`;
}

/** Describes the root of the harm and then its main effect, or returns `null` if there is no harm. */
export function describeWorstLosses(network: Network, losses: readonly Loss[]): string | null {
	const aspects = groupDecidingLosses(losses);
	const [rootGroup] = aspects;
	// The effect on guests is preferred to that on storage or addresses, because it is what people notice.
	const effect = aspects.slice(1).find(([first]) => first?.aspect === 'guests') ?? aspects[1];
	if (rootGroup === undefined) {
		return null;
	}
	// Storage that has lost its own servers stays down when quorum is repaired, so it is a second root.
	const storage = aspects.slice(1).flat().filter(isStoreWithoutServers);
	const root = [...rootGroup, ...storage];
	const text = [rootGroup, storage]
		.flatMap(group => (group.length === 0 ? [] : lossesText(network, group)))
		.join('; ');
	if (effect === undefined || effect.every(isStoreWithoutServers)) {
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

const isStoreWithoutServers = ({aspect, cause}: Loss): boolean =>
	aspect === 'storage' && (cause === 'copies' || cause === 'monitors' || cause === 'storage-host');

/** Whether a guest is down only because of the root losses. */
function followsFrom(
	root: readonly Loss[],
	{aspect, consequence, exemption, cause}: Loss,
): boolean {
	const isRootStorage = root.some(loss => loss.aspect === 'storage');
	return (
		aspect === 'guests' &&
		consequence === 'down' &&
		exemption === 'none' &&
		(cause === undefined || (cause === 'storage-path' && isRootStorage))
	);
}
