import {asNote, isProxmox, NOT_PROXMOX} from '../_vendor-rules.ts';
import {failed, passed} from '../_outcome.ts';
import type {Check} from '../check.types.ts';

const CURRENT_VERSION = 9;

const TEXT = {
	gist: (version: number, hasGluster: boolean) =>
		`Proxmox VE ${version} gets no more security updates${hasGluster ? `, and version ${CURRENT_VERSION} has no GlusterFS storage` : ''}.`,
	remedy: `Install Proxmox VE ${CURRENT_VERSION} on a new cluster, and upgrade a running one.`,
};

export const releaseSupported: Check = {
	id: 'release-supported',
	titles: {
		pass: 'The release of Proxmox VE is supported',
		fail: 'Support for this release of Proxmox VE has ended',
	},
	category: 'configuration',
	source: 'pve-docs, FAQ: the table of releases and the ends of their support.',
	gate: false,
	costs: 'whole',
	judge({network}) {
		if (!isProxmox(network)) {
			return NOT_PROXMOX;
		}
		const version = Number(network.cluster?.preset.split('-').at(-1));
		const hasGluster = network.workload.gluster.length > 0;
		const remedy = hasGluster
			? `${TEXT.remedy} Version ${CURRENT_VERSION} has no GlusterFS storage, so the data has to move off Gluster first.`
			: TEXT.remedy;
		return version < CURRENT_VERSION
			? asNote(
					failed({
						reason: `Proxmox VE ${version} gets no more security updates. Support for version 8 ended in August 2026, and for older ones before that.`,
						gist: TEXT.gist(version, hasGluster),
						remedy,
					}),
				)
			: passed(`Proxmox VE ${CURRENT_VERSION} is the current release.`);
	},
};
