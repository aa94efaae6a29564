/** The services of Ceph that no design has, such as CephFS. They are named, since guests may depend on them. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {noteDropped, noteMinor, type Notes} from '../../../model/draft/import-notes.ts';
import type {MachineFacts, Origin} from '../facts.types.ts';

export type OtherCephService = {
	/** For a sentence: `CephFS`. */
	readonly title: string;
	/** The hosts of its daemons. The list is empty if no file names them. */
	readonly hosts: readonly string[];
	/** Whether another daemon could take over, or `null` if no file says so. */
	readonly hasSpare: boolean | null;
	readonly from: Origin;
};

const TITLES = new Map([
	['mds', 'CephFS'],
	['rgw', 'Ceph’s object gateway'],
]);

export function otherCephServicesOf(facts: MachineFacts): readonly OtherCephService[] {
	const mounted = facts.storages
		.filter(storage => storage.type === 'cephfs')
		.map(({from}): MachineFacts['otherCephServices'][number] => ({name: 'mds', from}));
	const byName = groupBy([...facts.otherCephServices, ...mounted], service => service.name);
	return [...byName].map(([name, mentions]) => {
		const hosts = uniq(mentions.flatMap(mention => mention.host ?? []));
		const spares = mentions.flatMap(mention => mention.hasSpare ?? []);
		return {
			title: TITLES.get(name) ?? `Ceph’s ${name} service`,
			hosts,
			hasSpare:
				spares.length > 0 ? !spares.includes(false) : hosts.length > 0 ? hosts.length > 1 : null,
			from: mentions[0].from,
		};
	});
}

export function reportOtherCephServices(facts: MachineFacts, notes: Notes): void {
	for (const {title, hasSpare, from} of otherCephServicesOf(facts)) {
		if (hasSpare === false) {
			noteDropped(
				notes,
				`${title} is not modelled, and has no standby. Its clients hang while the node of its daemon is down.`,
				{from},
			);
		} else {
			noteMinor(notes, `${title} is not modelled.`, from);
		}
	}
}
