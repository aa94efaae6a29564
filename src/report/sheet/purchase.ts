/** What is being bought, what it is for, and what it costs. */
import {pick} from 'es-toolkit/object';
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {maxOf} from '../../core/lists.ts';
import {isSameJson} from '../../core/merge-patch.ts';
import {asName, counted, joined, oneOrMany, capital} from '../../core/text.ts';
import {STACK_PRESETS} from '../../model/design/presets/stacks.ts';
import {greatCircleKm} from '../../model/network/delays/distance.ts';
import {LIGHT_MS_PER_KM} from '../../model/network/delays/table.ts';
import type {Network} from '../../model/network/network.types.ts';
import {deviceOf, memberIds, serversOf} from '../../model/network/queries/lookup.ts';
import {applyAdapters} from '../../model/workload/storage/index.ts';
import type {StorageAdapters} from '../../model/workload/storage/kind.ts';
import {aside, section, text} from '../document/blocks.ts';
import type {SectionBlock} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {hardwareOf, type HardwareItem} from '../summary/hardware.ts';
import {orderOf, sumHardwarePrices} from '../summary/order.ts';
import {describeUnpriced} from '../summary/unpriced.ts';

const STORAGE_WORDS: StorageAdapters<{readonly hasSingleCopies: boolean}, string> = {
	ceph: () => 'Ceph',
	gluster: () => 'Gluster',
	iscsi: () => 'an iSCSI SAN',
	nvme: () => 'an NVMe/TCP SAN',
	hba: () => 'a storage array',
	nas: () => 'a NAS',
	drbd: () => 'DRBD',
	replicated: (_, {hasSingleCopies}) => `${hasSingleCopies ? 'partly ' : ''}replicated local disks`,
};

/** Describes the purchase: `A Proxmox VE 9 cluster of 4 nodes for 60 virtual machines (“guests”), with storage on Ceph.` */
export function describeClusterPurchase(network: Network): string {
	const {cluster, workload} = network;
	const {services} = workload;
	const platform = Object.entries(STACK_PRESETS).find(([name]) => name === cluster?.preset)?.[1]
		.platform;
	const servers = serversOf(network);
	const subject =
		cluster === null
			? `network of ${counted(servers.length, 'server')}`
			: `${platform ?? 'corosync'} cluster of ${counted(cluster.members.length, 'node')}`;
	const kinds = [...groupBy(services, ({kind}) => kind)].map(([kind, {length}]) =>
		counted(length, kind === 'vm' ? 'virtual machine' : 'container'),
	);
	const local = services.filter(({storage}) => storage === 'local');
	const singleCopies = local.filter(({replication}) => replication === null).length;
	const stores = [
		...applyAdapters(workload, STORAGE_WORDS, {hasSingleCopies: singleCopies > 0}),
		...(singleCopies > 0 && singleCopies === local.length ? ['local disks'] : []),
	];
	const guests =
		kinds.length === 0 ? '' : ` for ${joined(kinds)} (“${oneOrMany(services, 'guest', 'guests')}”)`;
	const storage = stores.length === 0 ? '' : `, with storage on ${joined(stores)}`;
	return `A ${subject}${guests}${storage}.${sitesText(network)}${witnessText(network)}`;
}

/** Says how far apart the nodes are, if they stand at several sites: by their places, or else by the longest line between them. */
function sitesText(network: Network): string {
	const siteOf = (device: DeviceId) => deviceOf(network, device).site;
	const used = new Set(memberIds(network).map(siteOf));
	const sites = network.sites.filter(({id}) => used.has(id));
	if (sites.length < 2) {
		return '';
	}
	const places = sites.flatMap(({location}) => location ?? []);
	const apartKm = places.flatMap(place => places.map(other => greatCircleKm(place, other)));
	const linesKm = network.cables.flatMap(({id, a, b}) => {
		const [siteA, siteB] = [siteOf(a.device), siteOf(b.device)];
		const isBetween = siteA !== siteB && used.has(siteA) && used.has(siteB);
		return isBetween ? (network.delays.cables[id]?.lengthMs ?? 0) / LIGHT_MS_PER_KM : [];
	});
	const [apart, line] = [maxOf(apartKm, 0), maxOf(linesKm, 0)];
	const distance =
		places.length === sites.length && apart >= 1
			? `, ${sites.length > 2 ? 'up to' : 'about'} ${kmText(apart)} apart`
			: line > 0
				? `, with lines of up to ${kmText(line)} between them`
				: '';
	return ` It spans ${sites.length} sites${distance}.`;
}

/** Names the third site and its lines, which are easily missed among the cables. */
function witnessText(network: Network): string {
	const witness = network.cluster?.qdevice?.device;
	const siteOf = (device: DeviceId) => deviceOf(network, device).site;
	const used = new Set(memberIds(network).map(siteOf));
	const site = witness === undefined ? null : siteOf(witness);
	if (site === null || used.has(site) || used.size !== 2) {
		return '';
	}
	const lines = network.cables.flatMap(({a, b}) => {
		const sites = [a, b].map(({device}) => siteOf(device));
		return sites.includes(site)
			? sites.filter(candidate => candidate !== null).filter(candidate => used.has(candidate))
			: [];
	});
	const to = uniq(lines).map(asName);
	const way =
		to.length === 0 ? '' : `, with ${counted(lines.length, 'line')} of its own to ${joined(to)}`;
	return ` The witness, which breaks a tie between them, needs a third site (${asName(site)})${way}.`;
}

const kmText = (km: number): string => `${Number(km.toPrecision(2)).toLocaleString('en')} km`;

const sumsIn = (items: readonly HardwareItem[]) =>
	pick(sumHardwarePrices(items), ['price', 'monthlyEur']);

/** One sum for the design as it is, and one with its needed changes. The list of hardware has the parts. */
export function priceSection({network, result}: ReportInput): SectionBlock {
	const before = hardwareOf(network);
	const after = result.afterNeededSteps?.hardware ?? before;
	const [first, second] = [orderOf(before).amounts, orderOf(after).amounts];
	const changes = result.nextSteps.filter(
		({need, kind}) => need === 'needed' && kind !== 'question',
	);
	const sums = isSameJson(sumsIn(before), sumsIn(after))
		? second
		: `${first ?? 'No price'} as planned, and ${second ?? 'no price'} with the ${oneOrMany(changes, 'change', 'changes')}`;
	const untried = result.afterNeededSteps === undefined ? changes.flatMap(({toBuy}) => toBuy) : [];
	const unpriced = describeUnpriced(after, [
		...(result.afterNeededSteps?.beyondHardware ?? []),
		...untried,
	]);
	const blocks =
		sums === null
			? [text('No prices were entered.')]
			: [text(`${capital(sums)}.`), aside(unpriced)];
	return {...section('What it costs', ...blocks), id: 'prices'};
}
