/** The one word for each state of a disruption. It can follow “is” or “was”, or stand alone in a picture or a timeline. */
import type {Disruption} from '../outcome.types.ts';

export const STATE_WORDS: Readonly<Record<Disruption['state'], string>> = {
	off: 'off',
	frozen: 'frozen',
	'without-quorum': 'without quorum',
	reset: 'reset',
	overfilled: 'short of memory',
	stalled: 'stalled',
	'split-brain': 'split',
	failed: 'failing writes',
	diverged: 'split into copies that diverge',
	unheld: 'held by nobody',
	'held-twice': 'held twice',
	paused: 'paused',
	unreachable: 'unreachable',
	down: 'down',
	'read-only': 'read-only',
	'runs-twice': 'running twice',
};

const END_WORDS: Partial<typeof STATE_WORDS> = {
	stalled: 'usable again',
	unheld: 'held again',
	unreachable: 'reachable again',
	'held-twice': 'no longer held twice',
	failed: 'no longer failing writes',
	'runs-twice': 'no longer running twice',
};

/** The words for the moment at which a state ends. */
export const describeEnd = ({state}: Disruption): string => END_WORDS[state] ?? 'running again';
