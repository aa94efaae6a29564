import {listNewOsdHosts, type NewOsdHost} from '../storage/_osd-host.ts';
import {siteOf} from '../../../model/edit/routes.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addServer} from '../../../model/edit/servers.ts';
import {writtenDevices, nextName} from '../../../model/edit/spec.ts';
import {copyLayout} from '../../../model/network/queries/ceph-copies.ts';
import {PER_SITE} from '../../checks/storage/stretch-sites-redundant.ts';
import type {RepairKind} from '../_change.ts';
import {canCopyNode} from './_new-node.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {joinSentences} from '../../checks/_sentences.ts';

/** Gives each site of a stretch cluster two nodes with OSDs and two monitors. */
export const stretchSitesRepair: RepairKind = design => {
	const {spec, network} = design;
	const {ceph} = network.workload;
	const withoutOsds = ceph === null ? [] : listNewOsdHosts(design, ceph);
	const equipped: NewOsdHost[] = [];
	const layout = copyLayout(network);
	const copies: {readonly like: string; readonly name: string}[] = [];
	const monitors: string[] = [];
	for (const place of layout?.isStretched === true ? layout.places : []) {
		const hosts: string[] = place.hosts.map(({host}) => host);
		const [like] = hosts;
		const present = withoutOsds.find(({host}) => siteOf(spec, host) === siteOf(spec, like ?? ''));
		if (present !== undefined && hosts.length < PER_SITE) {
			equipped.push(present);
			hosts.push(present.host);
		} else if (like !== undefined && hosts.length < PER_SITE) {
			const name = nextName(like, [...writtenDevices(spec), ...copies.map(({name}) => name)]);
			copies.push({like, name});
			hosts.push(name);
		}
		const candidates = hosts.filter(host => place.monitors.every(monitor => monitor !== host));
		monitors.push(...candidates.slice(0, Math.max(0, PER_SITE - place.monitors.length)));
	}
	if (
		equipped.length + copies.length + monitors.length === 0 ||
		copies.some(({like}) => !canCopyNode(spec, like))
	) {
		return [];
	}
	const title = joinSentences(
		...equipped.flatMap(({host, joinText}) => [`Put OSDs on ${host}.`, joinText]),
		...copies.map(({like, name}) => `Add a node, ${name}, with the wiring and disks of ${like}.`),
		monitors.length > 0 &&
			`Run a Ceph monitor on ${formatNamesBriefly(monitors)} too, so that each site has two.`,
	);
	const change = (draft: DesignSpec): void => {
		equipped.forEach(added => added.change(draft));
		copies.forEach(({like, name}) => addServer(draft, like, name));
		draft.stack.ceph?.monitors.push(...monitors);
	};
	return [{id: 'stretch-sites', title, change}];
};
