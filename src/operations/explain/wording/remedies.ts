/** What to do about each cause. */
import type {FirstCause, LoggedCause} from '../explanation.types.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import {itemsBetween} from '../reading/time-search.ts';

const FIND_THE_LOAD =
	'Find what held the node up: a full disk queue, swapping, or a snapshot or migration if it is a VM.';
const CHECK_STORAGE =
	'The call trace below that line shows whether the task waited for a lock or for storage. ' +
	'If it was storage, check the disk or server (`smartctl -a`, `zpool status`, `iostat -x`). ' +
	'Cluster daemons stall when their disk does, so keep heavy I/O off it.';
const CHECK_SERVER =
	'Read the logs of the storage server and of the switches on the way to it for that time, and check that full-size packets reach it.';

const REMEDIES: Partial<Record<LoggedCause, string>> = {
	'power-out': 'Check the mains and the UPS runtime; the switches need battery power too.',
	overheated: 'Check fans, airflow and room cooling; the BMC’s event log has the temperatures.',
	panic:
		'Read the call trace below that line, and try another kernel. kdump or netconsole saves the next one in full.',
	suspended: 'Disable sleep: `systemctl mask sleep.target suspend.target hibernate.target`.',
	'settings-refused':
		'Compare /etc/corosync/corosync.conf and its config_version on all nodes, copy the current one over, and start corosync.',
	'database-broken':
		'Check the root disk. Back up /var/lib/pve-cluster/config.db before repairing it, or restore it from another node.',
	'disk-full':
		'Free space on the root file system (`df -h /`), restart the daemon that failed, and alert before it fills again.',
	'resource-failed':
		'Read the resource agent’s lines on that node. After the repair, `crm_resource --cleanup` lets Pacemaker try again.',
	'fence-disk-lost':
		'Check the path to the SBD device; its watchdog timeout must be longer than a multipath failover.',
	'card-hangs':
		'Switch the NIC’s offloads off (`ethtool -K PORT tso off gso off`), and update its driver and firmware.',
	'port-down':
		'Read the switch’s log, which shows a restart or which end dropped the link. If only one port failed, look at its cable and transceiver.',
	lockup: FIND_THE_LOAD,
	'network-restarted': 'Apply network changes to one node at a time, with its guests moved away.',
	stall: FIND_THE_LOAD,
	'key-differs':
		'A node uses another key, or another cluster uses the same network: compare /etc/corosync/authkey and the crypto settings on all nodes.',
	'packets-rejected':
		'Compare that address with the ringX_addr entries of corosync.conf: ' +
		'a node’s address or route changed, NAT rewrites it, or a removed node still runs corosync.',
	'port-missing':
		'Compare `ip link` with the network configuration: a new kernel or NIC renames ports, unless their names are pinned.',
	'clock-stepped':
		'A clock that jumps forward can expire a watchdog. Let chrony step it at boot only, and check the hardware clock and its battery.',
	'clock-skew':
		'Run chrony on all monitors against the same servers; `chronyc tracking` shows the offset.',
	'reservation-conflict':
		'`sg_persist --in --read-full-status DEVICE` shows who holds the disk. ' +
		'If `fence_scsi` or `fence_mpath` removed this node’s key, the other nodes’ logs say why.',
	'address-lost':
		'Give the cluster’s interfaces static addresses, bring them up before its daemons start, and do not take them down while those run.',
	'daemon-died':
		'Look for its core dump (`coredumpctl list`) and the lines before its exit, and update it.',
	'device-vote-lost':
		'Check corosync-qnetd and TCP port 5403 on the QDevice host, and `corosync-qdevice-tool -sv` on the nodes.',
	'mtu-differs':
		'Check that full-size packets get through on every link (`ping -M do -s 1472 NODE`, ' +
		'or 8972 with jumbo frames), and set the same MTU on all ports on the way.',
	'network-loop':
		'Look for a loop: two ports of one bridge on the same switch, or a bond whose switch ports are not aggregated.',
	'table-full':
		'Raise net.netfilter.nf_conntrack_max or net.ipv4.neigh.default.gc_thresh3, and find what fills the table.',
	'lacp-lost': 'Check the port channel on the switch, and set the LACP rate to fast on both ends.',
	'out-of-memory':
		'Find what took the memory in the kernel’s list of processes above that line, and leave some for the host.',
	'disk-error':
		'The kernel reports a local disk and a LUN in the same words, and `lsblk -S` shows which this is. ' +
		'Check a local disk with `smartctl -a`. For a LUN, read the storage server’s log of that time.',
	'task-hangs': CHECK_STORAGE,
	'loop-slow':
		'The HA manager must renew its watchdog every 60 s. Look for hanging storage or heavy I/O on the root disk at that time.',
	'settings-changed':
		'Compare the new corosync.conf with the one before, and put the cluster into maintenance before changing it.',
	'hardware-error': 'Read the BMC’s event log (`ipmitool sel elist`), and test the memory.',
	'sbd-unhealthy':
		'Set SBD_WATCHDOG_TIMEOUT above corosync’s token and consensus timeouts together, and above a QDevice’s sync_timeout.',
	'high-load': FIND_THE_LOAD,
	'cannot-send':
		'Check that the firewall on every node lets UDP ports 5404 to 5412 through, and that corosync’s address is up.',
	'waiting-for-all':
		'With wait_for_all, which two_node implies, a node that starts alone waits for all others. ' +
		'`corosync-quorumtool -e 1` overrides it, if the others are certainly off.',
	'fence-failed':
		'Nothing is recovered until fencing succeeds. Test the fence device from every node (`stonith_admin --reboot NODE`).',
	'storage-away': CHECK_SERVER,
	'thin-pool-full':
		'Extend the pool (`lvs`, `lvextend`) or free space in it, then check the file systems on its volumes.',
	'tunnel-stopped':
		'Find what ended the tunnel daemon, and let systemd restart it. Restart it on one node at a time.',
	'path-down': CHECK_SERVER,
	'transport-failed': CHECK_SERVER,
	'path-given-up': CHECK_SERVER,
	'connect-failed':
		'Check that the storage server runs, that the node reaches that address, and that the server lets it in.',
	'ceph-stopped':
		'Before an OSD is stopped, `ceph osd ok-to-stop ID` must agree, and the one before must have recovered.',
	'guest-killed':
		'Read QEMU’s last lines, and look for updates of QEMU, the kernel and the microcode. If other programs crash too, test the node’s memory.',
	'task-failed': 'The node’s journal of that minute may show what was behind the error.',
	'machine-gone':
		'Read the BMC’s event log (`ipmitool sel elist`) for a power loss, and `ls /var/lib/systemd/pstore` for a crash.',
};

