import {capital} from '../../../core/text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {StoragePath} from '../../../model/network/queries/storage-paths.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';
import type {Check} from '../check.types.ts';
import {LOSS_BREAKS_RATIO, LOSS_RATIO_MAX} from '../_loss.ts';
import {failed, passed} from '../_outcome.ts';
import {percent} from '../_words.ts';
import {pathLoss} from '../../../model/network/delays/path-loss.ts';
import {costOf, pathName} from '../_costs.ts';
import {NO_STORAGE_TRAFFIC} from '../_nothing-to-check.ts';
import {maxBy} from 'es-toolkit/array';

const TEXT = {
	loss: ({title, from, to, lossRatio}: Lossy) =>
		`${capital(title)} loses ${percent(lossRatio)} of its packets from ${from.device} to ${to.device}; limit: below ${percent(LOSS_RATIO_MAX)}.`,
};

type Lossy = StoragePath & {readonly lossRatio: number};

export const storageLoss: Check = {
	id: 'storage-loss',
	titles: {
		pass: 'Packet loss on the storage network is within the limit',
		fail: 'The storage network loses packets',
	},
	category: 'storage',
	source:
		'Mathis and others, The Macroscopic Behavior of the TCP Congestion Avoidance Algorithm (1997): ' +
		'the rate falls with the square root of the loss. Linux, include/net/tcp.h, TCP_RTO_MIN: 200 ms.',
	gate: true,
	figures: {lossRatio: 'figure'},
	costs: network =>
		listLosses(network)
			.map(way => costOf(pathName(way), 'size', way.lossRatio))
			.filter(({amount}) => amount >= LOSS_RATIO_MAX),
	judge({network}) {
		const worst = maxBy(listLosses(network), ({lossRatio}) => lossRatio);
		if (worst === undefined) {
			return NO_STORAGE_TRAFFIC;
		}
		const {from, to, lossRatio} = worst;
		const values = {lossRatio, from: from.device, to: to.device};
		const reason = TEXT.loss(worst);
		return lossRatio < LOSS_RATIO_MAX
			? passed(reason, values)
			: failed(
					{
						reason:
							reason +
							' TCP slows down with every loss, and a write of a single packet waits 200 ms when that is lost.',
						remedy:
							'Fix the lossy link, or move the storage traffic to another one: a cable, a transceiver or a full port is behind most loss.',
						gate: lossRatio >= LOSS_BREAKS_RATIO,
					},
					values,
				);
	},
};

const listLosses = (network: Network): readonly Lossy[] =>
	storagePaths(network).map(way => ({...way, lossRatio: pathLoss(network, way.path).ratio}));
