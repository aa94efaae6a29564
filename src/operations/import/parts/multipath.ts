/** Finds the values of multipath that are in force, from multipath.conf and the files of its conf.d on every node. */
import {groupBy} from '../../../core/group-by.ts';
import type {StackSpec} from '../../../model/design/design.types.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import type {ClusterSetting, MachineFacts} from '../facts.types.ts';
import {countOf} from '../formats/_options.ts';
import {ask} from '../notes.ts';
import {oneValue} from '../one-value.ts';
import {recordOf} from '../stated.ts';

/** The first that has a value decides (libmultipath/propsel.c). multipath's built-in table of arrays comes before `defaults`. */
const SECTIONS = ['multipaths', 'overrides', 'devices', 'defaults', 'features'];

export function multipathOf(
	{settings}: MachineFacts,
	name: string,
	notes: Notes,
): NonNullable<NonNullable<StackSpec['iscsi']>[string]['multipath']> {
	const valuesOf = (wanted: string) => inForce(settings.filter(({key}) => key === wanted));
	const timers = recordOf(['polling_interval', 'fast_io_fail_tmo'], key => [
		key,
		countOf(oneValue(`multipath’s \`${key}\``, valuesOf(key), notes)),
	]);
	return {no_path_retry: retryOf(valuesOf('no_path_retry'), name, notes), ...timers};
}

function retryOf([first, ...others]: readonly ClusterSetting[], name: string, notes: Notes) {
	const retry = first?.value === 'queue' ? 'queue' : (countOf(first?.value) ?? 'fail');
	// No file says which of several arrays or disks is this storage.
	const hasRival = others.some(({value}) => value !== first?.value);
	if (hasRival || /^(defaults|features)$/.test(first?.section ?? 'defaults')) {
		ask(
			notes,
			`Is \`no_path_retry\` of ${name} \`${retry}\`? That is assumed. ` +
				(hasRival
					? 'The files have several values; '
					: 'multipath has its own value for most arrays, which overrides `defaults`; ') +
				'`multipathd show config local` prints the one in force.',
			{
				weight: 50,
				path: ['stack', 'iscsi', name, 'multipath'],
				checks: ['hung-storage-vs-watchdog'],
			},
		);
	}
	return retry;
}

/** Returns each node's values of its deciding section. multipath reads conf.d last, in alphabetical order, and a later `defaults` or `overrides` wins. */
function inForce(settings: readonly ClusterSetting[]): readonly ClusterSetting[] {
	const byNode = groupBy(settings, ({from}) => from.file.replace(/(etc\/)?multipath[./].*$/, ''));
	return [...byNode.values()].flatMap(ofNode => {
		const section = SECTIONS.find(wanted => ofNode.some(setting => setting.section === wanted));
		const deciding = ofNode
			.filter(setting => setting.section === section)
			.toSorted((a, b) => (a.from.what < b.from.what ? -1 : Number(a.from.what > b.from.what)));
		return section === 'overrides' || section === 'defaults' ? deciding.slice(-1) : deciding;
	});
}
