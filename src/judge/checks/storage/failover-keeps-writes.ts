import {guestsText} from '../../../engines/readings/words.ts';
import {guestsOn} from '../../../model/workload/storage/kind.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {listed} from '../../../core/text.ts';
import {asNote} from '../_vendor-rules.ts';
import {failsFor} from '../_costs.ts';

const TEXT = {
	loses: (resources: readonly string[], guests: string) =>
		`With protocol A, ${listed(resources)} confirms writes before another node has them: after a crash, ${guests} may restart without the last of them.`,
};

export const failoverKeepsWrites: Check = {
	id: 'failover-keeps-writes',
	titles: {
		pass: 'DRBD keeps confirmed writes in a failover',
		fail: 'DRBD may lose confirmed writes in a failover',
	},
	category: 'storage',
	source:
		'DRBD User’s Guide, Replication modes: with protocol A a write is complete once it is in the local send buffer, and a forced failover may lose data.',
	gate: false,
	costs: ({workload}) =>
		failsFor(
			workload.drbd
				.filter(({copies, isAsynchronous}) => copies > 1 && isAsynchronous)
				.map(({store}) => store),
		),
	judge({network}) {
		const resources = network.workload.drbd.filter(({copies}) => copies > 1);
		if (resources.length === 0) {
			return notApplicable('The design has no replicated DRBD resource.');
		}
		const asyncStores = resources
			.filter(({isAsynchronous}) => isAsynchronous)
			.map(({store}) => store);
		const guests = asyncStores
			.flatMap(store => guestsOn(network.workload, store))
			.map(({name}) => name);
		const values = {asynchronous: asyncStores.join(', ')};
		const reason = TEXT.loses(
			asyncStores,
			guests.length === 0 ? 'services' : guestsText(network, guests),
		);
		const failing = resources
			.filter(
				({quorum, onNoQuorum, store}) =>
					quorum > 0 && onNoQuorum === 'io-error' && guestsOn(network.workload, store).length > 0,
			)
			.map(({store}) => store);
		if (asyncStores.length === 0 && failing.length > 0) {
			return asNote(
				failed(
					{
						reason: `With \`on-no-quorum: io-error\` on ${listed(failing)}, even a short loss of DRBD’s quorum gives guests I/O errors, and they may need a restart.`,
						remedy: 'Set `on-no-quorum: suspend-io`, so that writes wait until quorum is back.',
						title: 'DRBD fails the guests’ writes when it loses quorum',
					},
					values,
				),
			);
		}
		return asyncStores.length === 0
			? passed('DRBD confirms a write only when the other copies have received it.', values)
			: failed(
					{
						reason,
						remedy:
							'Set `protocol: C`, unless the copies are too far apart to wait for each other.',
					},
					values,
				);
	},
};
