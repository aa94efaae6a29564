/** Sizes the guests where nobody did. They shrink to fit the nodes that were given, so that a guess neither fails a check nor calls for more hardware. */
import {ASSUMPTIONS, MONITOR_MEMORY_BYTES, zfsCacheBytes} from '../network/assumptions.ts';
import {type Answers, GUEST_SIZE} from './answers.types.ts';
import {mostRunning, nodeLoad} from './draft-guests.ts';
import {DISK_FILL_RATIO, parseSizeGib} from './sizes.ts';
import {DRAFT_OSDS_PER_NODE} from './storage.ts';

const GIB = 2 ** 30;

/** What a small container needs; the figure is chosen, not measured. Nodes without that much for each guest are too small, whatever the guests are. */
const SMALLEST_GIB = 1 / 16;

export function withGuestSize(answers: Answers): Answers & typeof GUEST_SIZE {
	const {
		nodeCores = Infinity,
		guestCores = Math.min(GUEST_SIZE.guestCores, nodeCores),
		guestMemory = smaller(GUEST_SIZE.guestMemory, guestMemoryMax(answers)),
		guestDisk = smaller(GUEST_SIZE.guestDisk, guestDiskMax({...answers, guestMemory})),
	} = answers;
	return {...answers, guestCores, guestMemory, guestDisk};
}

const smaller = (usual: string, most: string | null): string =>
	most !== null && parseSizeGib(most) < parseSizeGib(usual) ? most : usual;

/** The most memory that each guest may have, also after a failure. It is `null` if the nodes' is not given, or if no guest fits. */
export function guestMemoryMax(answers: Answers): string | null {
	const totalBytes = parseSizeGib(answers.nodeMemory ?? '') * GIB;
	const running = mostRunning(answers);
	const sizes = reservedBytes(answers, totalBytes).map(reserved =>
		roundedDown((totalBytes - reserved) / GIB / running),
	);
	return sizes.find(size => size !== null) ?? null;
}

/** What a node keeps for itself with either of the forecast's guesses at its high end, and with both typical. */
function reservedBytes(
	{storage}: Answers,
	totalBytes: number,
): readonly [highest: number, typical: number] {
	const {'host-memory': host, 'osd-memory': osd} = ASSUMPTIONS;
	if (storage !== 'ceph') {
		const cache = storage === 'zfs' || storage === 'local' ? zfsCacheBytes(totalBytes) : 0;
		return [host.range[1] + cache, host.typical];
	}
	const typicalHost = host.typical + MONITOR_MEMORY_BYTES.typical;
	const highest = Math.max(
		host.range[1] + MONITOR_MEMORY_BYTES.highest + DRAFT_OSDS_PER_NODE * osd.typical,
		typicalHost + DRAFT_OSDS_PER_NODE * osd.range[1],
	);
	return [highest, typicalHost + DRAFT_OSDS_PER_NODE * osd.typical];
}

function guestDiskMax(answers: Answers): string | null {
	const {disks} = nodeLoad(answers);
	return disks === 0
		? null
		: roundedDown((parseSizeGib(answers.nodeDisk ?? '') * DISK_FILL_RATIO) / disks);
}

function roundedDown(sizeGib: number): string | null {
	const step = sizeGib >= 4 ? 1 : sizeGib >= 1 ? 0.25 : SMALLEST_GIB;
	const rounded = Math.floor(sizeGib / step) * step;
	if (rounded <= 0) {
		return null;
	}
	return rounded < 1 ? `${rounded * 1024}MiB` : `${rounded}GiB`;
}
