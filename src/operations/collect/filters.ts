/**
 * The filters that a node applies to its files. Each lists the settings whose values the import reads. Of any other setting only
 * the name leaves the node, since its value may be a credential under whatever name.
 */
import {GRAMMAR_PARTS, PART_NAME} from '../import/formats/_stanza-grammar.ts';

/** A line with one of these keys, in whichever syntax. */
const withValues = (keys: string): string => `(${keys})( |[=:]).*`;

/** A flag, or the name of a section. */
const LONE_WORD = '[a-z_-]+';

/** For each kind of file, how the lines begin that are read. The patterns are for awk, lower case and single spaces. */
const WANTED = {
	corosync: [
		'(version|cluster_name|config_version|transport|token(_coefficient|_warning|_retransmits_before_loss_const)?|consensus|join|merge|send_join',
		'knet_(mtu|transport|link_priority|ping_(interval|timeout|precision)|pong_count)|netmtu|(link|rrp)_mode|secauth|crypto_(cipher|hash|model)',
		'ip_version|(link|ring)number|(bindnet|mcast|member|ring[0-9]_)addr|mcastport|ttl|name|nodeid|(quorum_|expected_)?votes|provider|two_node',
		'wait_for_all|auto_tie_breaker(_node)?|last_man_standing(_window)?|allow_downscale|model|(sync_)?timeout|host|port|tls|algorithm',
		`(keep_active_partition_)?tie_breaker|force_ip_version) ?:.*|${LONE_WORD}`,
	].join('|'),
	pve: [
		'[a-z0-9-]+: ?[^ ]+|shared|disable|strict|restricted|nofailback|enabled|all',
		withValues(
			'server|portal|monhost|volume|target|base|content|shared|nodes|disable|(data-)?pool|storage|schedule|enabled|all|bwlimit',
		),
		withValues(
			'pbs-change-detection-mode|source|rate|state|group|(no)?failback|resources|affinity|strict|restricted|max_(restart|relocate)',
		),
		'options soft',
	].join('|'),
	ceph: [
		'((public|cluster).(addr|network)|mon.(host|addr|election.default.strategy|osd.([a-z]*full.ratio|min.down.reporters))|host',
		'osd.(memory.target(.autotune)?|pool.default.(min.)?size|crush.chooseleaf.type)|bluestore.cache.autotune) =.*|[a-z_-]+( [a-z_-]+)+ =',
	].join('|'),
	multipath: `${withValues('no_path_retry|polling_interval|fast_io_fail_tmo')}|features "[0-9]+ [a-z0-9_ ]+"|${LONE_WORD}`,
	drbd: [
		withValues(
			'resource|on|host|address|protocol|quorum|on-no-quorum|allow-two-primaries|(ping|connect)-int|(ping-)?timeout|fencing',
		),
		withValues('on-congestion|ko-count|quorum-minimum-redundancy|transport'),
		`disk none|fence-peer "?[^ ]+|${LONE_WORD}`,
	].join('|'),
	keepalived: [
		'(vrrp_(instance|script|version)|interface|version|virtual_router_id|priority|advert_int|auth_type) [^ ]+',
		'script "?[a-z/]*ping( -[a-z0-9.]+( [a-z0-9._-]+)?)*|[0-9a-f]*[.:][0-9a-f.:/]+( (brd|scope|label|dev) [^ ]+)*|[a-z][a-z0-9_.-]*',
	].join('|'),
	frr: [
		'(frr (version|defaults)|interface|vrf|router|passive-interface|redistribute|ip(v6)? (address|router|route)) [^ ]+|network [^ ]+ area',
		'(no )?((ip|ipv6|ospf6?|openfabric) )*([0-9]+ )?((hello|dead)-[a-z]+ [0-9]+|[a-z-]+)',
	].join('|'),
	networkd: withValues(
		'name|kind|address|gateway|mtubytes|bond|bridge|vlan|id|mode|lacptransmitrate|stp|dhcp|miimonitorsec|downdelaysec|arpintervalsec|primaryslave',
	),
	wireguard: withValues('address|mtu|listenport|table|endpoint|allowedips|persistentkeepalive'),
	tinc: withValues(
		'name|mode|interface|bindtoaddress|address|port|connectto|ping(interval|timeout)|broadcast|forwarding|strictsubnets|tunnelserver|tcponly|indirectdata',
	),
	openvpn: [
		withValues(
			'keepalive|ping(-restart)?|connect-retry|cipher|data-ciphers|mode|server(-bridge)?|remote|local|[lr]?port|proto|dev(-type)?|ifconfig(-ipv6)?|tun-mtu',
		),
		`up [^ ]+|${LONE_WORD}`,
	].join('|'),
	gluster: [
		withValues('volume name|type|number of bricks|brick[0-9]+|network[.](ping|frame)-timeout'),
		withValues(
			'cluster[.]((server-)?quorum-(type|count|ratio)|self-heal-daemon|favorite-child-policy)',
		),
	].join('|'),
};

