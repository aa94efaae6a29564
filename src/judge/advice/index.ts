/** Every change that `ringproof advise` knows, and which of them are tried for which problem. */
import {unlessRefused} from '../../model/edit/spec.ts';
import type {RepairKind, DesignAsWritten, Proposal} from './_change.ts';
import {NO_PROBLEM, type ProblemToRepair} from './_problems.ts';
import {deriveProposal} from './_proposal.ts';
import {anotherNode} from './guests/another-node.ts';
import {balanceVotes} from './votes/balance-votes.ts';
import {betterLines} from './cabling/better-lines.ts';
import {bondModeRepair} from './cabling/bond-mode.ts';
import {cephMonitors} from './votes/ceph-monitors.ts';
import {cephRule} from './storage/ceph-rule.ts';
import {correctMisconfiguration} from './misconfigurations/correct-slip.ts';
import {defaultTimers} from './corosync/default-timers.ts';
import {encryption} from './tunnels/encryption.ts';
import {failoverAddress} from './routing/failover-address.ts';
import {farNodes} from './votes/far-nodes.ts';
import {fasterJobs} from './traffic/faster-jobs.ts';
import {fasterNetwork} from './corosync/faster-network.ts';
import {fencing} from './votes/fencing.ts';
import {fittingMtu} from './corosync/fitting-mtu.ts';
import {guestDisks} from './guests/guest-disks.ts';
import {haRules} from './guests/ha-rules.ts';
import {igmpQuerier} from './switching/igmp-querier.ts';
import {knetTransport} from './corosync/knet-transport.ts';
import {lacpFast} from './cabling/lacp-fast.ts';
import {linkPriority} from './corosync/link-priority.ts';
import {longerToken} from './corosync/longer-token.ts';
import {mesh} from './tunnels/mesh.ts';
import {mirrorArray} from './storage/mirror-array.ts';
import {mlagPair} from './cabling/mlag-pair.ts';
import {moreDisk, withRoomForCopies} from './storage/more-disk.ts';
import {moreMemory} from './guests/more-memory.ts';
import {moveCables} from './cabling/move-cables.ts';
import {moveLink} from './corosync/move-link.ts';
import {nodeIds} from './corosync/node-ids.ts';
import {ownMachine} from './guests/own-machine.ts';
import {ownSwitch} from './cabling/own-switch.ts';
import {ownVlans} from './switching/own-vlans.ts';
import {passFrames} from './switching/pass-frames.ts';
import {pathMtuRepair} from './switching/path-mtu.ts';
import {placeGuests} from './guests/place-guests.ts';
import {priorityQueue} from './traffic/priority-queue.ts';
import {privateNetwork} from './cabling/private-network.ts';
import {quorumOptions} from './votes/quorum-options.ts';
import {rejoinNetwork} from './misconfigurations/rejoin-network.ts';
import {rentNearby} from './votes/rent-nearby.ts';
import {ringOverTunnel} from './corosync/ring-over-tunnel.ts';
import {ringBesideTunnels} from './corosync/ring-beside-tunnels.ts';
import {rootPriority} from './switching/root-priority.ts';
import {routedMesh} from './routing/routed-mesh.ts';
import {routingProtocol} from './routing/routing-protocol.ts';
import {secondController} from './storage/second-controller.ts';
import {secondFirewall} from './routing/second-firewall.ts';
import {secondPath} from './storage/second-path.ts';
import {secondRingLink} from './corosync/second-ring-link.ts';
import {secondSupply} from './shared-risks/second-supply.ts';
import {secondSwitch} from './cabling/second-switch.ts';
import {secondTrunk} from './cabling/second-trunk.ts';
import {separateRisk} from './shared-risks/separate-risk.ts';
import {sharedDisk} from './storage/shared-disk.ts';
import {sharedVlan} from './corosync/shared-vlan.ts';
import {smallerCoefficient} from './corosync/smaller-coefficient.ts';
import {spanningTreeRepair} from './switching/spanning-tree.ts';
import {spreadReplicas} from './guests/spread-replicas.ts';
import {spreadVoters} from './votes/spread-voters.ts';
import {storageArray} from './storage/storage-array.ts';
import {storageElsewhere} from './traffic/storage-elsewhere.ts';
import {storageKind} from './storage/storage-kind.ts';
import {storageNetwork} from './traffic/storage-network.ts';
import {storageQuorum} from './storage/storage-quorum.ts';
import {stretchSitesRepair} from './votes/stretch-sites.ts';
import {strictArp} from './switching/strict-arp.ts';
import {trackUplink} from './routing/track-uplink.ts';
import {trafficLimit} from './traffic/traffic-limit.ts';
import {trafficNetwork} from './traffic/traffic-network.ts';
import {tunnelBfd} from './tunnels/tunnel-bfd.ts';
import {tunnelSettings} from './tunnels/tunnel-settings.ts';
import {unicastTransport} from './corosync/unicast-transport.ts';
import {withoutTwoNode} from './votes/without-two-node.ts';
import {witness} from './votes/witness.ts';
import {zoning} from './storage/zoning.ts';
import type {RootCause} from '../../outcome/causes.ts';
import {isCheckId} from '../checks/index.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';
import {moreWorkers} from './guests/more-workers.ts';

