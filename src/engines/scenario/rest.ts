/** Notes when a cluster comes to rest, in a run that has no steps to wait for that. */
import {onNewEvents} from '../interface/events.ts';
import {hasResetLoop} from '../interface/resets.ts';
import {REST_TOPIC, type Rest} from '../interface/rest.ts';
import type {ScenarioLab} from './lab.ts';
import {patienceFor} from './patience.ts';
import {isFlapping} from './quiet.ts';

/** Returns a function to call every second or so. It does not change the run. */
export function watchRest(lab: ScenarioLab): () => Promise<void> {
	const {engine} = lab;
	const patience = patienceFor(lab.network, lab);
	let noted: Rest = 'settled';
	let faultMs = 0;
	const catchUp = onNewEvents(({kind, atMs}) => {
		if (kind === 'fault') {
			[faultMs, noted] = [atMs, 'under-way'];
		}
	});
	const isRestless = (hasNews: boolean): boolean =>
		noted === 'restless' ||
		isFlapping(engine, faultMs + patience.settleLimitMs) ||
		(hasNews && hasResetLoop(engine.history()));
	let seen = engine.history().length;
	return async () => {
		const hasNews = engine.history().length > seen;
		seen = engine.history().length;
		catchUp(engine.history());
		if (noted === 'settled' && !hasNews) {
			return;
		}
		const isQuiet = lab.temporaryMs() === 0 && (await lab.isQuiet(patience));
		const rest = isQuiet ? 'settled' : isRestless(hasNews) ? 'restless' : 'under-way';
		if (rest !== noted) {
			noted = rest;
			engine.record({kind: 'note', topic: REST_TOPIC, text: '', values: {rest}});
		}
	};
}