const NETPLAN_KINDS = 'ethernets|wifis|bonds|bridges|vlans|dummy-devices';

const NETPLAN_KEYS = [
	`network|version|renderer|${NETPLAN_KINDS}|addresses|gateway[46]|routes|to|via|metric|on-link|mtu|interfaces|id|link|dhcp[46]|optional`,
	'parameters|mode|lacp-rate|stp|priority|mii-monitor-interval|down-delay|arp-interval|primary|transmit-hash-policy|forward-delay',
].join('|');

const GUEST_KEYS = [
	'name|hostname|cores|sockets|cpu|memory|template|lock|onboot|startup|parent|vga|rootfs|cdrom|vmstate|hookscript|cicustom',
	'(scsi|virtio|ide|sata|efidisk|tpmstate|unused|mp|net|ipconfig|hostpci|usb|dev|serial|numa|rng|virtiofs)[0-9]+',
].join('|');

/** The options within the value of a guest's key. */
const GUEST_OPTIONS =
	'file|volume|size|media|shared|replicate|bridge|tag|ip6?|mapping|dirid|' +
	'host|hostnodes|path|type|clipboard|source|cputype|flags|current|user|network|meta|vendor';

const CIB_ATTRIBUTES = [
	'id|id-ref|name|value|(admin_)?epoch|class|type|template|uname|crmd|call-id|operation|rc-code|on-fail',
	'rsc|with-rsc|node|node-attribute|attribute|score|first|then|kind|sequential',
].join('|');

const CIB_OPTIONS = [
	'(stonith|fencing)-(enabled|timeout|watchdog-timeout|action|max-attempts)|no-quorum-policy|symmetric-cluster|maintenance(-mode)?|stop-all-resources|standby',
	'priority(-fencing-delay)?|(default-)?resource-stickiness|target-role|is-managed|promotable|requires|(master|promoted)-max|fail-count-[^"]+',
	'pcmk_(reboot_action|host_(list|map)|delay_(base|max))|host(list|name)|delay|power_wait|ip(addr)?|drbd_resource',
].join('|');

/** Of `ceph config dump`. */
const CEPH_OPTIONS =
	'(public|cluster)_network|osd_(memory_target(_autotune)?|pool_default_(min_)?size|crush_chooseleaf_type)|' +
	'bluestore_cache_autotune|mon_(osd_([a-z]*full_ratio|min_down_reporters)|election_default_strategy)';

/** Of datacenter.cfg and vzdump.conf. */
const OPTIONS =
	'ha|crs|fencing|migration|replication|bwlimit|max_workers|pbs-change-detection-mode';

const GRAMMAR_VARIABLES = Object.entries(GRAMMAR_PARTS).map(
	([part, pattern]) =>
		`${part}="(${pattern.replaceAll(/["$]/g, '\\$&').replaceAll(PART_NAME, '${$1}')})"`,
);

/** Prints of each line as much as matches the pattern. Of any other setting it prints the name, and of any other line nothing. */
const KEEP = String.raw`keep() { WANTED="^($1) " awk '
	{ sub(/\r$/, ""); match($0, /^[ \t]*/); indent = substr($0, 1, RLENGTH); $1 = $1 }
	!NF || /^(# .*|[{};]|\[[A-Za-z0-9_. -]+\])$/ { print indent $0; next }
	match(tolower($0) " ", ENVIRON["WANTED"]) { print indent substr($0, 1, RLENGTH - 1) (RLENGTH > length($0) ? "" : " <removed>"); next }
	match($0, /^[A-Za-z][A-Za-z0-9_.-]*( ?[=:] ?| )[^ =]/) { print indent substr($0, 1, RLENGTH - 1) "<removed>" }'; }`;

/** The columns of Open vSwitch come in any order, so those behind an unknown one are kept too. */
const INTERFACES = String.raw`interfaces() { sed -e :a -e '/\\$/{N;s/\\\n/ /;ba' -e '}' | plain | COLUMN="^$column$" OPTION="^$option$" awk '
	/^[ \t]*ovs/ { $1 = $1; if (tolower($0) !~ ENVIRON["OPTION"])
		for (i = NF; i > 1; i--) if ($i ~ /=/ && tolower($i) !~ ENVIRON["COLUMN"]) { $i = ""; $(NF + 1) = "<removed>" } }
	{ print }' | keep "(auto|allow-[a-z0-9]+|source(-directory)?) .*|$option|$hook ($commands|[a-z0-9_./-]+)"; }`;

