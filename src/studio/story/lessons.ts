/** What a learner needs beside an event. The outcome's cause selects a rule, and nothing here says more of the run than the outcome does. */
import {uniq} from 'es-toolkit/array';
import {capital} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {FaultSpan} from '../../engines/interface/timeline.ts';
import {effectClauses} from '../../engines/readings/faults/effect-words.ts';
import {blocksMulticast, unusedByCorosync} from '../../engines/readings/faults/harmless-faults.ts';
import {nodesText} from '../../engines/readings/words.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Cause} from '../../outcome/cause.types.ts';
import {explainCause} from '../../outcome/words/cause-text.ts';
import {type Group, isRestarted} from '../../outcome/words/disruption.ts';
import {describeMulticastUse} from './multicast-use.ts';
import {findSourceId, type SourceId} from './sources.ts';

/** `text` is empty where the event says all. */
export type Lesson = {readonly text: string; readonly source: SourceId | null};

const NONE: Lesson = {text: '', source: null};

const TWO_QUORUMS: Lesson = {
	text: 'Each side takes itself for the whole cluster. Fencing or a third vote prevents that.',
	source: 'quorum',
};

const RULES: Partial<Record<Cause['kind'], Lesson>> = {
	outvoted: {
		text: 'Without quorum, a node may change nothing. Quorum usually takes more than half of the votes.',
		source: 'quorum',
	},
	watchdog: {
		text: 'A watchdog resets a node that no longer renews its HA lock, so that none of its guests can run twice.',
		source: 'fencing',
	},
	fenced: {
		text: 'Fencing makes sure that a node has stopped, before its guests start elsewhere.',
		source: 'fencing',
	},
	'two-quorums': TWO_QUORUMS,
	'two-quorums-apart': TWO_QUORUMS,
	'copies-diverge': {
		text: 'Each side writes to its own copy, and later nothing tells which is correct.',
		source: null,
	},
	'runs-twice': {
		text: 'One node has started what another still runs, and both copies write.',
		source: 'fencing',
	},
};

export function explainBegin(network: Network, group: Group): Lesson {
	const [entry] = group;
	const {subject, state, cause, ids} = entry;
	if (subject === 'cluster' && state === 'stalled') {
		const wait = formatDurationMs(network.cluster?.totem.effectiveTokenMs ?? 0);
		const text = `The cluster takes no changes until its members agree. If the token stays away for ${wait}, they form a new membership.`;
		return {text, source: 'token'};
	}
	const store = subject === 'store' ? findSourceId(ids.join().replace(/:.*/, '')) : null;
	const source = subject === 'address' ? 'vrrp' : store;
	return RULES[cause.kind] ?? {text: describeCause(network, group), source};
}

/** It is empty unless all subjects share one. The event itself says what a guest waits for. */
function describeCause(network: Network, group: Group): string {
	const [{subject, state}] = group;
	const [reason = '', ...others] = uniq(group.map(entry => explainCause(network, entry, true)));
	return state === 'paused' || reason === '' || others.length > 0
		? ''
		: `${subject === 'address' ? '' : 'Cause: '}${reason}.`;
}

export function explainEnd(network: Network, group: Group): Lesson {
	const hosts = uniq(group.flatMap(({restartsOn}) => restartsOn ?? []));
	return group.every(isRestarted)
		? {text: `Restarted on ${nodesText(network, hosts)}.`, source: 'ha'}
		: NONE;
}

export function explainFault(network: Network, {effects}: FaultSpan): Lesson {
	if (effects.some(blocksMulticast)) {
		const corosync =
			network.cluster?.transport === 'udp' ? unusedByCorosync(network, effects) : null;
		return {
			text: describeMulticastUse(network) + (corosync === null ? '' : ` ${corosync}.`),
			source: 'multicast',
		};
	}
	if (effects.some(({kind}) => kind === 'impair')) {
		return {text: '', source: 'network'};
	}
	// The label does not say whether a cut cable keeps its link, or what a power feed takes with it.
	return effects.some(({kind}) => kind === 'cut' || kind === 'supply')
		? {text: `${capital(effectClauses(network, effects).join('; '))}.`, source: null}
		: NONE;
}
