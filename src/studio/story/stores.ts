/** Reports whether shared storage is writable, when the first server gains access or the last one loses it. */
import {NAMED_KINDS, WRITTEN_KINDS} from '../../model/design/storage.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import {followWorkload, usableStores} from '../../engines/interface/workload-state.ts';
import type {Network} from '../../model/network/network.types.ts';
import {CEPH_POOL} from '../../model/network/queries/ceph-pool.ts';
import type {StorySentence} from './line.types.ts';
import type {SourceId} from './sources.ts';
import {namedOrCounted} from './words.ts';

export function followStores(network: Network): (event: HistoryEvent) => readonly StorySentence[] {
	const workload = followWorkload();
	/** The last reported state of each store. */
	const reportedStates = new Map<string, 'open' | 'closed' | 'split-brain'>();
	return event => {
		const seen = workload.see(event);
		if (event.kind !== 'storage') {
			return [];
		}
		const store = event.store === CEPH_POOL ? 'ceph' : event.store;
		const views = [...(usableStores(seen).get(store)?.values() ?? [])];
		const state = views.some(view => view.state === 'split-brain')
			? 'split-brain'
			: views.some(view => view.state === 'available')
				? 'open'
				: 'closed';
		const before = reportedStates.get(store) ?? 'open';
		reportedStates.set(store, state);
		return state === before ? [] : [sentenceOf(network, event, state)];
	};
}

function sentenceOf(
	network: Network,
	{store, members}: HistoryEvent & {readonly kind: 'storage'},
	state: 'open' | 'closed' | 'split-brain',
): StorySentence {
	const [kind = '', name = ''] = store.split(':');
	const source: SourceId | null = kind === 'ceph' ? 'ceph' : kind === 'gluster' ? 'gluster' : null;
	const title = titleOf(kind, name);
	switch (state) {
		case 'open': {
			const all = members.length > 1 ? `, with ${namedOrCounted(members)}` : '';
			return {text: `${title} takes writes again${all}.`, tone: 'good', source};
		}
		case 'closed':
			return {
				text:
					`${title} takes no writes${
						kind === 'ceph' && network.workload.ceph !== null
							? store === CEPH_POOL
								? ' until the OSDs that do not answer are marked down'
								: ' until a majority of its monitors agrees who is left'
							: ''
					}. ` + 'Guests wait for their disks.',
				tone: 'bad',
				source,
			};
		case 'split-brain':
			return {
				text: `${title} has copies that differ, with no way to tell which is correct: split brain.`,
				tone: 'bad',
				source,
			};
	}
}

function titleOf(kind: string, name: string): string {
	if (kind === 'sanlock') {
		return 'The lockspace of sanlock';
	}
	const named = NAMED_KINDS.find(namedKind => namedKind === kind);
	return named === undefined ? 'Ceph' : `The ${WRITTEN_KINDS[named].noun} “${name}”`;
}
