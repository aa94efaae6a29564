/** The part of apply.sh that replaces the network. Only the server knows what it has today, so the guards run there. */
import {IFNAME_LENGTH_MAX} from '../address-stanzas.ts';

/** Long enough for spanning tree to forward (30 s) and for a new login. */
export const ROLLBACK_SECONDS = 180;

/** Matches, in awk, a command that only adds an address. */
const ADDS_ADDRESS = String.raw`/^[ \t]*((pre|post)-)?up[ \t]+[a-z\/]*ip( -[46])? a[a-z]* (add|replace) [0-9a-fA-F]*[.:][^;&|]*$/`;

export const NETWORK = String.raw`check_machine() {
	check_name
	check_nics
}

# The design's file, with what the server has and the design does not: a bridge over one NIC, and the gateway.
# The bridge goes over that NIC, or over its bond, and takes the addresses from there.
merged_interfaces() {
	renamed "$FILE" | awk -v bridgeable="$(echo "$BRIDGEABLE" | renamed)" '
		function number(address, part) {
			split(address, part, "[./]")
			return ((part[1] * 256 + part[2]) * 256 + part[3]) * 256 + part[4]
		}
		function holds(address, gateway, size) {
			if (address ~ /:/ || gateway ~ /:/) return gateway ~ /:/ && (address in had)
			size = 2 ^ (32 - substr(address, index(address, "/") + 1))
			return (address in had) || int(number(address) / size) == int(number(gateway) / size)
		}
		BEGIN {
			n = split(bridgeable, word, /[ =]/)
			for (i = 1; i < n; i += 2) top[word[i]] = word[i + 1]
		}
		{ key = $1; gsub(/_/, "-", key) }
		key ~ /^(auto|allow-.*|source.*)$/ { name = "" }
		key == "iface" || (key == "auto" && $2 ~ /:/) { name = $2; sub(/:.*/, "", name) }
		!new {
			if (key == "gateway") gateways[$2 ~ /:/] = $2
			else if (key == "address") had[$2] = 1
			else if (key == "bridge-ports" && NF == 2 && ($2 in top)) over[top[$2]] = name
			else if (key ~ /^bridge-/) options[name] = options[name] "\n\t" substr($0, index($0, $1))
			next
		}
		{ lines[++count] = $0; owner[count] = name; keys[count] = key; values[count] = $2 }
		key == "iface" { stated[name] = 1 }
		key == "gateway" { delete gateways[$2 ~ /:/] }
		END {
			for (i = 1; i <= count; i++) {
				name = owner[i]; line = lines[i]
				if (keys[i] == "address") for (family = 0; family < 2; family++)
					if ((family in gateways) && name != "lo" && holds(values[i], gateways[family])) {
						line = line "\n\tgateway " gateways[family]; delete gateways[family]
					}
				if ((name in over) && !(over[name] in stated)) {
					# The stanzas of the other family and of aliases move as they are.
					if ((name in method) && keys[i] ~ /^(auto|iface)$/) { sub(" " name, " " over[name], line); further[name] = further[name] "" }
					if (name in further) { further[name] = further[name] line "\n"; continue }
					if (keys[i] == "iface") { order[++bridges] = name; method[name] = line; sub(/static$/, "manual", line) }
					if (keys[i] ~ /^(address|gateway|mtu|up|post-up)$/) moved[name] = moved[name] "\n" line
					if (keys[i] ~ /^(address|gateway|up|post-up)$/) continue
				}
				if (keys[i] ~ /^source/) last = last line "\n"; else print line
			}
			for (i = 1; i <= bridges; i++) {
				name = order[i]; bridge = over[name]; sub(" " name, " " bridge, method[name])
				print "auto " bridge "\n" method[name] moved[name]
				print "\tbridge-ports " name options[bridge] "\n"
				printf "%s", further[name]
			}
			printf "%s", last
		}
	' "/$FILE" new=1 -
}

# Bridges, and lines that a design has no key for, which the old file has and the new one lacks.
lost_lines() {
	# shellcheck disable=SC2046 # The paths are the design's, and have no spaces.
	awk '
		function compare(line) {
			if (!old) kept[line] = 1
			else if (!(line in kept)) print "  " line
		}
		NF == 0 || $1 ~ /^(#|auto$|allow-)/ { next }
		{ gsub(/_/, "-", $1); $1 = $1 }
		$1 == "iface" { name = $2; sub(/:.*/, "", name); next }
		${ADDS_ADDRESS} { next }
		$1 == "post-up" { $1 = "up" }
		{ what = name ": " $0 }
		$1 ~ /^source/ { if ($2 ~ /interfaces\.d\/?(\*.*)?$/) next; what = $0 }
		$1 == "bridge-ports" || $2 == "OVSBridge" { what = "the bridge " name }
		$1 ~ /^(address|netmask|network|broadcast|gateway|mtu|slaves|vlan-(id|raw-device))$/ { next }
		$1 ~ /^bond-(slaves|ports|mode|miimon|lacp-rate)$/ { next }
		$1 ~ /^bridge-(stp|fd|bridgeprio|mcsnoop|mcquerier)$/ { next }
		$1 ~ /^ovs-(ports|bonds|bridge|mtu)$/ { next }
		# The new file has all ovs_options in one line.
		$1 == "ovs-options" { for (i = 2; i <= NF; i++) compare(name ": " $1 " " $i); next }
		{ compare(what) }
	' "$MERGED" $(find etc/network -path '*.d/*' -type f) old=1 "/$FILE"
}

# An address may move to another interface. It is lost if fewer interfaces have it, as when the NICs of a mesh lose that of lo.
lost_addresses() {
	# shellcheck disable=SC2046 # The paths are the design's, and have no spaces.
	ip -4 -o address show dynamic | awk '
		function plain(address, part, zeros, n) {
			sub(/\/.*/, "", address)
			zeros = ":"
			for (n = split(address, part, ":"); n <= 8; n++) zeros = zeros "0:"
			sub(/::/, zeros, address)
			address = ":" tolower(address); gsub(/:0+/, ":", address)
			return address
		}
		function has(address, device, id) {
			sub(/:.*/, "", device); id = plain(address)
			if (address ~ /^(127\.|::1(\/|$))/ || ((file, id, device) in on)) return
			on[file, id, device] = 1; holders[file, id]++
			if (file == "old") { ids[++count] = id; devices[count] = device; written[count] = address }
		}
		$1 == "iface" { name = $2; if ($3 $4 == "inetdhcp") leases[file, name] = 1 }
		$1 == "address" { has($2, name) }
		${ADDS_ADDRESS} {
			target = name
			for (i = 3; i < NF; i++) if ($i == "dev" && $(i + 1) !~ /IFACE/) target = $(i + 1)
			has($3 ~ /^-/ ? $6 : $5, target)
		}
		running && (("old", $2) in leases) && !(("new", $2) in leases) { has($4, $2) }
		END {
			for (i = 1; i <= count; i++)
				if (holders["new", ids[i]] < holders["old", ids[i]] && !(("new", ids[i], devices[i]) in on))
					print "  " devices[i] ": address " written[i]
		}
	' file=new "$MERGED" $(find etc/network -path '*.d/*' -type f) file=old "/$FILE" running=1 -
}

lost_gateway() {
	route=$(ip "-$1" route show default | grep -v 'proto ra' | head -n 1)
	[ -z "$route" ] || grep -Eq "^[^#]*((gateway|default (via|gw))[[:space:]]+$2|$3 dhcp)" "$MERGED" ||
		echo "  the gateway: $route"
}

# The server's addresses that the new file lacks, if that file brings a made-up address or gateway.
replaced_addresses() {
	for made_up in $MADE_UP; do
		{ ip -o address show; ip route show default; } | grep -Fqw "$made_up" && continue
		{ ip -4 -o address show scope global | awk '{ print $4 }'; ip -4 route show default | awk '$2 == "via" { print $3 }'; } |
			cut -d / -f 1 | while read -r own; do grep -Fqw "$own" "$MERGED" || printf '%s ' "$own"; done
		return
	done
}

losses() { lost_addresses; lost_lines; lost_gateway 4 '[0-9]+\.' inet; lost_gateway 6 '[0-9a-fA-F]*:' inet6; }

check_losses() {
	lost=$(losses)
	replaced=$(replaced_addresses)
	[ -z "$replaced" ] || fail "Nothing was changed. Ringproof made up $MADE_UP, and $NODE would lose:" \
		"$(printf '  %s\n%s' "$replaced" "$lost")" \
		"Enter the real address and gateway at servers.$NODE.interfaces in the design, and export again." \
		"To install made-up addresses on purpose, put --force after 'network'."
	[ -z "$lost" ] || fail "Nothing was changed. $NODE would lose:" "$lost" \
		"Add these to the design (an address, bridge, gateway, extraLines, extraStanzas) and export again." \
		"To drop them on purpose, put --force after 'network'."
}

prepare_network() {
	if [ -n "$VPS" ] && [ "$*" != --force ]; then
		echo "Nothing to change: $NODE keeps the network that its hoster gave it."
		exit 0
	fi
	check_machine
	command -v ifreload >/dev/null || fail "ifreload is missing: apt install ifupdown2."
	[ ! -e "/$FILE.new" ] ||
		fail "/$FILE.new would replace this at the next boot. Apply or revert the changes in the web interface."
	merged_interfaces >"$MERGED"
	long=$(awk '$1 == "iface" && $2 ~ /:/ && length($2) > ${IFNAME_LENGTH_MAX} { print $2; exit }' "$MERGED")
	[ -z "$long" ] || fail "The alias $long is too long for ifupdown2. Use the interface's real name in the design, and export again."
}

# The design's names get its addresses. Full host names and all other entries stay.
merged_hosts() {
	awk '
		!old { if ($2 != "localhost") { address[$2] = $1; order[++count] = $2 }; next }
		$1 !~ /^#/ {
			for (i = 2; i <= NF && $i !~ /^#/; i++) {
				if (!($i in address)) continue
				if ($0 ~ /[ \t]localhost/) { $i = ""; continue }
				if ($1 !~ /^127\./ && ($1 ~ /:/) != (address[$i] ~ /:/)) continue
				$1 = address[$i]; seen[$i] = 1
			}
		}
		{ print }
		END { for (i = 1; i <= count; i++) if (!(order[i] in seen)) print address[order[i]], order[i] }
	' etc/hosts old=1 /etc/hosts
}

# The output goes to a file first: the reload has to finish even if it ends the SSH session.
reload() {
	for _ in $(seq 60); do
		status=0
		ifreload -a >"$saved/ifreload.log" 2>&1 || status=$?
		# Another ifreload is still at work.
		[ "$status" = 89 ] || break
		sleep 2
	done
	cat "$saved/ifreload.log" >&2 || true
	return "$status"
}

login() { printenv SSH_CONNECTION || true; }

# The session that made the change may outlive it, so it proves nothing.
keep() {
	pending=$BACKUPS/network/pending
	[ -e "$pending" ] || [ -z "$VPS" ] || return 0
	[ -e "$pending" ] || fail "Nothing to keep: it was rolled back, or kept before."
	[ -z "$(login)" ] || [ "$(login)" != "$(cat "$pending")" ] ||
		fail "Not kept yet: run 'sh apply.sh keep' from a new SSH connection."
	rm "$pending"
}

network() {
	[ ! -e "$BACKUPS/network/pending" ] ||
		fail "The last change is unconfirmed: run 'sh apply.sh keep' or 'sh apply.sh restore network'."
	prepare_network "$@"
	if [ "$*" = --force ]; then losses | sed 's/^ */Dropping /'; else check_losses; fi
	hosts=$(merged_hosts)
	# shellcheck disable=SC2046 # The paths are the design's, and have no spaces.
	backup network /etc/hosts "/$FILE" $(paths_of network)
	trap '' HUP PIPE
	login >"$saved/pending"
	install -m 644 "$MERGED" "/$FILE"
	put_files network
	printf '%s\n' "$hosts" >/etc/hosts
	setsid sh -c 'sleep "$1"; [ ! -e "$2/pending" ] || sh apply.sh restore network' \
		rollback "$ROLLBACK_SECONDS" "$saved" </dev/null >"$saved/rollback.log" 2>&1 &
	echo "Log in again and run 'sh apply.sh keep' within $ROLLBACK_SECONDS s, or this is rolled back."
	reload || { restore network; fail "ifreload failed. The old configuration is back."; }
}`;
