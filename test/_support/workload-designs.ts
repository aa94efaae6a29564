/** Designs of servers on one switch without corosync, with storage or an address on top. */

export type WorkloadDesign = {
	readonly servers: readonly string[];
	/** Lines of the section `stack`, each indented by two. */
	readonly stack?: readonly string[];
	/** Further lines of the document. */
	readonly rest?: readonly string[];
};

/** Servers with `eth0` on 10.0.0.0/24, on cables `c-NAME` to the switch `sw`. */
export function workloadDesign({servers, stack = [], rest = []}: WorkloadDesign): string {
	return [
		'schemaVersion: 1',
		'name: workload',
		'title: Servers on one switch',
		'servers:',
		...servers.map(
			(name, index) => `  ${name}: {interfaces: {eth0: {address: 10.0.0.${index + 1}/24}}}`,
		),
		'switches: {sw: {}}',
		'cables:',
		...servers.map(name => `  c-${name}: {ends: [${name}.eth0, sw], oneWayDelay: 0.1ms}`),
		'stack:',
		'  preset: none',
		...stack.map(line => `  ${line}`),
		...rest,
		'',
	].join('\n');
}

/** Two servers that may hold 10.0.0.100; the first is the more eager one. */
export function addressDesign(kind: 'keepalived' | 'ucarp'): string {
	const [first, second] =
		kind === 'keepalived'
			? ['{priority: 150}', '{priority: 100}']
			: ['{advskew: 0}', '{advskew: 100}'];
	return workloadDesign({
		servers: ['a', 'b'],
		rest: [
			'addresses:',
			`  vip: {kind: ${kind}, address: 10.0.0.100/24, over: eth0, holders: {a: ${first}, b: ${second}}}`,
		],
	});
}

/** Servers `a`, `b` … with a Ceph monitor each. */
export function cephDesign(monitors: number): string {
	const servers = ['a', 'b', 'c', 'd', 'e'].slice(0, monitors);
	return workloadDesign({
		servers,
		stack: [`ceph: {monitors: [${servers.join(', ')}], over: eth0}`],
	});
}

