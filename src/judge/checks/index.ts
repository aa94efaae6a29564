/** Every check, in the order in which a report lists them. */
import type {Check} from './check.types.ts';
import {qdeviceReachable} from './quorum/qdevice-reachable.ts';
import {arbiterIndependence} from './quorum/arbiter-independence.ts';
import {gatewayPerSide} from './redundancy/gateway-per-side.ts';
import {capacityWithOneNodeDown} from './storage/capacity-with-one-node-down.ts';
import {cephKeepsTwoCopies} from './storage/ceph-keeps-two-copies.ts';
import {consensusVsToken} from './configuration/consensus-vs-token.ts';
import {bfdIsHeard} from './configuration/bfd-is-heard.ts';
import {bondsMeetOneSwitch} from './configuration/bonds-meet-one-switch.ts';
import {broadcastLoopsKeptOpen} from './reachability/broadcast-loops.ts';
import {clusterForms} from './reachability/cluster-forms.ts';
import {comesTogetherAgain} from './recovery/comes-together-again.ts';
import {evenVotes} from './quorum/even-votes.ts';
import {diskPathsIndependent} from './redundancy/disk-paths-independent.ts';
import {hungStorageVsWatchdog} from './recovery/hung-storage-vs-watchdog.ts';
import {figuresAfterFailure} from './latency/figures-after-failure.ts';
import {latencyEffects} from './latency/latency-effects.ts';
import {leaseHeldOnce} from './split-brain/lease-held-once.ts';
import {leasesMove} from './recovery/leases-move.ts';
import {monitorsOdd} from './storage/monitors-odd.ts';
import {multicastLoss} from './reachability/multicast-loss.ts';
import {multicastWhereNeeded} from './reachability/multicast-where-needed.ts';
import {spanningTreeRoot} from './latency/spanning-tree-root.ts';
import {nodeidOrder} from './latency/nodeid-order.ts';
import {outageAfterFault} from './recovery/outage-after-fault.ts';
import {networkBeforeCluster} from './recovery/network-before-cluster.ts';
import {packetLoss} from './latency/packet-loss.ts';
import {pathMtuCheck} from './configuration/path-mtu.ts';
import {quorumConfiguration} from './configuration/quorum-configuration.ts';
import {quorumThroughEverySingleFailure} from './quorum/quorum-through-every-single-failure.ts';
import {requiredFailuresSurvived} from './redundancy/required-failures-survived.ts';
import {redundantRingLinks} from './redundancy/redundant-ring-links.ts';
import {ringAndStorage} from './latency/ring-and-storage.ts';
import {resolvedNames} from './configuration/resolved-names.ts';
import {ringJitter} from './latency/ring-jitter.ts';
import {ringLatency} from './latency/ring-latency.ts';
import {spareLinks} from './latency/spare-links.ts';
import {ringUnderLoad} from './latency/ring-under-load.ts';
import {jobsFinishInTime} from './storage/jobs-finish-in-time.ts';
import {ringMtu} from './configuration/ring-mtu.ts';
import {ringOnPublicNetwork} from './configuration/ring-on-public-network.ts';
import {resetsLeaveACluster} from './recovery/resets-leave-a-cluster.ts';
import {serviceAwayAfterFault} from './recovery/service-away-after-fault.ts';
import {servicesCanMove} from './configuration/services-can-move.ts';
import {servicesComeBack} from './recovery/services-come-back.ts';
import {shutdownsProceed} from './recovery/shutdowns-proceed.ts';
import {servicesOutliveTheirStorage} from './redundancy/services-outlive-their-storage.ts';
import {servicesRunOnce} from './split-brain/services-run-once.ts';
import {sharedDisksProtected} from './storage/shared-disks-protected.ts';
import {singlePointsOfFailure} from './redundancy/single-points-of-failure.ts';
import {splitBrainNever} from './split-brain/split-brain-never.ts';
import {storageSplitBrainNever} from './split-brain/storage-split-brain-never.ts';
import {qdeviceVsSbd} from './recovery/qdevice-vs-sbd.ts';
import {repairedCableUsed} from './recovery/repaired-cable-used.ts';
import {switchingVsToken} from './recovery/switching-vs-token.ts';
import {switchingVsWatchdog} from './recovery/switching-vs-watchdog.ts';
import {addressHeldOnce} from './split-brain/address-held-once.ts';
import {storageLatency} from './storage/storage-latency.ts';
import {storageLoss} from './storage/storage-loss.ts';
import {cephWritesWithOneHostDown} from './storage/ceph-writes-with-one-host-down.ts';
import {storageThroughEverySingleFailure} from './storage/storage-through-every-single-failure.ts';
import {storageReachable} from './storage/storage-reachable.ts';
import {storageVotersApart} from './storage/storage-voters-apart.ts';
import {storageRate} from './storage/storage-rate.ts';
import {subnetsKeptApart} from './configuration/subnets-kept-apart.ts';
import {tokenVsStalls} from './configuration/token-vs-stalls.ts';
import {tokenVsTunnelRestart} from './recovery/token-vs-tunnel-restart.ts';
import {tokenVsWatchdog} from './recovery/token-vs-watchdog.ts';
import {tunnelsAreEncrypted} from './configuration/tunnels-are-encrypted.ts';
import {fencingRace} from './recovery/fencing-race.ts';
import {fencingReachesLostNodes} from './recovery/fencing-reaches-lost-nodes.ts';
import {addressVsTunnel} from './recovery/address-vs-tunnel.ts';
import {linksVsToken} from './recovery/links-vs-token.ts';
import {firewallsTakeOver} from './redundancy/firewalls-take-over.ts';
import {usersReachServices} from './reachability/users-reach-services.ts';
import {haRulesValid} from './configuration/ha-rules-valid.ts';
import {guestsFitInMemory} from './configuration/guests-fit-in-memory.ts';
import {macAddressesFit} from './configuration/mac-addresses-fit.ts';
import {releaseSupported} from './configuration/release-supported.ts';
import {featuresSupported} from './configuration/features-supported.ts';
import {corosyncBondMode} from './configuration/corosync-bond-mode.ts';
import {sbdSettings} from './recovery/sbd-settings.ts';
import {failoverKeepsWrites} from './storage/failover-keeps-writes.ts';
import {disksFit} from './storage/disks-fit.ts';
import {stretchSitesEqual} from './storage/stretch-sites-equal.ts';
import {backupOutsideCluster} from './storage/backup-outside-cluster.ts';
import {importConfirmed} from './configuration/import-confirmed.ts';
import {corosyncOwnNic} from './configuration/corosync-own-nic.ts';
import {corosyncLacpRate} from './configuration/corosync-lacp-rate.ts';
import {tokenAndConsensus} from './recovery/token-and-consensus.ts';
import {cephOsdsEven} from './storage/ceph-osds-even.ts';
import {stretchSitesRedundant} from './storage/stretch-sites-redundant.ts';
import {coldStartOrder} from './recovery/cold-start-order.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';
import {haWorkersSuffice} from './recovery/ha-workers-suffice.ts';

