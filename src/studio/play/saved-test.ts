/** What was clicked, as a chaos test: a file that `ringproof prove --scenario` passes or fails on either engine. */
import {roundedToUs} from '../../core/units.ts';
import type {Network} from '../../model/network/network.types.ts';
import {roundTripLimitMs} from '../../outcome/history/round-trips.ts';
import {type Click, isHeal, stepsInForce, withoutUndone} from './clicks.ts';
import {type Past, withShortPauses} from './pauses.ts';

/** Returns the test's text. It expects what anybody wants of a cluster, and not what happened, so that an outage is not saved as a pass. */
export function savedTest(network: Network, past: Past): string {
	const {clicks, atMs} = withShortPauses({...past, clicks: withoutUndone(past.clicks)});
	const steps = withPlainIds(clicks).map(click => ({
		...click.step,
		at: `${roundedToUs(click.atMs)}ms`,
	}));
	const isSlowed = stepsInForce(clicks.map(({step}) => step)).some(
		({fault}) => fault === 'impairment',
	);
	const hasCluster = network.cluster !== null;
	const expected = [
		...(hasCluster ? ['withoutQuorumMax: 1s'] : []),
		...(hasCluster && isSlowed ? [`roundTripMax: ${roundTripLimitMs(network)}ms`] : []),
		...(network.workload.services.length > 0 ? ['services: running'] : []),
		...(network.workload.addresses.length > 0 ? ['addresses: held'] : []),
		'storage: usable',
	];
	return [
		`# Run it: ringproof prove ${network.name}.yaml --scenario broken-by-hand.yaml`,
		'schemaVersion: 2',
		'name: broken-by-hand',
		'title: What was broken by hand',
		`purpose: ${JSON.stringify(`Repeats what was clicked in the studio on: ${network.title}`.slice(0, 200))}`,
		'steps:',
		...[...steps, {wait: 'settled', at: `${roundedToUs(atMs)}ms`}].map(
			step => `  - ${flowMapping(step)}`,
		),
		'# Change these to what your cluster has to do. `within: 4min` adds a limit.',
		'expect:',
		...expected.map(line => `  ${line}`),
		...(hasCluster ? ['expectAfterRepair: {quorate: members}'] : []),
		'',
	].join('\n');
}

/** Numbers the faults, whose ids on the page are random. A link may still repair one that its visitor has gone back on. */
function withPlainIds(clicks: readonly Click[]): readonly Click[] {
	const ids = clicks.flatMap(({step}) => (isHeal(step) ? [] : step.id));
	const plain = (id: string): string => `fault${ids.indexOf(id) + 1}`;
	return clicks
		.filter(({step}) => !isHeal(step) || ids.includes(step.heal))
		.map(({atMs, step}) => ({
			atMs,
			step: isHeal(step) ? {heal: plain(step.heal)} : {...step, id: plain(step.id)},
		}));
}

/** The values of these keys are the tool's own words; all others are written as JSON, which is YAML. */
const PLAIN_KEYS = new Set(['fault', 'wait', 'at']);

function flowMapping(step: object): string {
	const entries = Object.entries(step).map(
		([key, value]) => `${key}: ${PLAIN_KEYS.has(key) ? String(value) : JSON.stringify(value)}`,
	);
	return `{${entries.join(', ')}}`;
}
