/** Settings of a tunnel's own daemon, as its kind in `src/model/overlays` recommends them. */
import {copyOf, set} from '../../../model/edit/spec.ts';
import {kindOf} from '../../../model/overlays/index.ts';
import type {Change} from '../_change.ts';

export const tunnelSettings: Change = {
	id: 'tunnel-settings',
	propose: ({spec}, {cause}) =>
		Object.entries(spec.overlays ?? {}).flatMap(([name, overlay]) =>
			(kindOf(overlay).betterSettings ?? [])
				.filter(({id, isMissing}) => isMissing(overlay) && helps(id, cause))
				.map(({id, title, costs, weakens, keys}) => ({
					id: `${id}:${name}`,
					title: title(name),
					costs,
					monthlyEur: 0,
					weakens,
					change: draft => {
						for (const [key, value] of Object.entries(keys)) {
							set(draft, {path: ['overlays', name, key], value: copyOf(value)});
						}
					},
				})),
		),
};

/** Relaying joins members that do not reach each other; the other settings are timers. */
const helps = (setting: string, cause: string): boolean =>
	(setting === 'client-to-client') === /^(cluster-forms|multicast-)/.test(cause);
