import {uniq} from 'es-toolkit/array';
import {counted, listed} from '../../../core/text.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	formatGiB,
	freeMemoryBytes,
	type ServerMemory,
	serverMemory,
} from '../../../model/workload/capacity.ts';
import {fatesWithout} from '../../../model/workload/placement.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {failed, notApplicable, passed, unknown} from '../_outcome.ts';
import {costOf} from '../_costs.ts';

const TEXT = {
	figures: (server: string, {guestBytes, reservedBytes, totalBytes}: ServerMemory) =>
		guestBytes === 0
			? `Host and storage need ${formatGiB(reservedBytes)} of memory on ${server}, before any guest; it has ${formatGiB(totalBytes)}.`
			: `Guests on ${server} need ${formatGiB(guestBytes)} of memory, host and storage ${formatGiB(reservedBytes)}; it has ${formatGiB(totalBytes)}.`,
	uncounted: (guests: number) =>
		guests === 0 ? '' : ` Not counted: ${counted(guests, 'guest')} without \`memory\`.`,
};

const AFTER_FAILURE = 'Guests fit in memory after a failure';

export const guestsFitInMemory: Check = {
	id: 'guests-fit-in-memory',
	titles: {
		pass: 'Guests fit in the memory of their own nodes',
		fail: 'Memory is overcommitted before anything fails',
		afterFailure: AFTER_FAILURE,
	},
	category: 'configuration',
	source:
		'pve-docs, System Requirements: 2 GB for the host; pveceph, Memory: 4 GiB for each OSD. Whether guests fit after a failure is part of that failure’s cost.',
	gate: false,
	figures: {overcommitted: 'count'},
	costs: network =>
		[...serverMemory(network).keys()]
			.map(server => costOf(server, 'shortage', -freeMemoryBytes(network, server)))
			.filter(({amount}) => amount > 0),
	judge({network}) {
		const {services} = network.workload;
		const free = (server: DeviceId): number => freeMemoryBytes(network, server);
		const servers = [...serverMemory(network)]
			.filter(([server, {guestBytes}]) => guestBytes > 0 || free(server) < 0)
			.sort(([a], [b]) => free(a) - free(b));
		const [tightest] = servers;
		if (tightest === undefined) {
			return (
				askForMemory(network) ??
				notApplicable('The design does not give the memory of nodes and guests.')
			);
		}
		const over = servers.map(([server]) => server).filter(server => free(server) < 0);
		const reason = TEXT.figures(...tightest);
		const values = {overcommitted: over.length};
		if (over.length > 0) {
			// Only virtual machines can block. A container's memory is a ceiling that it seldom reaches; a virtual machine fills its memory with cache.
			const machines = services.filter(({kind}) => kind === 'vm');
			const gate = servers.some(
				([id, {totalBytes}]) =>
					machines.reduce((sum, vm) => sum + (vm.server === id ? vm.memoryBytes : 0), 0) >
					totalBytes,
			);
			return failed(
				{
					reason,
					remedy: `Add memory to ${listed(over)}, or run fewer or smaller guests and OSDs there.`,
					gate,
				},
				values,
			);
		}
		const uncounted = services.filter(({memoryBytes}) => memoryBytes === 0).length;
		const isComplete =
			uncounted === 0 && services.every(({server}) => serverMemory(network).has(server));
		return (
			askForMemory(network) ?? {
				...passed(reason + TEXT.uncounted(uncounted), values),
				...(!isComplete && {title: 'Memory is enough as far as the design states it'}),
			}
		);
	},
};

/** Has no answer if a guest of a known size would restart on a node of unknown memory. Otherwise it returns `null`. */
function askForMemory(network: Network): CheckOutcome | null {
	const unstated = failoverTargets(network).filter(server => !serverMemory(network).has(server));
	return unstated.length === 0
		? null
		: {
				...unknown(
					`Guests would be restarted on ${listed(unstated)}, whose memory the design does not give.`,
					'Add `resources: {memory: …}` to every node that may run guests.',
				),
				title: AFTER_FAILURE,
			};
}

/** Servers that take guests of a known size when one other server fails. */
function failoverTargets(network: Network): readonly DeviceId[] {
	const homes = new Set(network.workload.services.map(({server}) => server));
	const targets = [...homes].flatMap(lost =>
		[...fatesWithout(network, [lost])].flatMap(([{memoryBytes}, {target}]) =>
			memoryBytes > 0 && target.kind === 'node' ? [target.node] : [],
		),
	);
	return uniq(targets);
}
