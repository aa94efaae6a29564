import {formatBytes} from '../../../core/quantity-text.ts';
import {counted} from '../../../core/text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {asNote, noteAtHome} from '../_vendor-rules.ts';
import {failed, passed} from '../_outcome.ts';
import type {Check} from '../check.types.ts';
import {costOf} from '../_costs.ts';
import {osdDiskBytes} from '../_network.ts';
import {NO_SPREAD_CEPH} from '../_nothing-to-check.ts';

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
	costs(network) {
		const sizes = statedSizes(network);
		const shares = sizes.length > 0 ? sizes : osdCounts(network);
		const most = Math.max(...shares.map(({amount}) => amount));
		return shares.flatMap(({host, amount}) =>
			most / amount >= RISK_RATIO ? costOf(host, 'size', most / amount) : [],
		);
	},
	judge({network}) {
		const counts = spreadOf(osdCounts(network), osds => counted(osds, 'OSD'));
		if (counts === null) {
			return NO_SPREAD_CEPH;
		}
		const sizes = spreadOf(statedSizes(network), formatBytes);
		const worst = sizes !== null && sizes.ratio > SIZE_RATIO_MAX ? sizes : counts;

		if (worst.ratio === 1) {
			return passed(`Each of Ceph’s nodes has ${counted(counts.most.amount, 'OSD')}.`);
		}
		const breach = failed({
			reason:
				`Ceph has ${worst.text(worst.most.amount)} on ${worst.most.host}, but ${worst.text(worst.least.amount)} on ${worst.least.host}. ` +
				'Proxmox VE recommends an even spread, or some disks fill up or slow down before the others.',
			remedy: 'Give each of Ceph’s nodes the same number and size of disks.',
		});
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
const statedSizes = (network: Network): readonly Share[] =>
	[...(osdDiskBytes(network) ?? [])].map(([host, amount]) => ({host, amount}));
