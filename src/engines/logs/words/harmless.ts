/**
 * What the cluster's programs log while all is well, or as they start and stop. Any other line of theirs that no rule knows
 * is shown to the reader. Each pattern reaches as far as the word that makes the line harmless, so a shortened line fits none.
 */

import {anyOfPatterns} from './sign.types.ts';

/** The harmless lines of corosync 2 and 3 and of kronosnet. They also match without their `[PART  ]` prefix. */
export const HARMLESS_COROSYNC = anyOfPatterns(
	/Corosync built-in features|Service engine (?:un)?loaded|server name: \w|withdrawing server sockets/,
	/Initializing (?:transport|transmit\/receive security)|totemknet initialized|crypto_\w+\.so has been loaded/,
	/Configur(?:ing link|ed link number) \d|adding new UDPU member/,
	/Using quorum provider|Sync joined\[\d+\]|waiting for quorum device \S+ poll|downlist left_list: 0/,
	/Resetting MTU for link \d|Global data MTU changed to|MTU manually set|PMTUD link change for host: \d+ link: \d+ from \d+ to \d/,
	/Watchdog not enabled by|no resources configured|missing a recovery key|Could not (?:set SCHED_RR|increase RLIMIT)/,
	/Could not set priority|Failed to set socket buffer|Continuing regardless, as the handle is not privileged|Discarding (?:JOIN|LEAVE) message during flush/,
);

export const HARMLESS_QDEVICE =
	/^(?:Initializing|Registering|Running QDevice|Executing qdevice-net)/;

/** The harmless lines of pmxcfs. They include failed updates of the statistics, which affect only the graphs. */
export const HARMLESS_PMXCFS = anyOfPatterns(
	/data verification successful|received (?:log|all states|sync request)|RRDC? update error|starting data syncroni[sz]ation/,
	/all data is up to date|leader is \d|synced members|(?:start sending inode|sent all \(\d+\)|waiting for) updates|update complete/,
	/update cluster info|dfsm_deliver_(?:sync_)?queue: queue length|resolved node name|exit proxmox configuration filesystem/,
	// At a boot, pmxcfs starts before corosync. The line before this one has the reason, and a rule of its own.
	/can't initialize service/,
);

export const HARMLESS_HA_MANAGER = anyOfPatterns(
	/^(?:starting server|server (?:stopped|received shutdown request)|received signal TERM|watchdog active$|successfully acquired lock)/,
	/^status change (?:startup => wait_for_(?:quorum|agent_lock)|wait_for_\w+ => (?:slave|master|active)|slave => master)/,
	/^node '\S+': state changed from 'fence' => 'unknown'/,
	/^(?:starting|stopping|adding new) service |^service status \S+ (?:started|stopped)/,
	/^service '\S+': state changed from '(?:started|stopped|request_st\w+|migrate|relocate)' to '(?:started|stopped|request_st\w+|migrate|relocate)'/,
	/^(?:migrate|relocate) service '\S+' to node|^got crm command: (?:migrate|relocate|stop) /,
	/^<\S+> (?:starting task UPID:|end task UPID:\S+ OK$)|^Task 'UPID:\S+' still active, waiting|^(?:start|shutdown|stop|starting) (?:VM|CT) \d+: UPID/,
);

