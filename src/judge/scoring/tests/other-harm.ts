/** The harm in a test's run that no outcome covers: that of the user's containers, and of corosync.conf. */
import {inTimeOrder} from '../../../engines/interface/timeline.ts';
import {
	checksAfterRepair,
	unrecoveredWords,
} from '../../../engines/readings/containers/container-health.ts';
import {crashesIn, crashTexts} from '../../../engines/readings/containers/container-life.ts';
import {
	configTroubles,
	troubleWords,
} from '../../../engines/readings/measurements/config-answers.ts';
import {firstStepMs} from '../../../engines/readings/faults/fault-words.ts';
import type {WatchedRun} from './mentions.ts';
import type {TestHarm} from './harm.types.ts';

/** No expectation can mention a crash, because none is about a container's exit. */
export function crashes({network, run}: WatchedRun): readonly TestHarm[] {
	const all = crashesIn(run);

	return crashTexts(all, firstStepMs(network, run)).map(text => ({
		kind: 'containers',
		text,
		atMs: all[0]?.atMs ?? 0,
		size: all.length,
	}));
}

/** A service may be unhealthy while a fault lasts. Each was healthy before the first step, or the run would not have begun. */
export function unrecovered({run}: WatchedRun): readonly TestHarm[] {
	return checksAfterRepair(run)
		.filter(({isHealthy}) => !isHealthy)
		.map(check => ({
			kind: 'containers',
			text: unrecoveredWords(check),
			atMs: check.atMs,
		}));
}

/** Reports trouble with corosync.conf after the last claim about it. A refused reload keeps quorum, so nothing else would show it. */
export function configFailed({run, claims}: WatchedRun): readonly TestHarm[] {
	const marksMs = (claims.get('config') ?? []).flatMap(({mark}) => mark?.atMs ?? []);
	return configTroubles(inTimeOrder(run.events))
		.filter(({atMs}) => marksMs.every(markMs => markMs < atMs))
		.map(trouble => ({
			kind: 'config',
			text: troubleWords(trouble),
			atMs: trouble.atMs,
		}));
}