/** The changes that can be offered without a specific problem. Settings come before purchases. */
const GENERAL: readonly RepairKind[] = [
	correctMisconfiguration,
	tunnelSettings,
	tunnelBfd,
	mesh,
	fittingMtu,
	longerToken,
	smallerCoefficient,
	withoutTwoNode,
	igmpQuerier,
	lacpFast,
	ownVlans,
	routingProtocol,
	unicastTransport,
	knetTransport,
	ringBesideTunnels,
	secondRingLink,
	privateNetwork,
	storageNetwork,
	witness,
];

const SPLIT_RISK = [secondSupply, separateRisk];
const ANOTHER_PATH = [
	mlagPair,
	passFrames,
	routingProtocol,
	routedMesh,
	secondTrunk,
	ownSwitch,
	moveCables,
];
const ANOTHER_HOST = [guestDisks, haRules, ...SPLIT_RISK];
const ANOTHER_WAY_IN = [trackUplink, ...ANOTHER_PATH, secondSwitch, secondFirewall, ...SPLIT_RISK];
const FASTER_FAILOVER = [
	lacpFast,
	bondModeRepair,
	spanningTreeRepair,
	routingProtocol,
	tunnelBfd,
	tunnelSettings,
];
const FASTER_MEMBERSHIP = [defaultTimers, smallerCoefficient];
const STORAGE_VOTE = [storageQuorum, witness];
const MULTICAST = [igmpQuerier, passFrames, unicastTransport, knetTransport];

/** The repairs for each cause in the impact table. Repairs of equal cost are tried in this order. */
const BY_CAUSE: Readonly<Record<RootCause, readonly RepairKind[]>> = {
	votes: [ownMachine, quorumOptions, ...SPLIT_RISK, witness, balanceVotes],
	'split-brain': [quorumOptions, witness, fencing, secondRingLink, secondSwitch],
	partition: [
		sharedVlan,
		spreadVoters,
		witness,
		...ANOTHER_PATH,
		ringBesideTunnels,
		secondRingLink,
		mesh,
		secondSwitch,
		privateNetwork,
		...SPLIT_RISK,
	],
	'qdevice-path': [
		witness,
		ownMachine,
		passFrames,
		moveCables,
		mlagPair,
		secondTrunk,
		...SPLIT_RISK,
		secondSwitch,
	],
	monitors: [ownMachine, cephMonitors, witness, ...SPLIT_RISK, cephRule, storageKind],
	copies: [cephRule, stretchSitesRepair, witness, ...SPLIT_RISK, storageKind],
	'storage-host': [
		zoning,
		secondController,
		ownMachine,
		...STORAGE_VOTE,
		...SPLIT_RISK,
		storageKind,
		storageArray,
		mirrorArray,
	],
	diverged: STORAGE_VOTE,
	// The repair for this cause is listed under the check `path-mtu`.
	mtu: [],
	'storage-side': [...ANOTHER_PATH, secondSwitch, ...SPLIT_RISK],
	'storage-path': [
		spreadVoters,
		cephMonitors,
		zoning,
		secondPath,
		...ANOTHER_PATH,
		secondSwitch,
		storageElsewhere,
		...SPLIT_RISK,
		witness,
		secondFirewall,
	],
	unfenced: [fencing, ...SPLIT_RISK],
	'runs-twice': [fencing],
	pinned: ANOTHER_HOST,
	'group-lost': ANOTHER_HOST,
	'disk-access': ANOTHER_HOST,
	'not-restarted': ANOTHER_HOST,
	affinity: [haRules, guestDisks, ...SPLIT_RISK, anotherNode],
	memory: [spreadReplicas, haRules, placeGuests, moreMemory, anotherNode],
	workers: [moreWorkers],
	subnet: [failoverAddress],
	users: [failoverAddress, ...ANOTHER_WAY_IN],
	address: ANOTHER_WAY_IN,
	unstable: [spanningTreeRepair, defaultTimers],
	'wait-for-all': [quorumOptions, witness],
	circular: [sharedVlan, ownMachine, witness, storageKind],
	slow: [
		...FASTER_FAILOVER,
		sharedDisk,
		secondRingLink,
		...FASTER_MEMBERSHIP,
		secondTrunk,
		fencing,
	],
};

