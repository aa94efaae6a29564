/** Links to the upstream documents that state the rules behind the page's sentences. */

export type SourceId = keyof typeof SOURCES;

type Source = {readonly title: string; readonly url: string};

const manPage = (page: string, topic = ''): Source => ({
	title: `${page}(5)${topic}`,
	url: `https://manpages.debian.org/bookworm/corosync/${page}.5.en.html`,
});

const proxmox = (topic: string, chapter: string): Source => ({
	title: `Proxmox VE: ${topic}`,
	url: `https://pve.proxmox.com/pve-docs/chapter-${chapter}`,
});

const SOURCES = {
	token: manPage('corosync.conf', ': token, consensus'),
	quorum: manPage('votequorum'),
	multicast: manPage('corosync.conf', ': transport'),
	network: proxmox('network requirements', 'pvecm.html#pvecm_cluster_network_requirements'),
	fencing: proxmox('fencing', 'ha-manager.html#ha_manager_fencing'),
	ha: proxmox('high availability', 'ha-manager.html'),
	ceph: {
		title: 'Ceph: monitor quorum',
		url: 'https://docs.ceph.com/en/latest/rados/configuration/mon-config-ref/#monitor-quorum',
	},
	gluster: {
		title: 'Gluster: split brain and how to avoid it',
		url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Split-brain-and-ways-to-deal-with-it/',
	},
	vrrp: {title: 'RFC 3768', url: 'https://www.rfc-editor.org/rfc/rfc3768'},
} as const satisfies Readonly<Record<string, Source>>;

export const findSourceId = (name: string): SourceId | null =>
	name in SOURCES ? (name as SourceId) : null;

export const sourceOf = (id: SourceId): Source => SOURCES[id];
