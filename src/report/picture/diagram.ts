/** What the picture shows: a box for each device, or for each set of servers with the same wiring, and their links. */
import {groupBy} from '../../core/group-by.ts';
import {nameRanges, naturalOrder} from '../../core/name-ranges.ts';
import {counted} from '../../core/text.ts';
import type {Device, Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {wrapAtSpaces} from '../wrap.ts';
import {iconOf} from './icons.ts';
import {legendOf} from './legend.ts';
import {buildPictureLinks} from './links.ts';
import type {DeviceBox, Diagram, BoxGroup, Link, PictureOptions, Risk} from './picture.types.ts';
import {isForwardingServer, isMember} from './sides.ts';
import {arrayGroups, isStorage, storageWords} from './storage.ts';
import {usersByDevice} from './users.ts';

/** The number of servers that fit side by side on a sheet of A4. */
const UNFOLDED_MAX = 6;
const DETAIL_CHARACTERS = 16;

type Devices = DeviceBox['devices'];

export type Arrangement = {
	readonly isOneRow: boolean;
	/** Equal servers become one box, however few they are. */
	readonly foldsAll: boolean;
};

export function diagramOf(network: Network, options: PictureOptions & Arrangement): Diagram {
	const legend = legendOf(network);
	const {links, groups, lower} = buildPictureLinks(network, legend, options);
	const arrays = arrayGroups(network);
	const risks = risksOf(network, arrays, options);
	const risksAt = ({id}: Device): readonly Risk[] =>
		risks.filter(({devices}) => devices.includes(id));
	const rank = (device: Device): number =>
		isMember(device) ? 0 : isForwardingServer(device) ? 2 : 1;
	const devices = network.devices.toSorted((a, b) => rank(a) - rank(b) || naturalOrder(a.id, b.id));
	const isFolded =
		options.foldsAll ||
		(options.detail === 'overview' &&
			devices.filter(({kind}) => kind === 'server').length > UNFOLDED_MAX);
	const equivalent = groupBy(devices, device =>
		isFolded && device.kind === 'server' && !isStorage(network, device)
			? JSON.stringify([
					device.site,
					roleWords(network, device),
					iconOf(network, device),
					options.marked?.has(device.id),
					risksAt(device).map(({id}) => id),
					wiringOf(device, links),
				])
			: device.id,
	);
	const boxes = (
		options.foldsAll ? [...equivalent.values()] : withEndsShown([...equivalent.values()])
	)
		.toSorted(([a], [b]) => devices.indexOf(a) - devices.indexOf(b))
		.map(set => ({
			...boxOf(network, set, groups),
			icon: iconOf(network, set[0]),
			isStorage: isStorage(network, set[0]),
			risks: risksAt(set[0]),
			users: usersByDevice(network).get(set[0].id) ?? null,
		}));
	const shown = {links: isFolded ? foldedLinks(links, boxes) : links, legend: legend.entries};
	return {
		boxes,
		groups: [...groups, ...arrays],
		risks,
		lower,
		...(lower !== null && options.labelOf === undefined ? withLabelsInLegend(shown) : shown),
	};
}

/** Moves each network's usual label into the legend. With the servers in one row (`lower` is set), the cables stand too close for a label each. */
function withLabelsInLegend({
	links,
	legend,
}: Pick<Diagram, 'links' | 'legend'>): Pick<Diagram, 'links' | 'legend'> {
	const usual = legend.map(entry => {
		const cables = links
			.filter(({network}) => network === entry)
			.flatMap(link => link.cables.map(() => link.label));
		const [most = []] = [...groupBy(cables, label => label).values()].sort(
			(a, b) => b.length - a.length,
		);
		return most.length > 1 && !cables.includes('') ? most[0] : undefined;
	});
	return {
		links: links.map(link =>
			link.label === usual[link.network?.index ?? -1] ? {...link, label: ''} : link,
		),
		legend: legend.map((entry, index) => {
			const label = usual[index];
			return label === undefined ? entry : {...entry, label};
		}),
	};
}

function wiringOf({id}: Device, links: readonly Link[]): readonly string[] {
	return links
		.filter(({from, to}) => from === id || to === id)
		.map(
			({from, to, bus, network, label}) =>
				bus ?? [from === id ? to : from, network?.index, label].join(' '),
		)
		.sort();
}

/** The first and the last of each set stand beside the fold, where the row has room for that. */
function withEndsShown(sets: readonly Devices[]): readonly Devices[] {
	const opened = sets.flatMap((set): readonly Devices[] => {
		const [first, second, ...rest] = set;
		const last = rest.pop();
		return second === undefined || last === undefined
			? set.map(device => [device])
			: [[first], [second, ...rest], [last]];
	});
	const servers = opened.filter(([{kind}]) => kind === 'server');
	return servers.length < UNFOLDED_MAX ? opened : sets;
}

function boxOf(
	network: Network,
	devices: Devices,
	groups: readonly BoxGroup[],
): Omit<DeviceBox, 'icon' | 'isStorage' | 'risks' | 'users'> {
	const [first] = devices;
	const role = roleWords(network, first);
	if (devices.length === 1) {
		const union =
			first.kind === 'switch' && !groups.some(({members}) => members.includes(first.id))
				? first.union
				: null;
		const detail =
			union === null ? role : `${role}, ${union.kind === 'mlag' ? 'MLAG' : 'stack'} ${union.name}`;
		return {id: first.id, devices, name: first.id, details: [detail]};
	}
	const names = wrapAtSpaces(nameRanges(devices.map(({id}) => id)).join(', '), DETAIL_CHARACTERS);
	return {
		id: first.id,
		devices,
		name: `${devices.length} ${memberIds(network).includes(first.id) ? 'nodes' : 'servers'}`,
		details: names.length > 3 ? [...names.slice(0, 2), '…'] : names,
	};
}

/** What a box says beneath the device's name. */
export function roleWords(network: Network, device: Device): string {
	const {cluster} = network;
	if (device.kind === 'router') {
		return 'routed network';
	}
	if (device.kind === 'switch') {
		return 'switch';
	}
	const member = cluster?.members.find(({device: id}) => id === device.id);
	if (member !== undefined) {
		return `node, ${counted(member.votes, 'vote')}`;
	}
	if (cluster?.qdevice?.device === device.id) {
		return 'QDevice';
	}
	if (device.isFirewall) {
		return 'firewall';
	}
	return storageWords(network, device) ?? (device.forwards ? 'gateway' : 'server');
}

/** The links of folded servers become one, but two cables of the same server stay two. */
function foldedLinks(links: readonly Link[], boxes: readonly DeviceBox[]): readonly Link[] {
	const boxIds = new Map<string, string>(
		boxes.flatMap(box => box.devices.map(({id}) => [id, box.id])),
	);
	const keyOf = ({from, to, network, label}: Link): string =>
		[from, to, network?.index, label].join(' ');
	const moved = [...groupBy(links, keyOf).values()].flatMap(parallel =>
		parallel.map((link, nth) => ({
			nth,
			link: {...link, from: boxIds.get(link.from) ?? link.from, to: boxIds.get(link.to) ?? link.to},
		})),
	);
	return [...groupBy(moved, ({link, nth}) => `${keyOf(link)} ${nth}`).values()].map(same => ({
		...same[0].link,
		cables: same.flatMap(({link}) => link.cables),
		tunnels: same.flatMap(({link}) => link.tunnels),
	}));
}

/** With more shared risks than this, only feeds and single points of failure are shown. */
const RISKS_MAX = 6;

/** Lists the power feeds and other shared risks that the picture shows. An array's chassis is left out, because it has a frame instead. */
function risksOf(
	network: Network,
	groups: readonly BoxGroup[],
	options: PictureOptions,
): readonly Risk[] {
	const {marked = new Set(), hidesRisks = false} = options;
	const others = network.failureDomains.filter(
		({id, kind}) =>
			kind === 'shared-risk' &&
			!network.power.some(({domain}) => domain === id) &&
			!groups.some(group => group.id === id),
	);
	const shown = [
		...network.power.map(({domain, title, devices}) => ({id: domain, title, devices, cables: []})),
		...others.filter(
			({id, devices}) => marked.has(id) || (others.length <= RISKS_MAX && devices.length > 1),
		),
	];
	return hidesRisks
		? []
		: shown.map(({id, title, devices, cables}, index) => ({
				id,
				title,
				devices,
				cables,
				letter: letterOf(index),
				icon: index < network.power.length ? 'power' : 'shared-risk',
			}));
}

const letterOf = (index: number): string =>
	index < 26 ? String.fromCodePoint(65 + index) : String(index + 1);
