/** Every kind of file and output that is read, the most telling first: a file that came by itself is the first that it is like. */
import type {Format} from '../facts.types.ts';
import {bonding} from './bonding.ts';
import {cephConf} from './ceph-conf.ts';
import {cephMonmap} from './ceph-monmap.ts';
import {cephOsds} from './ceph-osds.ts';
import {cephPools} from './ceph-pools.ts';
import {cephStatus} from './ceph-status.ts';
import {cfgtool} from './cfgtool.ts';
import {cib} from './cib.ts';
import {clusterResources} from './cluster-resources.ts';
import {corosyncConf} from './corosync-conf.ts';
import {drbdConf} from './drbd.ts';
import {ethtool} from './ethtool.ts';
import {frrConf} from './frr-conf.ts';
import {glusterInfo} from './gluster.ts';
import {guest} from './guest.ts';
import {haConfig} from './ha-config.ts';
import {haStatus} from './ha-status.ts';
import {hostname} from './hostname.ts';
import {hosts} from './hosts.ts';
import {interfaces} from './interfaces.ts';
import {ipAddress} from './ip-address.ts';
import {jobsCfg} from './jobs-cfg.ts';
import {keepalived} from './keepalived.ts';
import {lldp} from './lldp.ts';
import {lscpu} from './lscpu.ts';
import {multicast} from './multicast.ts';
import {netplan} from './netplan.ts';
import {networkd} from './networkd.ts';
import {openvpn} from './openvpn.ts';
import {ping} from './ping.ts';
import {pveversion} from './pveversion.ts';
import {routes} from './routes.ts';
import {sbd} from './sbd.ts';
import {storageCfg} from './storage-cfg.ts';
import {storageStatus} from './storage-status.ts';
import {sysctl} from './sysctl.ts';
import {tincConf, tincHost} from './tinc.ts';
import {tunnelScript} from './tunnel-script.ts';
import {vzdumpConf} from './vzdump-conf.ts';
import {wireguard} from './wireguard.ts';
import {datacenterCfg} from './datacenter-cfg.ts';
import {guestList} from './guest-list.ts';
import {iscsiSessions, multipathConf} from './iscsi.ts';
import {pvecmStatus} from './pvecm-status.ts';
import {replicationCfg} from './replication-cfg.ts';
import {unsupported} from './unsupported.ts';

export const FORMATS: readonly Format[] = [
	cib,
	sbd,
	corosyncConf,
	cephConf,
	cephStatus,
	cephMonmap,
	cephOsds,
	cephPools,
	storageCfg,
	storageStatus,
	haConfig,
	replicationCfg,
	datacenterCfg,
	jobsCfg,
	vzdumpConf,
	pvecmStatus,
	cfgtool,
	iscsiSessions,
	multipathConf,
	guestList,
	glusterInfo,
	drbdConf,
	lldp,
	bonding,
	keepalived,
	frrConf,
	wireguard,
	tincConf,
	tincHost,
	tunnelScript,
	openvpn,
	interfaces,
	netplan,
	networkd,
	ipAddress,
	routes,
	ethtool,
	ping,
	multicast,
	pveversion,
	haStatus,
	clusterResources,
	lscpu,
	guest,
	sysctl,
	hosts,
	hostname,
	unsupported,
];