/** The repairs for each failed check. */
const BY_CHECK: Readonly<Partial<Record<CheckId, readonly RepairKind[]>>> = {
	'cluster-forms': [
		spanningTreeRepair,
		passFrames,
		rejoinNetwork,
		igmpQuerier,
		ringOverTunnel,
		secondTrunk,
		tunnelSettings,
		mesh,
		unicastTransport,
		knetTransport,
	],
	'multicast-where-needed': [...MULTICAST, tunnelSettings, mesh],
	'multicast-loss': [betterLines, ...MULTICAST],
	'broadcast-loops': [spanningTreeRepair],
	'split-brain-never': [quorumOptions, witness, withoutTwoNode, secondRingLink],
	'storage-split-brain-never': STORAGE_VOTE,
	'lease-held-once': [fencing],
	'services-run-once': [fencing, quorumOptions, witness],
	'address-held-once': [passFrames],
	'address-vs-tunnel': [passFrames, tunnelSettings],
	'ring-latency': [rootPriority, linkPriority, fasterNetwork, rentNearby, farNodes, betterLines],
	'packet-loss': [rootPriority, betterLines],
	'ring-jitter': [betterLines],
	'figures-after-failure': [betterLines],
	'spare-links': [passFrames, rejoinNetwork, moveLink, betterLines],
	'ring-under-load': [
		rootPriority,
		storageElsewhere,
		linkPriority,
		sharedVlan,
		trafficNetwork,
		trafficLimit,
		priorityQueue,
		ringBesideTunnels,
		secondRingLink,
		privateNetwork,
		storageNetwork,
		storageKind,
		betterLines,
		farNodes,
	],
	'outage-after-fault': [
		...FASTER_FAILOVER,
		...FASTER_MEMBERSHIP,
		fittingMtu,
		ringBesideTunnels,
		secondRingLink,
		privateNetwork,
	],
	'service-away-after-fault': [...FASTER_FAILOVER, ...FASTER_MEMBERSHIP],
	'token-vs-watchdog': FASTER_MEMBERSHIP,
	'token-vs-stalls': [defaultTimers],
	'consensus-vs-token': [defaultTimers],
	'quorum-configuration': [quorumOptions, withoutTwoNode],
	'qdevice-vs-sbd': [fencing],
	'sbd-settings': [fencing, witness],
	'bonds-meet-one-switch': [bondModeRepair, mlagPair, secondTrunk],
	'features-supported': [bondModeRepair, storageKind, tunnelSettings],
	'services-can-move': [guestDisks, fencing],
	'ha-rules-valid': [haRules, anotherNode],
	'path-mtu': [pathMtuRepair],
	'ring-on-public-network': [storageElsewhere, privateNetwork, storageNetwork, encryption],
	'storage-reachable': [passFrames, rejoinNetwork, zoning],
	'users-reach-services': [passFrames, rejoinNetwork],
	'storage-latency': [rootPriority, storageElsewhere, betterLines],
	'storage-loss': [betterLines, storageElsewhere],
	'ceph-keeps-two-copies': [cephRule, storageKind],
	'ceph-writes-with-one-host-down': [cephRule, storageKind],
	'shared-disks-protected': [sharedDisk],
	'capacity-with-one-node-down': [moreDisk],
	'stretch-sites-equal': [moreDisk],
	'stretch-sites-redundant': [stretchSitesRepair],
	'disks-fit': [moreDisk],
	// The checks below report risks.
	'ha-workers-suffice': [moreWorkers],
	'even-votes': [witness, balanceVotes],
	'qdevice-reachable': [passFrames],
	'arbiter-independence': [witness],
	'subnets-kept-apart': [ownVlans, strictArp],
	'redundant-ring-links': [ownVlans, moveLink, secondRingLink, privateNetwork, knetTransport],
	'token-vs-tunnel-restart': [tunnelSettings, ringBesideTunnels, longerToken],
	'switching-vs-token': FASTER_FAILOVER,
	'switching-vs-watchdog': FASTER_FAILOVER,
	'network-before-cluster': [spanningTreeRepair, longerToken],
	'corosync-bond-mode': [bondModeRepair, secondRingLink],
	'corosync-lacp-rate': [lacpFast, bondModeRepair],
	'cold-start-order': [sharedVlan, ownMachine, witness],
	'fencing-reaches-lost-nodes': [fencing],
	'fencing-race': [fencing],
	'guests-fit-in-memory': [placeGuests, moreMemory],
	'ring-mtu': [fittingMtu],
	'ring-and-storage': [
		storageElsewhere,
		linkPriority,
		ownVlans,
		strictArp,
		priorityQueue,
		ringBesideTunnels,
		secondRingLink,
		privateNetwork,
		storageNetwork,
		storageKind,
	],
	'storage-rate': [
		rootPriority,

		betterLines,
		storageElsewhere,
		privateNetwork,
		storageNetwork,
	],
	'services-outlive-their-storage': [secondController, storageKind, storageArray],
	'disk-paths-independent': [ownVlans, secondPath],
	'firewalls-take-over': [trackUplink],
	'jobs-finish-in-time': [rootPriority, fasterJobs],
	'nodeid-order': [nodeIds],
	'spanning-tree-root': [rootPriority],
	'repaired-cable-used': [routingProtocol],
	'links-vs-token': [defaultTimers],
	'storage-voters-apart': [cephMonitors, witness, ...SPLIT_RISK],
	'monitors-odd': [cephMonitors, witness],
};