const FAILED_STOP =
	'Pacemaker fences a node on which a resource fails to stop. Read the resource agent’s lines on that node, and check its stop timeout.';

/** Remedies for a cause with a certain `detail` in its line. They replace the cause's own remedy. */
const BY_DETAIL: Partial<Record<string, string>> = {
	'card-hangs pcie':
		'The NIC dropped off the PCIe bus. Turn its power management off (`pcie_aspm=off`, `pcie_port_pm=off`), update the BIOS, and check its slot.',
	'card-hangs usb':
		'Turn USB autosuspend off for the adapter, try another port, or use a PCIe NIC.',
	'card-hangs firmware': 'Update the NIC’s firmware and driver, and check its cooling.',
	'resource-failed stop': FAILED_STOP,
	'resource-failed stop timeout': FAILED_STOP,
};

/** These replace a cause's remedy where the logs are those of Proxmox VE. */
const FOR_PROXMOX: Partial<Record<LoggedCause, string>> = {
	'disk-full':
		'Free space on the root file system (`df -h /`), restart pve-cluster, and alert before it fills again.',
	'out-of-memory':
		'Leave memory for the host: guests and the ZFS cache together must not take all of it.',
	'settings-changed':
		'Compare the new corosync.conf with the one before, and disarm HA before changing it.',
};

export function findCauseRemedies(
	first: (Pick<FirstCause, 'cause' | 'atMs'> & Partial<Pick<FirstCause, 'certainty'>>) | null,
	{stack, ofKind}: Pick<ClusterLog, 'stack' | 'ofKind'>,
): readonly string[] {
	const cause = first?.cause ?? null;
	if (first === null || cause === null) {
		return [];
	}
	const lines =
		cause === 'machine-gone'
			? []
			: itemsBetween(ofKind(cause), first.atMs, first.atMs + DETAIL_WITHIN_MS);
	const remedy =
		lines.map(({detail = ''}) => BY_DETAIL[`${cause} ${detail}`]).find(Boolean) ??
		(stack.isProxmox ? FOR_PROXMOX[cause] : undefined) ??
		REMEDIES[cause];
	// What to read after a silent death does not depend on its cause.
	const isDoubted = first.certainty === 'likely' && cause !== 'machine-gone';
	return remedy === undefined ? [] : [isDoubted ? `If that was the cause: ${remedy}` : remedy];
}

/** How far from the quoted line to look for one that shows the fault's variant, which may be logged later. */
const DETAIL_WITHIN_MS = 60_000;
