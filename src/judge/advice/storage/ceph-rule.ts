import {uniq} from 'es-toolkit/array';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addServer} from '../../../model/edit/servers.ts';
import type {Ceph} from '../../../model/network/workload.types.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {copyLayout, findCopyShortage} from '../../../model/network/queries/ceph-copies.ts';
import {lacksReporters} from '../../../model/network/queries/ceph-pool.ts';
import {siteOf} from '../cabling/_cabling.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {findNodeToCopy} from '../votes/_new-node.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {listNewOsdHosts} from './_osd-host.ts';
import {joinSentences} from '../../checks/_sentences.ts';
import {setKeys} from '../_sections.ts';

const COPIES = 3;

/** Gives Ceph three copies on separate hosts or sites, of which a write needs two. Surviving the loss of one of two sites is left to `witness`. */
export const cephRule: RepairKind = (design, {losses}) => {
	const {ceph} = design.network.workload;
	const settings = proposeFewerReporters(design);
	// There is no other rule to propose without Ceph, or in stretch mode, which has a `tiebreaker`.
	if (ceph?.tiebreaker !== null || settings.length > 0) {
		return settings;
	}
	const sites = uniq(ceph.osdHosts.map(({device}) => siteOf(design.spec, device)));
	const losesSite = losses.some(({id}) => isOfKind(id, 'site'));
	if (losesSite && sites.length === 2) {
		return [];
	}
	if (ceph.osdHosts.length > 0 && ceph.osdHosts.length < COPIES) {
		return proposeThirdHost(design, ceph);
	}
	return proposeThreeCopies(
		ceph,
		sites.length >= COPIES && (losesSite || ceph.failureDomain === 'site') ? 'site' : 'host',
	);
};

/** Proposes that the hosts that are left get a lost one marked down, where they hold enough copies to write safely. */
function proposeFewerReporters({network}: DesignAsWritten): readonly Repair[] {
	const {ceph} = network.workload;
	const layout = copyLayout(network);
	if (ceph === null || layout === null || ceph.minSize < 2 || layout.copies < ceph.size) {
		return [];
	}
	const afterEachLoss = ceph.osdHosts.map(
		({device}) =>
			(host: string) =>
				host !== device,
	);
	const left = ceph.osdHosts.length - 1;
	return afterEachLoss.every(
		isUp => lacksReporters(ceph, isUp) && findCopyShortage(layout, isUp) === null,
	)
		? [
				{
					id: 'ceph-rule:reporters',
					title: `Set \`mon_osd_min_down_reporters: ${left}\`, so that the OSDs of a lost node are marked down.`,
					...(left === 1 && {
						weakens: 'A node with a faulty link can then get healthy OSDs marked down.',
					}),
					change: ({stack}) => setKeys(stack.ceph, {mon_osd_min_down_reporters: left}),
				},
			]
		: [];
}

function proposeThreeCopies(ceph: Ceph, domain: 'host' | 'site'): readonly Repair[] {
	const size =
		domain === 'host' && ceph.osdHosts.length > COPIES ? Math.max(COPIES, ceph.size) : COPIES;
	const isAlreadySo = ceph.size === size && ceph.minSize === 2 && ceph.failureDomain === domain;
	const title =
		`Let Ceph keep ${size} copies, each on another ${domain}: \`size ${size}\` and \`min_size 2\` on the pool, ` +
		`\`${domain === 'host' ? 'host' : 'datacenter'}\` in the CRUSH rule.`;
	const weakens =
		size > ceph.size
			? {
					weakens: `The same disks hold ${ceph.size}/${size} of the data.`,
					addsCopies: true as const,
				}
			: {};
	return isAlreadySo
		? []
		: [
				{
					id: 'ceph-rule',
					title,
					...weakens,
					change: draft => setRule(draft, size, domain),
				},
			];
}

function setRule({stack: {ceph}}: DesignSpec, size: number, domain: 'host' | 'site'): void {
	setKeys(ceph, {
		size,
		min_size: 2,
		failure_domain: domain === 'host' ? undefined : domain,
	});
}

/** Proposes a third OSD host, by adding disks to a node that has none or by adding a node. */
function proposeThirdHost(design: DesignAsWritten, ceph: Ceph): readonly Repair[] {
	const {osdHosts} = ceph;
	const hosts: readonly string[] = osdHosts.map(({device}) => device);
	const missing = COPIES - hosts.length;
	const withoutOsds = listNewOsdHosts(design, ceph).slice(0, missing);
	const template = findNodeToCopy(design.spec, hosts);
	const bought = missing - withoutOsds.length;
	if (bought > 0 && template === undefined) {
		return [];
	}
	const where = formatNamesBriefly([
		...withoutOsds.map(({host}) => host),
		...(bought > 0
			? [`${bought === 1 ? 'a new node' : `${bought} new nodes`} wired like ${template ?? ''}`]
			: []),
	]);
	const change = (draft: DesignSpec): void => {
		for (let added = 0; added < bought; added += 1) {
			addServer(draft, template ?? '');
		}
		withoutOsds.forEach(added => added.change(draft));
		setRule(draft, COPIES, 'host');
	};
	const title = `Put OSDs on ${where}, and let Ceph keep three copies (size 3, min_size 2).`;
	const [only] =
		hosts.length === 1 && bought === 0 ? osdHosts.filter(({osds}) => osds >= COPIES) : [];
	const moving =
		only === undefined
			? null
			: `Disks that you move there from ${formatNamesBriefly([only.device])} will do, if the data still fits.`;
	return [
		{
			id: 'ceph-rule:third-host',
			title: joinSentences(title, ...withoutOsds.map(({joinText}) => joinText), moving),
			change,
		},
	];
}