/** The problems that no change to hardware or settings repairs, each with its reason. */
const NO_REPAIR: Readonly<Partial<Record<RootCause | CheckId, string>>> = {
	'import-confirmed': 'Only somebody who knows the cluster can answer what the import left open.',
	'mac-addresses-fit':
		'Put some guests behind a router or into a VXLAN. Only you know which of them need an address from the hoster.',
	'resolved-names':
		'The names are set in /etc/hosts on the nodes: correct them there, and under `hosts`.',
	'service-away-after-fault':
		'The timeouts of the HA manager are fixed; a faster failover needs a second instance of the guest.',
	'storage-host':
		'The store lives on servers that this failure takes; mirror it to servers that survive the failure.',
	'ha-rules-valid':
		'The affinity rules contradict each other or need a newer Proxmox VE, and only their author knows what is meant.',
	users:
		'The users depend on a single switch, provider or address; a second one needs addresses that only you can assign.',
};

export const checkHasRepairs = (id: string): boolean => Object.hasOwn(BY_CHECK, id);

export const CHANGES: readonly RepairKind[] = [
	...GENERAL,
	...Object.values({...BY_CAUSE, ...BY_CHECK}).flat(),
];

export function repairsFor(design: DesignAsWritten, problem: ProblemToRepair): readonly Proposal[] {
	const {cause} = problem;
	const changes = isCheckId(cause) ? (BY_CHECK[cause] ?? []) : BY_CAUSE[cause];
	return changes.flatMap(change => proposalsOf(change, design, problem));
}

export function generalProposals(design: DesignAsWritten): readonly Proposal[] {
	return GENERAL.flatMap(change => proposalsOf(change, design, NO_PROBLEM));
}

/** Returns a change's proposals, or none if the edit is refused, for example because a subnet is full. */
export const proposalsOf = (
	change: RepairKind,
	design: DesignAsWritten,
	problem: ProblemToRepair,
): readonly Proposal[] =>
	unlessRefused(() =>
		change(design, problem).flatMap(
			repair => deriveProposal(design, withRoomForCopies(design, repair)) ?? [],
		),
	) ?? [];

/** Returns the explanation to show when a problem stays unrepaired, or `undefined` if there is none for this cause. */
export const whyNoRepair = (cause: RootCause | CheckId): string | undefined => NO_REPAIR[cause];
