/** Copies diverge from the moment that both sides write. The simulator's daemons, which notice it after the repair, say whether they have. */
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {ofKind} from '../../../src/core/of-kind.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {runTimeline} from '../../../src/engines/interface/timeline.ts';
import {inState} from '../../../src/outcome/disruptions.ts';
import {readOutcome} from '../../../src/outcome/history/read.ts';
import {chaos} from '../../_support/chaos.ts';
import {shippedText} from '../../_support/networks.ts';
import {drbdDesign, glusterDesign} from '../../_support/workload-designs.ts';

const PAIR = shippedText('gallery/drbd-pair');
const withoutQuorum = (keys: string): string =>
	PAIR.replace('diskless: [mini], over: bond0, quorum: majority', `over: bond0${keys}`);

const partition = (node: string): string => `{fault: partition, target: 'node:${node}'}`;
const CUT_REPLICATION = ['switch1', 'switch2']
	.map(to => `{fault: cable-cut, target: 'cable:pve1-${to}'}`)
	.join(', ');
const NO_QUORUM = glusterDesign(false, 'cluster.quorum-type: none');

/** The last two figures are the earliest and the latest second after the fault at which the copies begin to diverge. */
const CASES: readonly (readonly [what: string, design: string, faults: string, ...number[]])[] = [
	['two bricks without quorum', NO_QUORUM, partition('a'), 1, 15],
	['two bricks, of which one is off', NO_QUORUM, "{fault: node-kill, target: 'node:a'}"],
	['bricks with an arbiter', glusterDesign(true), partition('a')],
	['DRBD without guests', drbdDesign(), partition('a'), 1, 15],
	['DRBD with two Primaries', withoutQuorum(', allow-two-primaries: true'), CUT_REPLICATION, 1, 15],
	['DRBD with a volume for each guest', withoutQuorum(''), CUT_REPLICATION],
	['DRBD whose guests restart on the other side', withoutQuorum(''), partition('pve1'), 100, 240],
	['DRBD with a Primary that is off', withoutQuorum(''), "{fault: node-kill, target: 'node:pve1'}"],
	['DRBD with quorum', PAIR, partition('pve1')],
];

for (const [what, design, faults, ...seconds] of CASES) {
	const [earliest = 0, latest = -1] = seconds;
	const diverges = seconds.length > 0;
	test(`${what}: the copies ${diverges ? 'diverge before the repair' : 'never diverge'}`, async t => {
		const network = loadNetwork(design, 'design.yaml');
		const {runs} = await chaos(`steps: [${faults}, {wait: 5min}]\nfailOnHarm: false`, {design});
		const [run] = runs;
		if (run === undefined) {
			return t.fail('Nothing ran.');
		}
		const {repairMs} = runTimeline(network, run);
		const startsMs = (read: ScenarioRun) =>
			inState(readOutcome(network, read).disruptions, 'diverged').map(({fromMs}) => fromMs);
		const before = startsMs({...run, events: run.events.filter(({atMs}) => atMs <= repairMs)});
		t.is(
			ofKind(run.events, 'storage').some(({state}) => state === 'split-brain'),
			diverges,
		);
		t.deepEqual(startsMs(run), before);
		t.deepEqual(
			before.map(ms => ms >= 1000 * earliest && ms <= 1000 * latest),
			diverges ? [true] : [],
			String(before),
		);
	});
}
