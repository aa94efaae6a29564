/** A switch that waits for a processor in every round of slow motion must not fail a design, although the lab never sees it wait. */
import test from 'ava';
import {openDesign} from '../../../src/app/design/design.ts';
import {deviceId} from '../../../src/core/ids.ts';
import {separated} from '../../../src/engines/docker/probes/slow-motion-figures.ts';
import {certainJitterMs} from '../../../src/engines/docker/probes/slow-motion-scale.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {ran} from '../../_support/history.ts';
import {shippedText} from '../../_support/networks.ts';

const {network} = openDesign(shippedText('campus-san'));
const FACTOR = 13;
const LAB_US = 1740;

const end = (name: string) => ({device: deviceId(name), port: 'management', address: '10.99.7.1'});

const trips = (count: number, us: (index: number) => number) => ({
	from: end('hv2'),
	to: end('hv4'),
	sent: count,
	rttsUs: Array.from({length: count}, (_, index) => LAB_US + us(index)),
});

/** Judges the history of a lab whose cables take `cablesUs`, and whose round trips in slow motion also wait for `waitUs`. */
function statusWith(cablesUs: number, waitUs: (index: number) => number) {
	const round = {lateUs: 500, trips: [trips(500, index => FACTOR * cablesUs + waitUs(index))]};
	const [pair] = separated({
		atRealSpeed: [
			{
				trips: trips(100, index => cablesUs + (index % 4 === 0 ? 0 : 1200)),
				work: {allowedUs: LAB_US + 1200, mostUs: 8000},
				lateUs: {p50: 50, p99: 500, max: 500},
				isOverloaded: false,
			},
		],
		rounds: [round, round, round, round],
		factor: FACTOR,
		jitterMs: certainJitterMs(network, [], false),
		tunnelMs: () => 0,
	});
	const runs = [ran('steady-state', ({at}) => at(0).rtt('hv2', 'hv4', pair ?? {}))];
	return judge({network, runs}).checks.find(({id}) => id === 'ring-latency')?.status;
}

const sometimes = (index: number): number => (index % 10 === 0 ? 40_000 : 0);
const mostly = (index: number): number => (index % 10 === 0 ? 0 : 40_000);

test('waits that every round has leave the limit open', t => {
	t.deepEqual([statusWith(50, sometimes), statusWith(50, mostly)], ['unknown', 'unknown']);
});

test('a quiet lab passes, and slow cables fail on any host', t => {
	t.deepEqual(
		[statusWith(50, () => 0), statusWith(3500, () => 0), statusWith(3500, sometimes)],
		['pass', 'fail', 'fail'],
	);
});
