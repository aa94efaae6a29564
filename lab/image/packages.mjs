/** Which packages of Debian an image is made of. What they depend on comes along. */

/** Each Debian release whose daemons a lab can run, and which of the packages below it does not have. */
const RELEASES = {
	11: {name: 'bullseye', lacks: ['ucarp', 'wireguard-go']},
	12: {name: 'bookworm', lacks: []},
	13: {name: 'trixie', lacks: []},
};

/** What the lab's own commands, and the packages' scripts, need of any system. */
const SYSTEM = `
	base-files base-passwd bash bsdutils coreutils dash debianutils diffutils dpkg eatmydata findutils grep gzip hostname libc-bin mawk mount
	perl-base procps sed tar util-linux`;

/** Compiles the patch panel and the probes. */
const TOOLCHAIN = 'gcc make libc6-dev libcpg-dev';

/** What an image may hold, each besides all that stands before it. */
const DAEMONS = {
	network: `
		corosync corosync-qdevice corosync-qnetd libnss3-tools openssl openvpn tinc wireguard-tools wireguard-go
		openvswitch-switch frr keepalived ucarp iproute2 iputils-ping iputils-arping nftables bridge-utils ethtool tcpdump iperf3`,
	// Of qemu the lab uses the storage daemon, an iSCSI initiator that needs no kernel module and shows the disk as a file;
	// nfs-ganesha needs none either. The tests apply exported files with ifupdown2, and install further packages with apt.
	all: `
		glusterfs-server glusterfs-client ceph-base ceph-mon ceph-osd python3-rados sanlock tgt libiscsi-bin
		qemu-block-extra qemu-system-common qemu-utils libnbd-bin nfs-ganesha nfs-ganesha-vfs rpcbind
		pacemaker pacemaker-cli-utils openssh-server ifupdown2 apt`,
};

/**
 * @typedef {object} Contents What an image holds.
 * @property {11 | 12 | 13} debian the release that its daemons come from
 * @property {keyof typeof DAEMONS} daemons
 */

/**
 * What holds at least this, the largest first.
 *
 * @param {Contents['daemons']} daemons
 * @returns {Contents['daemons'][]}
 */
export function enoughFor(daemons) {
	const sizes = Object.keys(DAEMONS);
	return sizes.slice(sizes.indexOf(daemons)).reverse();
}

/**
 * Every kind of image that set-up can build.
 *
 * @returns {Contents[]}
 */
export const allContents = () =>
	Object.keys(RELEASES).flatMap(debian =>
		Object.keys(DAEMONS).map(daemons => ({debian: Number(debian), daemons})),
	);

/**
 * The packages of the image, and of the compiler for it.
 *
 * @param {Contents} contents
 * @returns {{release: string, toolchain: string[], daemons: string[]}}
 */
export function packagesOf({debian, daemons}) {
	const {name: release, lacks} = RELEASES[debian];
	const sizes = Object.keys(DAEMONS);
	const held = sizes.slice(0, sizes.indexOf(daemons) + 1).map(size => DAEMONS[size]);
	const names = texts =>
		[SYSTEM, ...texts]
			.flatMap(text => text.trim().split(/\s+/))
			.filter(name => !lacks.includes(name));
	return {release, toolchain: names([TOOLCHAIN]), daemons: names(held)};
}
