/**
 * Finds what a guest's volumes mean for its migration, following `scan_local_volumes` in qemu-server's QemuMigrate.pm
 * and `phase1` in pve-container's LXC/Migrate.pm. Both look at unused volumes, pending ones and those of snapshots
 * too.
 */
import type {MachineFacts, GuestConfig, GuestTie, HeldVolume} from '../../import/facts.types.ts';
import {findNamed} from '../../import/named.ts';
import {isLeftBehind} from '../../import/parts/guest-needs.ts';
import {storageScope} from '../../import/storage-scope.ts';

export type VolumeContext = {
	readonly guest: GuestConfig;
	readonly facts: MachineFacts;
	/** Whether the guest has a replication job to any node. */
	readonly isReplicated: boolean;
};

const COPYABLE_TYPE = /^(dir|btrfs|zfspool|lvmthin|lvm)$/;
const LINKED_CLONE = /(^|\/)base(vol)?-\d+-[^/]*\//;
/** Captures the VMID of a volume's owner, as in `101/vm-101-disk-0.qcow2` in a folder, and `vm-101-disk-0` on other storage. */
const OWNER = /(?:^|\/)(\d+)\/[^/]+$|^(?:vm|subvol|base|basevol)-(\d+)-/;

export const blocks = (why: string): GuestTie => ({effect: 'blocks', why});

export const unsure = (why: string): GuestTie => ({effect: 'unsure', why});

export const storageNamed = (name: string | null, {storages}: MachineFacts) =>
	findNamed(storages, name);

const typeOf = (name: string | null, facts: MachineFacts): string | undefined =>
	storageNamed(name, facts)?.type;

export const volumeLabel = ({key, isAttached, isInSnapshot}: HeldVolume): string =>
	isInSnapshot && !isAttached ? `${key} of a snapshot` : key;

/** Returns what a volume means for a migration to any node. */
export function tiesOfVolume(volume: HeldVolume, context: VolumeContext): readonly GuestTie[] {
	const {storage} = volume;
	const {facts} = context;
	const label = volumeLabel(volume);
	if (storage === null) {
		return [blocks(`${label} is a device or folder of its node`)];
	}
	if (facts.disabledStorages.includes(storage)) {
		return [blocks(`${label} is on the disabled storage ${storage}`)];
	}
	const refusal = storageScope(storage, facts) === 'local' ? whyNotCopied(volume, context) : null;
	return refusal === null ? [] : [blocks(`${label} ${refusal} on the local storage ${storage}`)];
}

function whyNotCopied(volume: HeldVolume, context: VolumeContext): string | null {
	const {key, kind, name, storage} = volume;
	if (kind === 'file') {
		return /^(hookscript|cicustom)$/.test(key) ? null : 'is an ISO image';
	}
	// A pending volume that is not created yet has its size for a name.
	const owner = /^\d+$/.test(name) ? context.guest.id : OWNER.exec(name)?.slice(1).join('');
	const type = typeOf(storage, context.facts);
	if (LINKED_CLONE.test(name)) {
		return 'is a linked clone';
	}
	if (owner !== context.guest.id) {
		return 'is a volume that the guest does not own,';
	}
	if (type !== undefined && !COPYABLE_TYPE.test(type)) {
		return `is a volume of the type \`${type}\``;
	}
	return hasLocalSnapshot(volume, context) && !canMoveSnapshot(volume, context)
		? 'has a snapshot'
		: null;
}

/** Where only `parent` was read, every attached disk is taken to be in that snapshot. */
export const hasLocalSnapshot = (volume: HeldVolume, {guest, facts}: VolumeContext): boolean =>
	volume.kind === 'disk' &&
	volume.key !== 'vmstate' &&
	storageScope(volume.storage ?? '', facts) === 'local' &&
	(volume.isInSnapshot || (volume.isAttached && guest.migration.hasUnreadSnapshot));

/** A running VM takes its snapshots along only by replication. A container is stopped, so ZFS and btrfs can send them. */
function canMoveSnapshot(volume: HeldVolume, {guest, facts, isReplicated}: VolumeContext): boolean {
	return guest.kind === 'vm'
		? isReplicated && !isLeftBehind(volume, facts)
		: /zfs|btrfs/.test(typeOf(volume.storage, facts) ?? volume.storage ?? '');
}
