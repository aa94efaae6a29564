import {formatBytes} from '../../../core/quantity-text.ts';
import {counted} from '../../../core/text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {asNote, noteAtHome} from '../_vendor-rules.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import type {Check} from '../check.types.ts';
import {costOf} from '../_costs.ts';

const TEXT = {
	none: 'The design has no Ceph with OSDs on several nodes.',
	even: (osds: number) => `Each of Ceph’s nodes has ${counted(osds, 'OSD')}.`,
	uneven: ({most, least, text}: Spread) =>
		`Ceph has ${text(most.amount)} on ${most.host}, but ${text(least.amount)} on ${least.host}. ` +
		'Proxmox VE recommends an even spread, or some disks fill up or slow down before the others.',
	remedy: 'Give each of Ceph’s nodes the same number and size of disks.',
};

/** Disks of one nominal size differ by less than this, such as 3.84 TB and 4 TB. */
const SIZE_RATIO_MAX = 1.1;

/** From this ratio on, an uneven spread is more than a note. It is a judgement, as Proxmox VE gives no figure. */
const RISK_RATIO = 2;

type Share = {readonly host: string; readonly amount: number};

type Spread = {
	readonly most: Share;
	readonly least: Share;
	readonly ratio: number;
	readonly text: (amount: number) => string;
};

export const cephOsdsEven: Check = {
	id: 'ceph-osds-even',
	titles: {
		pass: 'Ceph’s disks are spread evenly',
		fail: 'Ceph’s disks are spread unevenly',
	},
	category: 'storage',
	source:
		'pve-docs, pveceph, Recommendations for a Healthy Ceph Cluster: disks of even size, and OSDs evenly distributed among the nodes.',
	gate: false,
	questions: [],
	harm: null,
	premises: [],
	symptoms: null,
	costs(network) {
		const sizes = statedSizes(network);
		const shares = sizes.length > 0 ? sizes : osdCounts(network);
		const most = Math.max(...shares.map(({amount}) => amount));
		return shares.flatMap(({host, amount}) =>
			most / amount >= RISK_RATIO ? costOf(host, 'size', most / amount) : [],
		);
	},
	followsFrom: ['stretch-sites-equal', 'capacity-with-one-node-down'],
	judge({network}) {
		const counts = spreadOf(osdCounts(network), osds => counted(osds, 'OSD'));
		if (counts === null) {
			return notApplicable(TEXT.none);
		}
		const sizes = spreadOf(statedSizes(network), formatBytes);
		const worst = sizes !== null && sizes.ratio > SIZE_RATIO_MAX ? sizes : counts;
		const values = {osdsMin: counts.least.amount, osdsMax: counts.most.amount};
		if (worst.ratio === 1) {
			return passed('static', TEXT.even(counts.most.amount), values);
		}
		const breach = failed('static', {reason: TEXT.uneven(worst), remedy: TEXT.remedy}, values);
		// Equal space in fewer, larger disks wastes none of it.
		const isWasteful = (sizes ?? counts).ratio >= RISK_RATIO;
		return isWasteful ? noteAtHome(network, breach) : asNote(breach);
	},
};

function spreadOf(shares: readonly Share[], text: Spread['text']): Spread | null {
	const [least, ...others] = shares.toSorted((a, b) => a.amount - b.amount);
	const most = others.at(-1);
	return least && most ? {most, least, ratio: most.amount / least.amount, text} : null;
}

const osdCounts = ({workload}: Network): readonly Share[] =>
	(workload.ceph?.osdHosts ?? []).map(({device, osds}) => ({host: device, amount: osds}));

/** The disk space of each OSD host, or none if one of them does not state it. */
function statedSizes(network: Network): readonly Share[] {
	const hosts = network.workload.ceph?.osdHosts ?? [];
	const sizes = hosts.flatMap(({device: host}) => {
		const server = deviceOf(network, host);
		const amount = server.kind === 'server' ? (server.resources?.diskBytes ?? null) : null;
		return amount === null ? [] : {host, amount};
	});
	return sizes.length === hosts.length ? sizes : [];
}