/** Ceph in stretch mode: `a` and `b` with disks at a site each, and the tiebreaker `c` at a third. */
export function stretchDesign(): string {
	return workloadDesign({
		servers: ['a', 'b', 'c'],
		stack: [
			'ceph: {monitors: [a, b, c], over: eth0, osds: {a: 2, b: 2}, failure_domain: osd, tiebreaker_mon: c}',
		],
	})
		.replace('servers:', 'sites: {site-a: {}, site-b: {}, site-c: {}}\nservers:')
		.replace(/ {2}([abc]): \{interfaces/g, '  $1: {site: site-$1, interfaces');
}

/** Two servers with data, and with `arbiter` a third one without; `options` as `gluster volume set` takes them. */
export function glusterDesign(arbiter: boolean, options = ''): string {
	const bricks = arbiter ? '[a, b, c], arbiter: true' : '[a, b]';
	const ping = ['network.ping-timeout: 2', options].filter(Boolean).join(', ');
	return workloadDesign({
		servers: ['a', 'b', 'c'],
		stack: [`gluster: {over: eth0, volumes: {vms: {bricks: ${bricks}, options: {${ping}}}}}`],
	});
}

/** Servers `a` and `b` with leases on the Gluster volume `vms`; the guest `vm` is at home on `a`. */
export function glusterLeasesDesign(arbiter: boolean): string {
	const bricks = arbiter ? '[a, b, c], arbiter: true' : '[a, b]';
	return workloadDesign({
		servers: ['a', 'b', 'c'],
		stack: [
			`gluster: {over: eth0, volumes: {vms: {bricks: ${bricks}, options: {network.ping-timeout: 2}}}}`,
			'sanlock: {hosts: {a: 1, b: 2}, storage: "gluster:vms", io_timeout: 2}',
		],
		rest: [
			'services:',
			'  vm: {server: a, cpuCores: 1, memory: 1GiB, storage: "gluster:vms", highlyAvailable: true, group: [a, b]}',
		],
	});
}

/** Servers `a` and `b` that share the disk `lun` of `san`; `keys` are further ones of the disk. */
export function diskDesign(keys = ''): string {
	return workloadDesign({
		servers: ['a', 'b', 'san'],
		stack: [
			`iscsi: {lun: {${['target: san, initiators: [a, b], over: eth0, protection: leases', keys].filter(Boolean).join(', ')}}}`,
		],
	});
}

/** Servers `a` and `b` with a copy each, and `c` without one; `keys` are further ones of the resource. */
export function drbdDesign(keys = ''): string {
	return workloadDesign({
		servers: ['a', 'b', 'c'],
		stack: [`drbd: {r0: {${['nodes: [a, b], over: eth0', keys].filter(Boolean).join(', ')}}}`],
	});
}

/** Servers `a` and `b`, two controllers `ca` and `cb`, and two switches `s1` and `s2` with a cable `NAME-SWITCH` from each. */
export function multipathDesign(multipath = '', over = '[eth1, eth2]'): string {
	const servers = ['a', 'b', 'ca', 'cb'];
	const keys = `target: [ca, cb], initiators: [a, b], over: ${over}, protection: cluster-lvm`;
	return [
		'schemaVersion: 1',
		'name: multipath',
		'title: A SAN with two controllers',
		'servers:',
		...servers.map((name, index) => {
			const address = (net: number): string => `{address: 10.0.${net}.${index + 1}/24}`;
			return `  ${name}: {interfaces: {eth1: ${address(1)}, eth2: ${address(2)}}}`;
		}),
		'switches: {s1: {}, s2: {}}',
		'cables:',
		...servers.flatMap(name =>
			[1, 2].map(net => `  ${name}-s${net}: {ends: [${name}.eth${net}, s${net}]}`),
		),
		'stack:',
		'  preset: none',
		`  iscsi: {lun: {${keys}${multipath && `, multipath: {${multipath}}`}}}`,
		'',
	].join('\n');
}

/** Servers `a` and `b` that mount the share `guests` of `nas`. */
export function shareDesign(kind: 'nfs' | 'smb'): string {
	return workloadDesign({
		servers: ['a', 'b', 'nas'],
		stack: [`${kind}: {guests: {server: nas, clients: [a, b], over: eth0}}`],
	});
}

/** Servers `a`, `b` and `c` with leases on the disk of `san`; the service `vm` is at home on `a`. */
export function leasesDesign(io: number, {disk = '', watchdog = true} = {}): string {
	const keys = ['target: san, initiators: [a, b, c], over: eth0, protection: leases', disk];
	return workloadDesign({
		servers: ['a', 'b', 'c', 'san'],
		stack: [
			`iscsi: {lun: {${keys.filter(Boolean).join(', ')}}}`,
			`sanlock: {hosts: {a: 1, b: 2, c: 3}, storage: "iscsi:lun", io_timeout: ${io}, watchdog: ${watchdog}}`,
		],
		rest: [
			'services:',
			'  vm: {server: a, cpuCores: 1, memory: 1GiB, storage: "iscsi:lun", highlyAvailable: true, group: [a, b, c]}',
		],
	});
}

/** Ceph in stretch mode, with two hosts in each of two rooms and the tiebreaker in an office. */
export function twoRoomsDesign(monitors = 'a1, a2, b1, b2'): string {
	const ceph = `monitors: [${monitors}, office], osds: {a1..2: 1, b1..2: 1}, tiebreaker_mon: office`;
	return workloadDesign({
		servers: ['a1', 'a2', 'b1', 'b2', 'office'],
		stack: [`ceph: {over: eth0, ${ceph}}`],
	})
		.replace('servers:', 'sites: {site-a: {}, site-b: {}, site-o: {}}\nservers:')
		.replace(/ {2}(([abo])\w+): \{interfaces/g, '  $1: {site: site-$2, interfaces');
}
