/**
 * The script that `--ssh` runs on a node, for `import`, `audit` and `plan`. It only reads. `pvereport` is not
 * used: it prints the subscription key and guests' notes and password hashes, and lacks HA rules, tunnels and, before
 * version 9, line speeds.
 */

import {NETWORK_PROGRAM, SECRET_OPTION} from '../import/secrets.ts';
import {script} from './script.ts';

const COMMANDS = [
	'hostname',
	'date -R',
	'pveversion --verbose',
	'lscpu',
	'pvesh get /cluster/resources --type node --output-format=yaml',
	'ip -details address',
	'ip -4 route',
	'ip -6 route',
	'pvecm status',
	'corosync-quorumtool -s',
	'corosync-cfgtool -n',
	'pvesm status',
	'qm list',
	'pct list',
	'ha-manager status',
	'iscsiadm -m session',
	'lldpctl',
	'gluster volume info',
];

const CEPH_COMMANDS = [
	'ceph mon dump',
	'ceph status',
	'ceph health detail',
	'ceph osd tree',
	'ceph osd pool ls detail',
];

/** These files hold no credentials, but names that users choose: a rule may be called `keycloak`. */
const PLAIN_FILES = [
	'/etc/hosts',
	'/proc/net/bonding/*',
	...['ha/resources', 'ha/groups', 'ha/rules', 'replication'].map(name => `/etc/pve/${name}.cfg`),
];

const FILTERED_FILES = [
	'/etc/network/interfaces /etc/network/interfaces.d/* /etc/netplan/*.yaml /etc/systemd/network/*.net*',
	'/etc/corosync/corosync.conf /etc/pve/storage.cfg /etc/ceph/ceph.conf /etc/multipath.conf',
	'/etc/pve/jobs.cfg',
	'/etc/keepalived/keepalived.conf /etc/frr/frr.conf /etc/wireguard/*.conf',
	'/etc/openvpn/*.conf /etc/openvpn/*/*.conf /etc/tinc/*/tinc.conf /etc/tinc/*/tinc-up /etc/tinc/*/hosts/*',
];

/** The options of the CIB whose values the import reads. Any other may be an agent's password. */
const CIB_OPTIONS = [
	'(stonith|fencing)-[a-z-]+|no-quorum-policy|symmetric-cluster|maintenance(-mode)?|stop-all-resources|standby',
	'priority-fencing-delay|(default-)?resource-stickiness|target-role|is-managed|promotable',
	'pcmk_(host_(list|map)|delay_(base|max))|host(list|name)|delay|ip(addr)?|drbd_resource',
].join('|');

/** The options of `ceph config dump` whose values the import reads. Any other value may be a password. */
const CEPH_OPTIONS =
	'(public|cluster)_network|osd_(memory_target(_autotune)?|pool_default_(min_)?size|crush_chooseleaf_type)|' +
	'bluestore_cache_autotune|mon_(osd_[a-z_]+|election_default_strategy)';

const HOOK = String.raw`^\s*(pre-?|post-?)?(up|down)[ \t=]+`;

/**
 * The options that are read from datacenter.cfg and vzdump.conf. Free text is left out, and so is `http_proxy`, which
 * may hold a password.
 */
const OPTIONS =
	'ha|crs|fencing|migration|replication|bwlimit|max_workers|pbs-change-detection-mode';

/** The keys of a guest whose values are read. Of any other only the name leaves the node, since it may hold a password or a note. */
const GUEST_KEYS = [
	'name|hostname|cores|sockets|cpu|memory|template|lock|onboot|startup|parent|vga|rootfs|cdrom|vmstate|hookscript|cicustom',
	'(scsi|virtio|ide|sata|efidisk|tpmstate|unused|mp|net|ipconfig|hostpci|usb|dev|serial|numa|rng)[0-9]+',
].join('|');

/** Shell functions: `show FILTER FILE…` prints files under their `# cat` headings, and each of the others is a filter that removes secrets. */
const FILTERS = String.raw`show() { filter=$1; shift; for file; do [ -f "$file" ] && [ -r "$file" ] && printf '\n# cat %s\n' "$file" && $filter <"$file"; done; }
plain() { sed -E -e 's/(^|\s)#.*//' -e '/^\s*(comment\s|[;!])/d'; }
redacted() { plain | sed -E -e '/^\s*<[a-z]/,/^\s*<\//d' -e '/-----BEGIN/,/-----END/d' \
	-e 's/((^|[ \t{"])${SECRET_OPTION}"?\s*[ \t=:]).*/\1 <removed>/I' \
	-e '/${HOOK}(\S*\/)?${NETWORK_PROGRAM}\s/I!s/(${HOOK}[^ \t=]+)[ \t=].+/\1 <removed>/I' \
	-e 's/(\b(xfrm|macsec|curl|wget|notify\w*|script)\s|:\/\/).*/\1<removed>/'; }
guest() { sed -E -n -e 's/:\/\/[^,]*//' -e '/^(\[[A-Za-z0-9_:-]+\]$|(${GUEST_KEYS}):)/{p;d;}' -e 's/^([a-z][a-z0-9_.-]*) ?[:=].*/\1: <removed>/p'; }
cib() { sed -E -e 's/<!--.*-->//' -e '/<!--/,/-->/d' -e '/<(alerts|acls)>/,/<\/(alerts|acls)>/d' \
	-e 's/ (description|exit-reason|op-[a-z-]*digest)="[^"]*"//g' \
	-e '/<nvpair /{/ name="(${CIB_OPTIONS})"/!s/ value="[^"]*"/ value=""/;}'; }
drbd() { sed -E -e 's/(shared-secret\s+)("[^"]*"|[^;]*)/\1removed/' -e 's/"[^"]*[ /][^"]*"/removed/g' | plain; }
ceph_options() { sed -E -n -e '/^(#|$)/p' -e '/\s(${CEPH_OPTIONS})\s/{p;d;}' -e 's/^(\s*\S+\s+(\S+\s+)?(basic|advanced|dev|unknown)\s+[a-z0-9_]+)\s.*/\1 <removed>/p'; }
watchdog() { grep -E '^SBD_WATCHDOG_TIMEOUT='; }
arp_settings() { grep -E '^[^#;]*arp_ignore' | plain; }
options() { grep -E '^(${OPTIONS}):'; }`;

const READING = String.raw`${COMMANDS.map(command => `run ${command}`).join('\n')}
if [ -e /etc/ceph/ceph.conf ]; then ${CEPH_COMMANDS.map(command => `run ${command};`).join(' ')} run ceph config dump | ceph_options; fi
for nic in /sys/class/net/*/device; do [ -e "$nic" ] && run ethtool "$(basename "$(dirname "$nic")")"; done
show plain ${PLAIN_FILES.join(' ')}
${FILTERED_FILES.map(files => `show redacted ${files}`).join('\n')}
show guest /etc/pve/nodes/*/qemu-server/*.conf /etc/pve/nodes/*/lxc/*.conf
show options /etc/pve/datacenter.cfg /etc/vzdump.conf
xml=$(run cibadmin --query | cib); case $xml in *'<cib '*) printf '%s\n' "$xml";; esac
show drbd /etc/drbd.d/*.res /etc/drbd.d/global_common.conf
show arp_settings /etc/sysctl.d/*.conf /etc/sysctl.conf
show watchdog /etc/sysconfig/sbd /etc/default/sbd`;

export const READ_SCRIPT = script([FILTERS, READING], {start: 'quiet'});
