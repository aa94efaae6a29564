/** The general advice for the causes that stop storage. */
import type {Network} from '../../../model/network/network.types.ts';
import {arraysOf} from '../../../model/network/queries/arrays.ts';
import {guestMachines} from '../../../model/workload/guest-machines.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {isRented} from '../../../model/network/queries/rented.ts';
import {isProxmox} from '../../checks/_vendor-rules.ts';
import {DATA_MOVES} from '../storage/_data-move.ts';
import type {FailureFacts} from './_failure-facts.ts';
import {formatNamesBriefly} from '../_repair.ts';

/** Ceph needs this many monitors, and as many hosts with OSDs, to go on without one of them. */
const CEPH_HOSTS_MIN = 3;

export const STORAGE_ADVICE = {
	monitors: (facts: FailureFacts) => smallCephAdvice(facts.network) ?? monitorsAdvice(facts),
	copies: ({network}: FailureFacts) => smallCephAdvice(network),
	'storage-host': (facts: FailureFacts) => witnessAdvice(facts) ?? storageHostAdvice(facts),
	diverged: ({network, stores}: FailureFacts) =>
		sharedStores(network).some(({mayDiverge, voters = []}) => mayDiverge && voters.length > 2)
			? `Let only a majority of the servers of ${stores} write.`
			: `Give ${stores} a third vote outside both copies, and let only a majority write.`,
	'storage-path': storagePathAdvice,
};

/** Returns the advice for a mirror that cannot take over for lack of its witness, or `null` if there is no such mirror. */
export function witnessAdvice({network, part, isLost}: FailureFacts): string | null {
	const array = arraysOf(network).find(({mirror}) => mirror !== null);
	const witness = array?.mirror?.witness;
	const isHit = arraysOf(network).some(({controllers}) => controllers.every(isLost));
	if (array === undefined || witness === undefined || !isHit) {
		return null;
	}
	const place = `a third place that survives the loss of ${part}`;
	if (witness === null) {
		return `Give the mirror of ${array.name} a witness, in ${place}.`;
	}
	return isLost(witness) ? `Move the array’s witness ${witness} to ${place}.` : null;
}

const localStorageText = (network: Network): string =>
	isProxmox(network) ? 'local ZFS with replication' : 'DRBD';

function smallCephAdvice(network: Network): string | null {
	const {ceph} = network.workload;
	return ceph !== null && ceph.osdHosts.length > 0 && ceph.osdHosts.length < CEPH_HOSTS_MIN
		? `Run OSDs and a monitor on at least three nodes, or use ${localStorageText(network)} in place of Ceph. ${DATA_MOVES}`
		: null;
}

function monitorsAdvice({network, part, isLost}: FailureFacts): string {
	const monitors = (network.workload.ceph?.monitors ?? []).map(({device}) => device);
	const lost = monitors.filter(isLost);
	return monitors.length < CEPH_HOSTS_MIN
		? 'Run three monitors, on servers that do not fail together.'
		: `Place the monitors so that a majority survives the loss of ${part}.${lost.length > 0 ? ` It now takes ${formatNamesBriefly(lost)}.` : ''}`;
}

function storageHostAdvice({network, part, stores}: FailureFacts): string | null {
	const hosts = sharedStores(network).flatMap(({dataHosts}) => dataHosts);
	const onNodes = localStorageText(network);
	const guest = guestMachines(network).find(({machine}) => hosts.includes(machine));
	if (guest !== undefined) {
		return `Keep the guests’ disks on ${onNodes}, or move ${guest.machine} to a server outside the cluster. ${DATA_MOVES}`;
	}
	if (network.workload.gluster.some(({bricks}) => bricks.length === 2)) {
		return `Give ${stores} an arbiter brick on a third server, and set \`cluster.quorum-type auto\`.`;
	}
	const arrays = arraysOf(network);
	if (arrays.some(({mirror}) => mirror !== null)) {
		return null;
	}
	if (arrays.some(({controllers}) => controllers.length > 1)) {
		return `Mirror the array to a second one, or keep the guests’ disks on Ceph or on ${onNodes}. ${DATA_MOVES}`;
	}
	const redundant = isRented(network)
		? 'the provider’s redundant storage'
		: 'an array with two controllers';
	return network.workload.sharedDisks.length > 0
		? `Keep the guests’ disks on Ceph or on ${onNodes}, or use ${redundant}. ${DATA_MOVES}`
		: `Keep a copy of ${stores}, and a majority of its votes, on servers that survive the loss of ${part}.`;
}

function storagePathAdvice({network}: FailureFacts): string | null {
	const hasBroadcastMesh = network.devices.some(({ports}) =>
		ports.some(({over}) => over?.kind === 'bond' && over.mode === 'broadcast'),
	);
	return hasBroadcastMesh
		? 'Route the mesh with OpenFabric (FRR) in place of the broadcast bonds, so that a node forwards around a cut cable.'
		: null;
}
