import type {Network} from '../../../model/network/network.types.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {listed, oneOrMany} from '../../../core/text.ts';
import {failsFor} from '../_costs.ts';
import {findAnsweringServers} from '../../../outcome/forecast/addresses.ts';
import {observationsOf} from '../../../outcome/history/single-fault.ts';
import {durationMs, isLasting} from '../../../outcome/disruptions.ts';
import {readOutcome} from '../../../outcome/history/read.ts';

const TEXT = {
	twoGateways: (address: string, failure: string, forMs: number) =>
		`Two servers held the gateway’s address ${address} for ${formatDurationMs(forMs)} in “${failure}”. Connections through it can break meanwhile.`,
	multicast: (devices: readonly string[]) =>
		`${listed(devices)} ${oneOrMany(devices, 'drops', 'drop')} multicast: send the advertisements over a network that forwards it.`,
};

export const addressHeldOnce: Check = {
	id: 'address-held-once',
	titles: {
		pass: 'Each moving address has one holder while nothing has failed',
		fail: 'Several servers hold the same address',
	},
	category: 'split-brain',
	source:
		'RFC 5798, 6.4.2: a VRRP backup that hears no advertisement takes the address, whether its master is dead or only not heard. CARP does the same.',
	gate: true,
	figures: {heldTwice: 'count'},
	costs: network =>
		failsFor(
			network.workload.addresses
				.filter(address => findAnsweringServers(network, address).length > 1)
				.map(({name}) => name),
		),
	judge({network, runs}) {
		const {addresses} = network.workload;
		if (addresses.length === 0) {
			return notApplicable('The design has no moving addresses.');
		}
		const twice = addresses
			.map(address => ({address, holders: findAnsweringServers(network, address)}))
			.filter(({holders}) => holders.length > 1);
		const [first] = twice;
		const values = {addresses: addresses.length, heldTwice: twice.length};
		return first === undefined
			? (judgeDoubleGateway(network, runs, values) ??
					passed('All holders of each address receive each other’s advertisements.', values))
			: failed(
					{
						reason: `${listed(first.holders)} do not receive each other’s advertisements, so each of them holds ${first.address.address}.`,
						remedy: remedyFor(network),
					},
					values,
				);
	},
};

/**
 * Two gateways with one address damage no data. If that ends by itself, the impact table counts only an interruption, which the
 * requirements may allow. It is a risk all the same.
 */
function judgeDoubleGateway(
	network: Network,
	runs: readonly ScenarioRun[],
	values: CheckOutcome['values'],
): CheckOutcome | null {
	const [worst] = observationsOf(network, runs)
		.filter(({failures}) => failures.length > 0)
		.flatMap(({run}) =>
			readOutcome(network, run)
				.disruptions.filter(entry => entry.cause.kind === 'two-gateways' && !isLasting(entry))
				.flatMap(entry =>
					network.workload.addresses
						.filter(({name}) => entry.ids.includes(name))
						.map(address => ({address, run, longestMs: durationMs(entry)})),
				),
		)
		.filter(({longestMs}) => longestMs > HARM_MS.noticed)
		.sort((a, b) => b.longestMs - a.longestMs);
	if (worst === undefined) {
		return null;
	}
	const {address, run, longestMs} = worst;
	const reason = TEXT.twoGateways(address.address, run.title, longestMs);
	return failed(
		{
			reason,
			remedy:
				'Give the holders a path to each other that no other node’s failure interrupts, or let the network beneath them fail over within 3 s.',
			title: 'After a failure, two servers hold the gateway’s address for a while',
			gate: false,
		},
		{...values, twoHoldersMs: longestMs},
		run.evidence,
	);
}

function remedyFor({devices}: Network): string {
	const blocking = devices.filter(device => device.kind !== 'server' && !device.carriesMulticast);
	return blocking.length === 0
		? 'Put all holders into one VLAN, and allow it on every switch and trunk between them.'
		: TEXT.multicast(blocking.map(({id}) => id));
}
