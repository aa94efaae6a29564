/**
 * Emulates the watchdog of Proxmox VE's HA manager, with the simulator's model of watchdog-mux on real corosync's quorum. A node with HA
 * guests is armed once it has quorum, and renews its lock for as long as its ring works. That is the latest at which a real one can be reset.
 */
import type {DeviceId} from '../../core/ids.ts';
import {
	closeWatchdog,
	createWatchdog,
	feedWatchdog,
	resetDueMs,
	type Watchdog,
} from '../../model/cluster/ha/watchdog.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {movedGuests, hasWatchdogs} from '../../model/network/queries/moved-guests.ts';
import {followBeliefs, isQuorate} from '../interface/beliefs.ts';
import type {Effect} from '../interface/effect.types.ts';
import {effectiveDevice} from '../interface/effective.ts';
import type {EngineOptions} from '../interface/engine.types.ts';
import {onNewEvents} from '../interface/events.ts';
import {applyToRings, openRing} from '../interface/rings.ts';
import type {Lab} from './lab.ts';

export const resetsNodes = (options: EngineOptions): boolean =>
	options.resetsNodes === true && hasWatchdogs(options.network);

export const WATCHDOG_NOTE =
	'The lab’s watchdog is emulated: it resets a node with HA guests after a minute without quorum.';

/**
 * Returns a function that has to be called several times a second. It calls `onDue` for each watchdog that has run out, and returns
 * whether any is no longer fed.
 */
export function followWatchdogs(lab: Lab, onDue: (node: DeviceId) => void): () => boolean {
	const {network, journal} = lab;
	const members = memberIds(network);
	const homes = new Set(movedGuests(network).map(({server}) => server));
	const watchdogs = new Map(members.map(node => [node, createWatchdog()]));
	const beliefs = followBeliefs(members);
	const hasToken = followRings(lab, watchdogs);
	const lookAt = (node: DeviceId): boolean => {
		const [nowMs, active] = [journal.nowMs(), lab.active()];
		const isFrozen = effectiveDevice(node, active) === 'frozen';
		const watchdog = watchdogs.get(node) ?? createWatchdog();
		if (!runsHaManager(lab, node)) {
			watchdogs.set(node, createWatchdog());
			return false;
		}
		watchdog.frozenMs = isFrozen ? (watchdog.frozenMs ?? nowMs) : null;
		const canRenew = hasToken(node) && isQuorate(beliefs.read(journal.history()).get(node));
		if (canRenew && homes.has(node)) {
			(isDisarmed(node, active) ? closeWatchdog : feedWatchdog)(watchdog, 'agent', nowMs);
		}
		const dueMs = resetDueMs(watchdog);
		if (dueMs <= nowMs) {
			watchdogs.set(node, createWatchdog());
			onDue(node);
		}
		const isFed = canRenew && watchdog.brokenMs === null;
		return !isFed && dueMs !== Infinity;
	};
	return () => members.map(lookAt).includes(true);
}

/**
 * Returns a function that says whether a node's ring passes its token. Corosync logs the loss a token timeout late, so it also takes back
 * the renewals since the last token. It goes by the events' own times, because a busy host delivers them late.
 */
function followRings(
	{network, journal}: Lab,
	watchdogs: ReadonlyMap<string, Watchdog>,
): (node: DeviceId) => boolean {
	const tokenMs = network.cluster?.totem.effectiveTokenMs ?? 0;
	const members = network.cluster?.members ?? [];
	const rings = new Map(members.map(({device, nodeid}) => [device, openRing(nodeid, [], 0)]));
	const catchUp = onNewEvents(event => {
		applyToRings(rings, event, tokenMs);
		for (const [node, {brokenMs}] of rings) {
			const fedMs = watchdogs.get(node)?.fedMs;
			if (brokenMs < (fedMs?.get('agent') ?? 0)) {
				fedMs?.set('agent', brokenMs);
			}
		}
	});
	return node => {
		catchUp(journal.history());
		return rings.get(node)?.brokenMs === Infinity;
	};
}

/** The HA manager ends with its node's power, and when the runner stops the cluster between two scenarios. */
const runsHaManager = ({nodes, active}: Lab, node: DeviceId): boolean =>
	['running', 'frozen'].includes(effectiveDevice(node, active())) &&
	nodes.get(node)?.wanted.has('corosync') === true;

const isDisarmed = (node: DeviceId, active: readonly Effect[]): boolean =>
	active.some(
		effect =>
			effect.kind === 'ha-disarmed' || (effect.kind === 'maintenance' && effect.device === node),
	);