/** YAML nests, so an unknown key takes all that is below it along. The keys right below a kind are the names of interfaces. */
const NETPLAN = String.raw`netplan() { plain | awk '
	!/:( |$)|^ *- |^[^=]*[]},] *$|^ *[^ =]+ *$/ { next }
	{ match($0, /^ */); depth = RLENGTH; isItem = /^ *- /; rest = $0 }
	skips && (depth > skips - 1 || depth == skips - 1 && isItem) { next }
	{ skips = 0; if (names == -1) names = depth; else if (depth < names) names = 0 }
	names && depth == names { sub(/^[^:]*:/, "", rest) }
	/^ *(${NETPLAN_KINDS}): *$/ { names = -1 }
	{ while (match(rest, /[^ ,{[]+:( |$)/)) {
		key = substr(rest, RSTART, RLENGTH); rest = substr(rest, RSTART + RLENGTH)
		if (key !~ /^(${NETPLAN_KEYS}): ?$/) {
			head = substr($0, 1, length($0) - length(rest)); opened = head; gsub(/\{[^{}]*\}|\[[^][]*\]/, "", opened)
			for (tail = ""; match(opened, /[{[][^{[]*$/); opened = substr(opened, 1, RSTART - 1)) tail = tail (substr(opened, RSTART, 1) == "{" ? "}" : "]")
			match($0, /^[ -]*/); skips = RLENGTH + 1; $0 = head (head ~ / $/ ? "" : " ") "removed" tail; break } }
	print }'; }`;

/** Shell functions that read a file of one kind. */
export const FILTERS = String.raw`${GRAMMAR_VARIABLES.join('\n')}
plain() { sed -E -e 's/(^|\s)#.*//' -e '/^\s*[;!]/d' -e '/^\s*<[a-z]/,/^\s*<\//d' -e '/-----BEGIN/,/-----END/d'; }
statements() { grep -oE '("[^"]*"|[^{};"#!])+|[{};]|[#!].*' | sed -E '/^\s*([#!]|$)/d; s/\s#.*//'; }
${KEEP}
${INTERFACES}
${NETPLAN}
tinc_up() { plain | keep "$commands"; }
${(['corosync', 'multipath', 'drbd', 'keepalived'] as const).map(kind => `${kind}_conf() { statements | keep '${WANTED[kind]}'; }`).join('\n')}
${(['frr', 'networkd', 'wireguard', 'tinc'] as const).map(kind => `${kind}_conf() { plain | keep '${WANTED[kind]}'; }`).join('\n')}
pve_conf() { plain | sed -E 's/^(\s*options)\s.*\bsoft.*/\1 soft/' | keep '${WANTED.pve}'; }
mapping() { plain | sed -E 's/^(\s*map)\s(.*,)?(node=[A-Za-z0-9.-]+).*/\1 \3/' | keep 'map node=[^ ,]+|mdev [01]|[a-z][a-z0-9_-]*'; }
ceph_conf() { plain | sed -e 's/;.*//' -e 's/=/ = /' | keep '${WANTED.ceph}'; }
openvpn_conf() { plain | sed -e 's/;.*//' -e 's/^--//' | keep '${WANTED.openvpn}'; }
gluster_info() { keep '${WANTED.gluster}'; }
guest() { sed -E -n -e 's/:\/\/[^,]*|\s#.*//g' -e '/^(\[[A-Za-z0-9_:-]+\]$|(${GUEST_KEYS}):)/{s/([ ,])(${GUEST_OPTIONS})=/\1\2\n/g;s/([ ,][a-z0-9_-]+)=[^,]*/\1=/g;y/\n/=/;p;d;}' -e 's/^([a-z][a-z0-9_.-]*) ?[:=].*/\1: <removed>/p'; }
cib() { sed -E -e 's/<!--.*-->//' -e '/<!--/,/-->/d' -e '/<(alerts|acls)>/,/<\/(alerts|acls)>/d' \
	-e '/ name="(${CIB_OPTIONS})"| attribute="#uname"/!s/ value="[^"]*"/ value=""/' \
	-e 's/ (${CIB_ATTRIBUTES})="/ \1\n"/g' -e 's/ [A-Za-z0-9_-]+="[^"]*"//g' -e 'y/\n/=/'; }
ceph_options() { sed -E -n -e '/^(#|$)/p' -e '/\s(basic|advanced|dev)\s+(${CEPH_OPTIONS})\s/{p;d;}' -e 's/^(\s*\S+\s+(\S+\s+)?(basic|advanced|dev|unknown)\s+[a-z0-9_]+)\s.*/\1 <removed>/p'; }
watchdog() { plain | grep -E '^SBD_WATCHDOG_TIMEOUT='; }
arp_settings() { plain | grep -E '^[^=]*arp_ignore'; }
options() { plain | grep -E '^(${OPTIONS}):'; }`;
