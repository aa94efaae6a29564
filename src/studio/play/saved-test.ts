/** What was clicked, as a chaos test: a file that `ringproof prove --scenario` passes or fails on either engine. */
import type {Network} from '../../model/network/network.types.ts';
import type {Click} from './clicks.ts';

/** Returns the test's text. It expects what anybody wants of a cluster, and not what happened, so that an outage is not saved as a pass. */
export function savedTest(network: Network, clicks: readonly Click[]): string {
	const firstMs = clicks[0]?.atMs ?? 0;
	const steps = clicks.map(({atMs, step}) => ({...step, at: `${Math.round(atMs - firstMs)}ms`}));
	const hasCluster = network.cluster !== null;
	const expected = [
		...(hasCluster ? ['withoutQuorumMax: 1s'] : []),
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
		...[...steps, {wait: 'settled'}].map(step => `  - ${flowMapping(step)}`),
		'# Change these to what your cluster has to do. `within: 4min` adds a limit.',
		'expect:',
		...expected.map(line => `  ${line}`),
		...(hasCluster ? ['expectAfterRepair: {quorate: members}'] : []),
		'',
	].join('\n');
}

/** The values of these keys are the tool's own words; all others are written as JSON, which is YAML. */
const PLAIN_KEYS = new Set(['fault', 'wait', 'at']);

function flowMapping(step: object): string {
	const entries = Object.entries(step).map(
		([key, value]) => `${key}: ${PLAIN_KEYS.has(key) ? String(value) : JSON.stringify(value)}`,
	);
	return `{${entries.join(', ')}}`;
}
