#!/bin/bash
# Unpacks a Debian system of a few packages and what they depend on:
#
#   debian.sh FOLDER RELEASE PACKAGE... >system.tar
#
# It runs as any user, on any machine with apt and Debian's keys, and unpacks on all processors. `Dockerfile.system` then has
# dpkg run the packages' own scripts once. That is a quarter of the work of installing the packages one after the other.
# FOLDER keeps the package lists, for the next system of the same release. The caller removes it.
set -euo pipefail
umask 022
folder=$1 release=$2
shift 2
keys=/usr/share/keyrings/debian-archive-keyring.gpg

work=$(mktemp -d "$folder/system-XXXXXX")
root=$work/root
info=$root/var/lib/dpkg/info
mkdir -p "$folder/lists/partial" "$work/archives/partial" "$info" "$root"/{dev,usr/{bin,sbin,lib,lib64}}
: >"$work/installed"

use_mirror() {
	local mirror=$1
	echo "deb [signed-by=$keys] $mirror/debian $release main"
	# The updates of Debian 11 have ended and are served in part only.
	if [ "$release" != bullseye ]; then
		echo "deb [signed-by=$keys] $mirror/debian $release-updates main"
		echo "deb [signed-by=$keys] $mirror/debian-security $release-security main"
	fi
} >"$work/sources.list"

# Nothing of this machine's own packages and sources; its proxies are heeded.
apt() {
	apt-get -q -o Dir::State="$folder" -o Dir::State::status="$work/installed" -o Dir::Cache="$work" \
		-o Dir::Etc::sourcelist="$work/sources.list" -o Dir::Etc::sourceparts=/dev/null \
		-o Dir::Etc::preferences=/dev/null -o Dir::Etc::preferencesparts=/dev/null -o APT::Default-Release= \
		-o APT::Sandbox::User=root -o Debug::NoLocking=true -o APT::Install-Recommends=false -o Acquire::Languages=none "$@" >&2
}
# By default, apt tries a mirror that does not answer for minutes, and then only warns.
fetch_lists() {
	use_mirror "$1" && apt -o APT::Update::Error-Mode=any -o Acquire::Retries=1 -o Acquire::http::Timeout=10 update &&
		echo "$1" >"$folder/mirror"
}
(
	flock 9
	# A release that has ended moves to Debian's archive some day.
	[ -e "$folder/mirror" ] || fetch_lists http://deb.debian.org ||
		{ [ "$release" = bullseye ] && fetch_lists http://archive.debian.org; }
) 9>"$folder/lock"
use_mirror "$(cat "$folder/mirror")"
apt install --yes --download-only "$@"

for part in bin sbin lib lib64; do ln -s "usr/$part" "$root/$part"; done

unpack() {
	for deb; do
		name=${deb##*/}
		name=${name%%_*}
		dpkg-deb --ctrl-tarfile "$deb" | tar -xp -C "$info" --transform "s,^\./\(.\),$name.\1,"
		# Nobody reads manuals in a lab, leaves it for a place with certificates, or repairs Ceph's disks and gateways.
		dpkg-deb --fsys-tarfile "$deb" | tar -xpv -C "$root" --keep-directory-symlink \
			--exclude=./usr/share/{man,locale,ca-certificates}/* --exclude='./usr/share/doc/*/*[!t]' \
			--exclude=./usr/bin/{ceph-{objectstore,kvstore,monstore,osdomap}-tool,'cephfs-*',radosgw-admin} --exclude='*/librgw.so.*' >"$info/$name.list"
	done
}
export -f unpack
export root info
# Since Debian 13 it brings the links above itself.
unpack "$work"/archives/base-files_*.deb
find "$work/archives" -name '*.deb' ! -name 'base-files_*' -print0 |
	xargs -0 -n 8 -P "$(nproc)" bash -o pipefail -ec 'unpack "$@"' bash

# What dpkg notes when it unpacks.
sed -i 's,^\.,,; s,/$,,; s,^$,/.,' "$info"/*.list
sed -s 's/^Package: .*/&\nStatus: install ok unpacked/; $G' "$info"/*.control >"$root/var/lib/dpkg/status"
rm "$info"/*.control
dpkg --print-architecture >"$root/var/lib/dpkg/arch"
mkdir -p "$root"/var/lib/dpkg/{updates,triggers}

# What the scripts expect to be there. Those that run before a package is unpacked do not run: only one of them matters.
mkdir -p "$root/etc/sgml"
ln -sf mawk "$root/usr/bin/awk"
for file in passwd group; do cp "$root/usr/share/base-passwd/$file.master" "$root/etc/$file"; done
# No daemon may start: the lab decides what runs.
printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
chmod 755 "$root/usr/sbin/policy-rc.d"

cp "$work/sources.list" "$root/etc/apt/sources.list"
# The packages' scripts give daemons the files that they must own.
tar -c -C "$root" --owner=0 --group=0 --numeric-owner .
