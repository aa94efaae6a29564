/** The round trips between two nodes, measured by a scenario's `rtt` probe. */
import {usage} from '../../core/errors.ts';
import {busySigns, MISSED_TUNNEL_QUEUE} from '../../engines/interface/busyness.ts';
import {ringsOf} from '../../engines/scenario/planned-probes.ts';
import {type LabTest, snapshotRun} from './lab-test.ts';
import {serverNamed} from './names.ts';
import type {RoundTripOptions, RoundTrips} from './running-lab.types.ts';

export async function measureRoundTrips(
	test: LabTest,
	names: readonly [from: string, to: string],
	options: RoundTripOptions,
): Promise<RoundTrips> {
	const {network} = test.design;
	const ends = names.map(name => serverNamed(network, name));
	const [path = 'rings'] = ringsOf(network);
	const {results = []} = await test.scenario.step({path, ...options, probe: 'rtt'});
	const pair = results
		.flatMap(result => (result.kind === 'rtt' ? result.pairs : []))
		.find(({from, to}) => ends.includes(from) && ends.includes(to));
	if (pair === undefined) {
		throw usage(
			'no-such-path',
			`The path \`${options.path ?? path}\` does not lead from ${names[0]} to ${names[1]}.`,
			'Name two different members of the cluster, or run `ping` with `exec`.',
		);
	}
	const {from: _from, to: _to, missesTunnelQueue, ...figures} = pair;
	const signs = [
		...(missesTunnelQueue === true ? [MISSED_TUNNEL_QUEUE] : []),
		...busySigns(network, await snapshotRun(test)).map(({text}) => text),
	];
	return {...figures, unreliable: signs.length === 0 ? null : signs.join('; ')};
}
