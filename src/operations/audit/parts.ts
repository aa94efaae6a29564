/** The parts of a design that `audit` compares, in the order of its report. */
import {intersects} from '../../core/lists.ts';
import type {Network} from '../../model/network/network.types.ts';
import {diskServer} from '../../model/network/queries/disk-server.ts';
import {addCluster, addFencing} from './cluster.ts';
import {
	addBridges,
	addGuests,
	addHaState,
	addOfManaged,
	addRules,
	addSizes,
	describeReplicas,
} from './guest-traits.ts';
import {addNames, addResources, addRouting, addTunnels, addVirtualIps} from './machines.ts';
import {
	addCephTraits,
	addDrbdTraits,
	addGluster,
	addMultipath,
	addOsds,
	addSharedDisks,
} from './storage.ts';
import {addBackup, addReplicationLimit, addTransfers, namesTransfers} from './traffic.ts';
import type {AuditedPart} from './traits.types.ts';

const hasGuests = ({workload}: Network): boolean => workload.services.length > 0;

const knowsHa = (formats: readonly string[]): boolean =>
	intersects(['ha-manager status', 'HA configuration', 'Pacemaker CIB'], formats);

const hasPacemaker = ({cluster}: Network): boolean => (cluster?.fencing ?? null) !== null;

const hasHa = ({workload}: Network): boolean =>
	workload.services.some(({highlyAvailable}) => highlyAvailable);

/** Whether the design has shared disks that the audit cannot check. No file that is read tells them apart from iSCSI, or shows their paths. */
const hasUnreadDisks = ({workload}: Network): boolean =>
	workload.sharedDisks.some(disk => ['nvmet', 'scsi-target'].includes(diskServer(disk)));

export const PARTS: readonly AuditedPart[] = [
	{
		title: 'corosync',

		formats: ['corosync.conf'],
		addTraits: addCluster,
	},
	{
		title: 'the version',
		isIn: ({cluster}) => cluster?.preset.startsWith('proxmox-ve') === true,
		formats: ['corosync.conf', 'pveversion'],
		addTraits: ({cluster}, add) => add('version', cluster?.preset ?? 'none', 'minor'),
	},
	{
		title: 'the nodes’ memory',
		isIn: ({devices}) =>
			devices.some(device => device.kind === 'server' && device.resources !== null),
		isOptional: true,
		addTraits: addResources,
	},
	{title: 'host names', isIn: ({names}) => names.length > 0, isOptional: true, addTraits: addNames},
	{
		title: 'fencing',
		formats: ['corosync.conf', 'Pacemaker CIB'],
		addTraits: addFencing,
	},
	{
		title: 'Pacemaker’s constraints',
		isIn: hasPacemaker,
		isOptional: true,
		formats: ['Pacemaker CIB'],
		addTraits: addRules,
	},
	{title: 'tunnels', addTraits: addTunnels},
	{
		title: 'virtual IPs',
		isIn: ({workload}) => workload.addresses.length > 0,
		addTraits: addVirtualIps,
	},
	{title: 'Gluster', addTraits: addGluster},
	{
		title: 'multipath',
		isIn: network =>
			!hasUnreadDisks(network) &&
			network.workload.sharedDisks.some(({multipath}) => multipath !== null),
		isOptional: true,
		formats: ['storage.cfg', 'multipath.conf'],
		addTraits: addMultipath,
	},
	{title: 'routing', addTraits: addRouting},
	{
		title: 'Ceph',

		formats: ['ceph.conf'],
		addTraits: addCephTraits,
	},
	{
		title: 'Ceph’s OSDs',

		formats: ['ceph osd tree'],
		addTraits: addOsds,
	},
	{
		title: 'shared storage',
		isIn: network => !hasUnreadDisks(network) && network.workload.sharedDisks.length > 0,
		formats: ['storage.cfg'],
		addTraits: addSharedDisks,
	},
	{
		title: 'shared storage over NVMe/TCP, Fibre Channel or SAS',
		isIn: hasUnreadDisks,
		isDescribed: () => false,
		addTraits: () => undefined,
	},
	{
		title: 'DRBD',

		formats: ['drbd.conf'],
		addTraits: addDrbdTraits,
	},
	{title: 'guests', addTraits: addGuests},
	{
		title: 'guests’ sizes',
		isOptional: true,
		formats: ['guest configuration'],
		addTraits: addSizes,
	},
	{
		title: 'guests’ bridges',
		isIn: hasGuests,
		isOptional: true,
		formats: ['guest configuration'],
		addTraits: addBridges,
	},
	{
		title: 'which guests HA manages',
		isDescribed: knowsHa,
		isOptional: true,
		addTraits: addHaState,
	},
	{
		title: 'guests’ storage',
		// storage.cfg does not tell which of its storages lie on DRBD.
		isIn: network =>
			hasHa(network) && network.workload.drbd.length === 0 && !hasUnreadDisks(network),
		isOptional: true,
		formats: ['storage.cfg', 'guest configuration'],
		addTraits: addOfManaged('storage', ({storage}) => storage),
	},
	{
		title: 'guests’ storage',
		isIn: network => hasHa(network) && network.workload.drbd.length > 0,
		isOptional: true,
		formats: ['storage.cfg', 'guest configuration', 'drbd.conf'],
		addTraits: addOfManaged('storage', ({storage}) => storage),
	},
	{
		title: 'replication',
		isIn: ({workload}) => workload.services.some(({replication}) => replication !== null),
		isOptional: true,
		formats: ['replication.cfg'],
		addTraits: addOfManaged('replicas', describeReplicas),
	},
	{
		title: 'HA rules',
		isOptional: true,
		formats: ['HA configuration'],
		addTraits: addRules,
	},
	{
		title: 'the migration network',
		isIn: namesTransfers,
		formats: ['datacenter.cfg'],
		addTraits: addTransfers,
	},
	{
		title: 'the limit of replications',
		isIn: ({traffic}) => traffic.replication.limitBps !== null,
		formats: ['replication.cfg'],
		addTraits: addReplicationLimit,
	},
	{
		title: 'the backup job',
		isIn: ({traffic}) => traffic.backup !== null,
		formats: ['storage.cfg', 'jobs.cfg'],
		addTraits: addBackup,
	},
	{
		title: 'the shutdown policy',
		isIn: hasHa,
		formats: ['datacenter.cfg'],
		addTraits: ({cluster}, add) => add('HA shutdown policy', cluster?.haShutdownPolicy ?? 'none'),
	},
	{
		title: 'the HA scheduler',
		isIn: hasHa,
		formats: ['datacenter.cfg'],
		addTraits: ({cluster}, add) => add('HA scheduler', cluster?.haScheduler ?? 'none'),
	},
];
