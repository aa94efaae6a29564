/** The live tests that are part of `npm test`. The first proves the product's main job, and together they start every kind of daemon. */
export const DAEMON_TESTS = [
	'main-job',
	'company',
	'transports',
	'wireguard',
	'routed-mesh',
	'spanning-tree',
	'address',
	'pacemaker',
	'ceph',
	'gluster',
	'iscsi',
	'leases',
];