export const HARMLESS_WATCHDOG =
	/^(?:Watchdog driver '|got terminate request|clean exit|Loading watchdog module)/;

export const HARMLESS_PACEMAKER = anyOfPatterns(
	// Pacemaker logs whatever an administrator should see at the level `notice` or above.
	/(?:^|\s)(?:info|debug|trace): /,
	/State transition S_(?:IDLE|TRANSITION_ENGINE) -> S_(?:POLICY_ENGINE|IDLE|INTEGRATION)|Updating quorum status to true/,
	/Calculated [Tt]ransition \d+(?:, saving inputs|: \/)|Transition \d+ \(Complete=\d+, Pending=0, Fired=0, Skipped=0, Incomplete=0.*: Complete/,
	/Result of \w+ operation for \S+ on \S+: (?:ok|OK|0 \(ok\))|Result of probe operation for \S+ on \S+: (?:not running|7 )/,
	/(?:Initiating|Requesting local execution of) (?:start|monitor|probe|notify) operation|\* Start +\S/,
	/Pacemaker \S+ successfully started|Additional logging available/,
	/Stopping pacemaker-\w|Caught 'Terminated' signal|Disconnected from Corosync|Watchdog will be used/,
	/State transition S_(?:STARTING -> S_PENDING|PENDING -> S_NOT_DC|ELECTION -> S_(?:INTEGRATION|PENDING))|successfully (?:started and accepting|connected)/,
	/Could not obtain a node name for|Defaulting to uname -n|Recorded local node as attribute writer|Setting (?:#attrd-protocol|shutdown)\[|\* Shutdown \S/,
	// A new node has no configuration yet.
	/Could not verify cluster configuration file \S+ No such file/,
	/Shutting down cluster resource manager|Disconnected from the (?:executor|CIB manager)|Removing all \S+ attributes for peer/,
);

export const HARMLESS_SBD = anyOfPatterns(
	/Servant (?:\S+ is healthy|starting for device)|health check: OK|Using watchdog device|Monitoring (?:slot|Pacemaker|\S+ cluster health)/,
);

export const HARMLESS_AGENTS =
	/^\S+ INFO: (?:Adding inet6? address|Bringing device \S+ up|Running start for)/;

export const HARMLESS_KEEPALIVED =
	/Entering BACKUP STATE \(init\)|Sending(?:\/queueing)? gratuitous ARP|^Starting (?:Keepalived|VRRP)/;

export const HARMLESS_CEPH = anyOfPatterns(
	/\[DBG\] (?:: )?(?:pgmap (?!.*\b(?:down|incomplete|stale|peered|unknown)\b)|(?:osd|mgr|mon|fs)map |purged_snaps scrub|\S+ (?:deep-)?scrub (?:starts|ok))/,
	// An OSD reports the work of its database and its placement groups at the levels 1 to 5.
	/ [1-5] (?:rocksdb: |bdev|bluefs|bluestore\(|freelist|osd\.\d+ pg_epoch: )(?!.*(?:[Ee]rror|fail|slow|[Ss]tall|[Cc]orrupt))/,
	/OSD flags cleared|Manager daemon \S+ is now available|Activating manager daemon|(?:Active|Standby) manager daemon \S+ (?:re)?started/,
	/: dispatch$|: finished$| e\d+: \d+ total, \d+ up/,
	/ceph version \d|set uid:gid to|load: jerasure|pidfile_write: ignore empty|starting (?:osd|mon)\.|load_pgs|done with init|start_boot/,
	/crush map has features|check_osdmap_features|set_numa_affinity|log_to_monitors|waiting for initial osdmap|Falling back to public/,
	/_set_new_cache_sizes|_set_cache_ratios|do_prune osdmap|collect_metadata|handle_command mon_command|_get_class not permitted|<cls> /,
	/(?:received +signal:|\*\*\* [Gg]ot [Ss]ignal) (?:Hangup|Terminated)|Immediate shutdown|prepare_to_stop|got_stop_ack|Fail to (?:open|read) '\/proc/,
);

/** What the kernel's storage drivers log while they set a device up, or are told to remove it. */
export const HARMLESS_STORAGE_DRIVERS = anyOfPatterns(
	/nvme\d+: (?:pci function|\d+\/\d+\/\d+ default|mapped \d|creating \d+ I\/O queues|(?:new|Removing) ctrl: |Shutdown timeout set|D3 entry latency)/,
	/nvme\d+: (?:allocated \d+ MiB host memory|missing or invalid SUBNQN|Ignoring bogus Namespace|queue_size \d+ > ctrl|sqsize \d+ > ctrl|rescanning namespaces)/,
	/NFSD: |NFS: Registering|CIFS: (?:Attempting to mount|No dialect specified|enabling force[ug]id)|multipath(?: \S+|:) version \S+ loaded/,
	/libceph: (?:loaded|client\d+ fsid|mon\d+ \S+ session established|osd\d+ up)|(?:ceph|rbd): loaded|rbd\d+: capacity \d/,
	/\] (?:\d+ \d+-byte logical blocks|\d+-byte physical blocks|Write Protect is off|Mode Sense)/,
	/\] (?:Write cache:|Preferred minimum|Optimal transfer|Synchronizing SCSI cache|Stopping disk)/,
	/\] (?:supports TCG Opal|No Caching mode page|Assuming drive cache|Very big device|(?:En|Dis)abling DI[FX]|Starting disk)/,
	/the capability attribute has been deprecated|No UUID available providing old NGUID/,
	/Attached (?:SCSI|scsi)|alua: (?:transition timeout set|port group \w+ state|supports|device \S+ port group)|md\/raid\d*:\w+: active with (\d+) out of \1 /,
);

export const HARMLESS_ISCSID =
	/^iSCSI (?:logger|daemon) with pid=\d+ started|iscsid shutting down|Could not set session\d+ priority/;

export const HARMLESS_MULTIPATHD = anyOfPatterns(
	/start up|shut down|read \/etc\/multipath\.conf|^exit \(signal\)|^reconfigure|setting up paths and maps/,
	/: (?:load table|addmap|reload) \[0 |: event checker started|: add (?:path|map) \(|: add missing path|path added to devmap|devmap \S+ (?:registered|added)/,
	/: queue_if_no_path enabled|: switch to path group #|: performing delayed actions|checker reports path is ghost/,
	/multipath\.conf does not exist, blacklisting|mpathconf|failed to increase buffer size/,
	/\(operator\)|: map flushed$|devmap not registered|HDIO_GETGEO failed|failed to get \w+ uid/,
);

export const HARMLESS_PVESTATD = anyOfPatterns(
	/^(?:starting server|server (?:closing|stopped|shutdown \(restart\))|restarting server)/,
	/^(?:received signal (?:TERM|HUP)|send HUP to|auth key pair too old|modified cpu set)/,
	// Every round of more than 5 s is logged. One that takes minutes has waited for something that hangs.
	/^status update time \(\d\d?\.\d+ seconds\)/,
);

/** What pvedaemon, pveproxy, pvescheduler and vzdump log about work that goes well. */
export const HARMLESS_TASKS = anyOfPatterns(
	/^(?:starting server|server (?:closing|stopped)|starting \d+ worker|worker (?:\d+ (?:started|finished)|exit)|received signal (?:TERM|HUP))/,
	/^<\S+> (?:successful auth for user|starting task UPID:|end task UPID:\S+ OK$)|^INFO: (?:Finished Backup of VM|Backup job finished successfully)/,
);
