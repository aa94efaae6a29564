/**
 * The keys of a guest's configuration that are known to stand in the way of a migration, from `$confdesc` in qemu-server 9.2
 * (QemuServer.pm) and pve-container 6.1 (LXC/Config.pm). The list is not complete: a plan asks Proxmox VE about every guest.
 */
import type {GuestConfig, GuestTie} from '../facts.types.ts';

type KeyRule = {
	readonly key: RegExp;
	/** The rule applies only to such a value. */
	readonly value?: RegExp;
	readonly effect: GuestTie['effect'];
	/** Follows the key in a sentence. */
	readonly why: string;
};

/** Keys that name a volume. Whether it can move depends on its storage. */
export const VOLUME_KEY =
	/^(?:(?:ide|sata|scsi|virtio|efidisk|tpmstate|unused|mp)\d+|rootfs|cdrom|vmstate|hookscript|cicustom)$/;

const DEVICE = {effect: 'blocks', why: 'is a device of its node'} as const;

/** qemu-server refuses the `blocks` in QemuMigrate.pm and its Helpers.pm. QEMU itself refuses a display with OpenGL. */
const RULES: Readonly<Record<GuestConfig['kind'], readonly KeyRule[]>> = {
	vm: [
		{
			key: /^hostpci\d+$/,
			value: /mapping=/,
			effect: 'unsure',
			why: 'is a mapped device, which migrates only if its mapping is `live-migration-capable`',
		},
		{key: /^(hostpci\d*|hostusb|parallel\d+)$/, ...DEVICE},
		{key: /^usb\d+$/, value: /^(?!(.*,)?(host=)?spice(,|$))/i, ...DEVICE},
		{key: /^serial\d+$/, value: /^(?!socket$)/, ...DEVICE},
		{key: /^virtiofs\d+$/, effect: 'blocks', why: 'shares a folder of its node'},
		{key: /^ivshmem$/, effect: 'blocks', why: 'shares memory with its node'},
		{key: /^(amd-sev|intel-tdx)$/, effect: 'blocks', why: 'encrypts its memory'},
		{key: /^vga$/, value: /virtio-gl/, effect: 'blocks', why: 'uses the GPU of its node'},
		{
			key: /^vga$/,
			value: /clipboard=vnc/,
			effect: 'unsure',
			why: 'has a VNC clipboard, which migrates only from machine version 10.1 on',
		},
		{key: /^args$/, effect: 'unsure', why: 'passes options to QEMU that Proxmox VE does not check'},
		{key: /^hugepages$/, effect: 'unsure', why: 'needs free huge pages on the target'},
		{key: /^affinity$/, effect: 'unsure', why: 'names CPUs that the target must have'},
		{
			key: /^numa\d+$/,
			value: /hostnodes=/,
			effect: 'unsure',
			why: 'names NUMA nodes that the target must have',
		},
		{
			key: /^rng0$/,
			value: /hwrng/,
			effect: 'unsure',
			why: 'needs a hardware random number generator on the target',
		},
	],
	container: [
		// pve-container does not refuse this. It moves the container, which then does not start without the device.
		{key: /^dev\d+$/, effect: 'blocks', why: 'is a device that another node may lack'},
		{
			key: /^lxc\./,
			effect: 'unsure',
			why: 'is a raw LXC setting, and may need a device, a folder or an ID range on the target',
		},
	],
};

/** How a setting ties a guest to its node, by the first rule that applies. Volumes give no ties here. */
export function tiesOfSetting(
	kind: GuestConfig['kind'],
	key: string,
	value: string,
): readonly GuestTie[] {
	const rule = RULES[kind].find(
		candidate => candidate.key.test(key) && (candidate.value?.test(value) ?? true),
	);
	return rule === undefined ? [] : [{effect: rule.effect, why: `\`${key}\` ${rule.why}`}];
}
