/** Advice on preventing the next outage. Each rule gives one piece of advice, with the fact that it rests on. */
import {formatDurationMs} from '../../../core/units.ts';
import {formatNameList} from '../../../engines/readings/words.ts';
import type {FirstCause} from '../explanation.types.ts';
import type {OutageFacts} from './outage-facts.types.ts';
import {countRetransmits} from '../timeline/retransmits.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {failedFencingLines} from './fencing.ts';
import {findCauseRemedies} from './remedies.ts';
import {allOf} from '../../../core/text.ts';
import {hasKind, nodesIn, onlyKind} from '../reading/lines.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {isByWatchdog} from '../timeline/node-stops.ts';
import {STOPS} from '../weighing/weigh.ts';

type Advice = (facts: OutageFacts, first: FirstCause | null) => string | null;

export function listPreventionAdvice(
	facts: OutageFacts,
	first: FirstCause | null,
): readonly string[] {
	return ADVICE.flatMap(advice => advice(facts, first) ?? []);
}

const NETWORK: readonly LogEventKind[] = [
	'card-hangs',
	'port-down',
	'tunnel-down',
	'tunnel-stopped',
];

const PAUSES: readonly string[] = ['lockup', 'stall', 'high-load'];

const ADVICE: readonly Advice[] = [
	({stack}, first) =>
		PAUSES.includes(first?.cause ?? '') && stack.hasCorosync
			? 'A longer token timeout helps only against pauses that are shorter than it.'
			: null,
	({members, outage, stack}, first) =>
		first !== null && STOPS.has(first.cause) && outage.nobodyMs > 0
			? `The cluster could not spare ${formatNameList(first.nodes)}. ` +
				`Before a node is shut down, \`${stack.isProxmox ? 'pvecm status' : 'corosync-quorumtool -s'}\` must show ` +
				`more votes than quorum needs${members.length === 2 ? '; with two nodes it never does' : ''}.`
			: null,
	({members, outage, ofKind}) =>
		ofKind('device-vote-lost').length === 0 && members.length === 2 && outage.nobodyMs > 0
			? 'These logs show two nodes, which have no majority as soon as one is missing. ' +
				'If there is no third vote, add one: a small third node, or a QDevice on a host elsewhere.'
			: null,
	({linkCount, ofKind, outage}, first) => {
		// All links to a node that went down fail together, whatever they run over.
		if (first === null || (first.pattern === null && !NETWORK.some(kind => kind === first.cause))) {
			return null;
		}
		if (linkCount === 1) {
			return outage.losses.length === 0
				? null
				: 'These logs show no second corosync link. One over another NIC and another switch helps if a NIC, a cable or a switch failed, ' +
						'but not against a firewall or an overloaded node.';
		}
		const down = itemsBetween(ofKind('link-down'), outage.fromMs - 60_000, outage.fromMs + 5000);
		const links = new Set(down.map(({link}) => link));
		return links.size > 1
			? `${allOf(links.size, 'links')} of corosync failed together. ` +
					'Look for what they share, such as a firewall. If it is a NIC, a bond, a switch or its power, route one of them another way.'
			: null;
	},
	({during}) => {
		const pairs = onlyKind(during, 'fencing').map(({node, names = []}) => [node, names[0]]);
		return pairs.some(([a, b]) => a !== b && pairs.some(([c, d]) => a === d && b === c))
			? 'Each side decided to fence the other: a fence race, which both can lose. Set pcmk_delay_max or priority-fencing-delay, or add a QDevice.'
			: null;
	},
	facts =>
		failedFencingLines(facts).length > 0
			? (findCauseRemedies({cause: 'fence-failed', atMs: facts.outage.fromMs}, facts)[0] ?? null)
			: null,
	({ends, stack}) => {
		return nodesIn(ends.filter(isByWatchdog)).length > 1 && stack.isProxmox
			? 'Nodes with HA guests reset themselves after about 60 s without quorum, all at once if all lose it. ' +
					'Keep quorum, or take guests out of HA before work on the network.'
			: null;
	},
	({observations}) => {
		// corosync 2 writes a ring id as `10.0.0.1:8`, and corosync 3 as `1.5`.
		const isVersion2 = observations.some(({ring}) => ring?.includes(':') === true);
		return isVersion2 && hasKind(observations, 'messages-lost')
			? 'The token travels from node to node, while messages go to all at once: these were lost. ' +
					'If corosync uses multicast, note that switches drop it when IGMP snooping runs without a querier; ' +
					'`omping` between all nodes for ten minutes shows it.'
			: null;
	},
	({observations, outage}) => {
		const asked = Math.round(
			countRetransmits(observations, {fromMs: outage.fromMs - 600_000, toMs: outage.toMs}),
		);
		return asked >= 20
			? `Messages had to be sent again ${asked} times: packets were lost or late. Look for errors at corosync’s ports (\`ethtool -S PORT\`). ` +
					'If backups, migrations or storage share its network, move them off it.'
			: null;
	},
	({between, outage}) =>
		hasKind(between(outage.fromMs - 600_000, outage.toMs), 'sync-stuck')
			? 'A ring forms with small packets and synchronises with large ones. ' +
				'Check that those get through on every link (`ping -M do -s 1472 NODE`, or 8972 with jumbo frames); ' +
				'if they do, it may be a fault of corosync or kronosnet, as versions 3.1.5 and 1.22 had: update both on all nodes.'
			: null,
	({observations, outage, stack}) => {
		const token = observations.find(
			({kind, ms, atMs}) =>
				kind === 'token-lost' && ms !== undefined && atMs >= outage.fromMs - 60_000,
		);
		const sumMs = (token?.ms ?? 0) + (token?.consensusMs ?? 0);
		return sumMs > 30_000 && stack.isProxmox
			? `corosync takes ${formatDurationMs(sumMs)} to go on without a node. Proxmox VE’s HA watchdog waits about 60 s, ` +
					'so with it one more try resets healthy nodes: lower token or token_coefficient.'
			: null;
	},
];
