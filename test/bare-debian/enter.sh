#!/bin/bash
# Runs a line of shell as an ordinary user in a minimal Debian, in a fresh clone of this checkout's last commit.
#
#   enter.sh FOLDER LINE     installs the system in FOLDER, unless it is there
set -euo pipefail
root=$(realpath --canonicalize-missing "$1")/root
clone=/home/tester/ringproof

if [ ! -d "$root/home/tester" ]; then
	rm -rf --one-file-system "$root"
	mkdir -p "$root"
	# Node.js links to the two libraries.
	mmdebstrap --variant=minbase --include=git,libstdc++6,libatomic1 --dpkgopt=force-unsafe-io trixie "$root"
	install "$(node --print process.execPath)" "$root/usr/local/bin/node"
	cp -r "$(dirname "$(realpath "$(command -v npm)")")/.." "$root/usr/local/lib/npm"
	ln -s ../lib/npm/bin/npm-cli.js "$root/usr/local/bin/npm"
	chroot "$root" useradd --create-home tester
fi

# npm reaches its registry as it does outside.
cp /etc/resolv.conf /etc/hosts "$root/etc"
variables=(HOME=/home/tester PATH=/usr/local/bin:/usr/bin:/bin "npm_config_registry=$(npm config get registry)")
for name in http_proxy https_proxy no_proxy; do
	[ -z "${!name:-}" ] || variables+=("$name=${!name}")
done
if [ -n "${NODE_EXTRA_CA_CERTS:-}" ]; then
	install -m 644 "$NODE_EXTRA_CA_CERTS" "$root/etc/extra-certificates.pem"
	variables+=(NODE_EXTRA_CA_CERTS=/etc/extra-certificates.pem)
fi

rm -rf --one-file-system "${root:?}$clone"
git clone --quiet --no-hardlinks . "$root$clone"
chroot "$root" chown -R tester: "$clone"

# The mounts and the processes end with the line.
# shellcheck disable=SC2016 # The inner shell gets the system as $0.
exec unshare --mount --pid --fork --kill-child sh -ec '
	mount -t proc proc "$0/proc"
	mount --rbind /dev "$0/dev"
	mount --rbind /sys "$0/sys"
	chroot --userspec=tester:tester "$0" "$@"
' "$root" env --ignore-environment --chdir="$clone" "${variables[@]}" bash -c "$2"
