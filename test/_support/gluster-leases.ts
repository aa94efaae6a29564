/** What becomes of a leased guest when its server is cut off from Gluster, on either engine. */
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {cableId} from '../../src/core/ids.ts';
import type {Engine, EngineOptions} from '../../src/engines/interface/engine.types.ts';
import type {HistoryEvent} from '../../src/engines/interface/history.types.ts';
import {followWorkload, isWorkloadHealthy} from '../../src/engines/interface/workload-state.ts';
import {glusterLeasesDesign} from './workload-designs.ts';

/** Far beyond the 76 s after which a lease moves. */
const WAIT_MS_MAX = 240_000;

/** With an arbiter the guest moves. Two copies without quorum let it run twice. After the repair, one server has it. */
export const EXPECTED = {
	arbiter: {started: 'met', ranOnOther: 'met', ranTwice: false, recovered: 'met'},
	twoCopies: {started: 'met', ranOnOther: 'met', ranTwice: true, recovered: 'met'},
};

export async function cutOffHolder(
	createEngine: (options: EngineOptions) => Engine,
	volume: keyof typeof EXPECTED,
) {
	const network = loadNetwork(glusterLeasesDesign(volume === 'arbiter'), 'leases.yaml');
	const engine = createEngine({network, seed: 1, onProgress: () => undefined});
	const workload = followWorkload();
	const until = (holds: (history: readonly HistoryEvent[]) => boolean) =>
		engine.waitFor({title: 'the next state', holds}, WAIT_MS_MAX);
	const isWhole = (history: readonly HistoryEvent[]) =>
		isWorkloadHealthy(network, workload.read(history));
	try {
		await engine.up();
		const started = await until(isWhole);
		await engine.apply('cut', [
			{kind: 'cut', cable: cableId('c-a'), direction: 'both', mode: 'silent'},
		]);
		const ranOnOther = await until(history => holdersIn(history).at(-1)?.includes('b') === true);
		await engine.heal('cut');
		const recovered = await until(isWhole);
		return {started, ranOnOther, ranTwice: holdersIn(engine.history()).includes('a b'), recovered};
	} finally {
		await engine.down();
	}
}

/** The servers that ran the guest, at each change. */
function holdersIn(history: readonly HistoryEvent[]): readonly string[] {
	const workload = followWorkload();
	return history
		.filter(({kind}) => kind === 'holder')
		.map(event => [...(workload.see(event).holders.get('lease:vm') ?? [])].sort().join(' '));
}