export const CHECKS: readonly Check[] = [
	importConfirmed,
	clusterForms,
	multicastWhereNeeded,
	multicastLoss,
	broadcastLoopsKeptOpen,
	usersReachServices,
	storageReachable,
	requiredFailuresSurvived,
	quorumThroughEverySingleFailure,
	evenVotes,
	qdeviceReachable,
	arbiterIndependence,
	splitBrainNever,
	storageSplitBrainNever,
	leaseHeldOnce,
	servicesRunOnce,
	addressHeldOnce,
	singlePointsOfFailure,
	spareLinks,
	redundantRingLinks,
	firewallsTakeOver,
	gatewayPerSide,
	ringLatency,
	latencyEffects,
	packetLoss,
	ringJitter,
	figuresAfterFailure,
	ringUnderLoad,
	spanningTreeRoot,
	outageAfterFault,
	serviceAwayAfterFault,
	servicesComeBack,
	shutdownsProceed,
	resetsLeaveACluster,
	fencingReachesLostNodes,
	fencingRace,
	comesTogetherAgain,
	tokenVsTunnelRestart,
	addressVsTunnel,
	tokenVsWatchdog,
	tokenAndConsensus,
	qdeviceVsSbd,
	sbdSettings,
	coldStartOrder,
	linksVsToken,
	repairedCableUsed,
	switchingVsToken,
	switchingVsWatchdog,
	bondsMeetOneSwitch,
	subnetsKeptApart,
	corosyncBondMode,
	corosyncLacpRate,
	bfdIsHeard,
	networkBeforeCluster,
	quorumConfiguration,
	tokenVsStalls,
	consensusVsToken,
	servicesCanMove,
	haRulesValid,
	guestsFitInMemory,
	featuresSupported,
	releaseSupported,
	macAddressesFit,
	ringMtu,
	pathMtuCheck,
	ringAndStorage,
	corosyncOwnNic,
	ringOnPublicNetwork,
	resolvedNames,
	tunnelsAreEncrypted,
	nodeidOrder,
	storageLatency,
	storageLoss,
	storageRate,
	jobsFinishInTime,
	monitorsOdd,
	cephKeepsTwoCopies,
	cephWritesWithOneHostDown,
	storageVotersApart,
	storageThroughEverySingleFailure,
	sharedDisksProtected,
	servicesOutliveTheirStorage,
	diskPathsIndependent,
	leasesMove,
	haWorkersSuffice,
	hungStorageVsWatchdog,
	capacityWithOneNodeDown,
	disksFit,
	failoverKeepsWrites,
	stretchSitesEqual,
	stretchSitesRedundant,
	cephOsdsEven,
	backupOutsideCluster,
];

const CHECKS_BY_ID = new Map<string, Check>(CHECKS.map(check => [check.id, check]));

/** Returns `undefined` for an id that only another release knows. */
export const findCheck = (id: string): Check | undefined => CHECKS_BY_ID.get(id);

export const isCheckId = (id: string): id is CheckId => CHECKS_BY_ID.has(id);

/** Whether a check only reports the impact table, which already weighs measured against simulated runs. */
export const readsTable = (check: Check | undefined): boolean => check?.costs === 'rows';
