/** The exit code of a search, however many machines it ran on. */
import {EXIT} from '../../core/errors.ts';
import type {Exploration} from '../../judge/scoring/exploration.schema.ts';
import {exitCodeOfUndecided} from '../../judge/scoring/pipeline.ts';
import {unsafeFinding} from '../../judge/explore/conclude/unsafe.ts';

/** Returns the exit code of the proof, or "not ready" if data is at risk or a property is violated. */
export function explorationExit(exploration: Exploration): number {
	const {verdict, undecided = []} = exploration;
	if (unsafeFinding(exploration) !== null || verdict === 'not-ready') {
		return EXIT.notReady;
	}
	return verdict === 'inconclusive' ? EXIT.inconclusive : exitCodeOfUndecided(undecided);
}
