/** Makes a repair's title name each option that it deletes, so that an owner who follows the words ends up with the configuration that was tried. */
import {uniq} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {listEntries} from '../_sections.ts';

/** Returns the sentence for the options that an edit deletes and its title does not name. */
export function describeRemovedOptions(
	before: DesignSpec,
	after: DesignSpec,
	namedOptions: readonly string[] = [],
): string | null {
	const kept = optionsOf(after);
	const removed = [...optionsOf(before)].flatMap(([section, options]) =>
		options.filter(
			option => !namedOptions.includes(option) && kept.get(section)?.includes(option) === false,
		),
	);
	const names = uniq(removed.map(option => `\`${option}\``));
	return names.length === 0 ? null : `Remove ${joined(names)}.`;
}

/** The daemons' own options that the design sets, by section. A volume that is given up takes its section along. */
function optionsOf({stack}: DesignSpec): ReadonlyMap<string, readonly string[]> {
	const {corosync, fencing, gluster} = stack;
	return new Map([
		['quorum', keysOf({...corosync?.quorum, device: undefined})],
		['totem', keysOf(corosync?.totem)],
		['fencing', keysOf(fencing).filter(key => /^(pcmk_|stonith-|SBD_)/.test(key))],
		...listEntries(gluster?.volumes).map(
			([name, {options}]) => [`volume ${name}`, keysOf(options)] as const,
		),
	]);
}

const keysOf = (section: object = {}): readonly string[] =>
	Object.entries(section).flatMap(([key, value]) => (value === undefined ? [] : key));
