/**
 * What a host logs when a guest dies (Linux, mm/oom_kill.c and arch/x86/mm/fault.c; systemd; QEMU; qemu-server, qmeventd.c).
 * Proxmox VE runs each VM in the unit `ID.scope`, and each container in the cgroup `/lxc/ID`.
 */
import type {LogEvent, Rule, ReadSigns} from './sign.types.ts';

/** The names of QEMU's process and of its processor threads. */
export const QEMU_NAMES = String.raw`kvm|qemu-kvm|qemu-system-\w*|CPU \d+/KVM`;

/** `guest` is left out where the line does not name it. */
export const guestKilled = (detail: 'memory' | 'crash', guest?: string): LogEvent => ({
	kind: 'guest-killed',
	detail,
	...(guest !== undefined && {what: guest}),
});

/** The end of a VM is logged for an orderly stop too. It only tells which VM a crash belongs to. */
const vmEnded: ReadSigns = ([id = '']) => ({kind: 'guest-ended', what: `VM ${id}`});

const vmKilled: ReadSigns = ([id = '']) => guestKilled('memory', `VM ${id}`);

export const GUESTS_IN_KERNEL: readonly Rule[] = [
	{
		pattern: new RegExp(String.raw`task_memcg=/qemu\.slice/(\d+)\.scope, ?task=(?:${QEMU_NAMES})`),
		read: vmKilled,
	},
	// A container survives the loss of any process but its first.
	{
		pattern: /task_memcg=\/lxc\/(\d+)\/ns(?:\/init\.scope)?, ?task=(?:systemd|init),/,
		read: ([id = '']) => guestKilled('memory', `container ${id}`),
	},
	{
		pattern: new RegExp(
			String.raw`(?:^|\s)(?:${QEMU_NAMES})\[\d+\]:? (?:segfault at|general protection|trap (?:invalid opcode|divide error|stack segment))|: segfault at .* in qemu-system-`,
		),
		read: () => guestKilled('crash'),
	},
];

export const GUEST_UNITS: readonly Rule[] = [
	{
		pattern:
			/^(\d+)\.scope: (?:A process of this unit has been killed by the OOM killer|Failed with result 'oom-kill')/,
		read: vmKilled,
	},
	{pattern: /^(\d+)\.scope: (?:Deactivated successfully|Succeeded)/, read: vmEnded},
];

export const QMEVENTD: readonly Rule[] = [{pattern: /^Starting cleanup for (\d+)/, read: vmEnded}];

export const QEMU: readonly Rule[] = [
	{
		pattern: /Assertion .* failed|^KVM(?:: entry failed| internal error)/,
		read: () => guestKilled('crash'),
	},
];
