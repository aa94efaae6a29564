/** Settings of a tunnel's own daemon, as its kind in `src/model/overlays` recommends them. */
import {copyOf, applySetting} from '../../../model/edit/spec.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {broadcastRelays} from '../../../model/network/queries/broadcast-relays.ts';
import {overlayKindOf} from '../../../model/overlays/index.ts';
import type {RepairKind} from '../_change.ts';
import {listEntries} from '../_sections.ts';

export const tunnelSettings: RepairKind = ({spec, network}, {cause}) =>
	listEntries(spec.overlays).flatMap(([name, overlay]) =>
		(overlayKindOf(overlay).betterSettings ?? [])
			.map(setting => (relaysCarp(network, name) ? {...setting, ...setting.forCarp} : setting))
			.filter(({id, isMissing}) => isMissing(overlay) && helps(id, cause))
			.map(({id, title, costs, weakens, keys}) => ({
				id: `${id}:${name}`,
				title: title(name),
				costs,
				weakens,
				change: draft => {
					for (const [key, value] of Object.entries(keys)) {
						applySetting(draft, {path: ['overlays', name, key], value: copyOf(value)});
					}
				},
			})),
	);

/**
 * Whether this tunnel relays CARP, which needs other timers. It depends on the design and not on the finding, so that no step undoes the
 * timers of another.
 */
const relaysCarp = (network: Network, name: string): boolean =>
	network.workload.addresses
		.filter(({kind}) => kind === 'ucarp')
		.flatMap(({holders}) => broadcastRelays(network, holders))
		.some(({overlay}) => overlay.id === name);

/**
 * Whether a setting helps against a cause. `client-to-client` helps where members do not reach each other, and the other settings, which are
 * timers, everywhere else.
 */
const helps = (setting: string, cause: string): boolean =>
	(setting === 'client-to-client') === /^(cluster-forms|multicast-)/.test(cause);
