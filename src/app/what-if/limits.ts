/** Collects what the engines cannot see of a what-if's faults, and the doubts that a test would have. */
import {capital, joined} from '../../core/text.ts';
import {FAULTS} from '../../engines/faults/index.ts';
import {listUnseen} from '../../engines/faults/_unseen.ts';
import {stallOf} from '../../engines/interface/busyness.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import {findUnwatchedHarm} from '../../engines/outcome/doubts/unwatched-harm.ts';
import {loadDoubts} from '../../judge/checks/latency/_resetting-load.ts';
import {assessRun} from '../../judge/scoring/tests/assess-run.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Asked} from './asked.types.ts';

export function findLimits({design: {network}, runs, row}: Asked) {
	const [run] = runs;
	const unseen = runs.map(each => listUnseenIn(network, each));
	const [ofEngine = []] = unseen;
	const stall = stallOf(network, run);
	const differs = row.status === 'unclear' ? [`${capital(row.reason ?? '')}.`] : [];
	const unwatched = runs.flatMap(each => assessRun(network, each).unwatched ?? []);
	const isInLab = run.evidence === 'measured';
	const mayHideQuorum =
		differs.length > 0 || loadDoubts(network, run).some(({affects}) => affects('quorate'));
	return {
		limits: [
			...(ofEngine.length === 0
				? []
				: [`The ${isInLab ? 'lab' : 'simulator'} cannot see ${joined(ofEngine, 'or')}.`]),
			...new Set(unwatched),
			...differs,
			...(run.test?.disagreements ?? []),
			...(stall === null ? [] : [`The host was overloaded (${stall}).`]),
		],
		mayHideQuorum,
		// What one engine cannot see, the other may have seen.
		mayHideHarm:
			mayHideQuorum ||
			runs.every(each => findUnwatchedHarm(network, each, []).length > 0) ||
			ofEngine.some(text => unseen.every(texts => texts.includes(text))),
	};
}

function listUnseenIn(network: Network, run: ScenarioRun): readonly string[] {
	const engine = run.evidence === 'measured' ? 'docker' : 'simulator';
	const spots = runTimeline(network, run).faults.flatMap(({fault, effects}) =>
		listUnseen(network, {...FAULTS.find(({kind}) => kind === fault), effects}, engine),
	);
	return [...new Set(spots.map(({text}) => text))];
}
