/** Names the spare ports that an edit takes. They are not bought, so the owner has to see that they are there, and are fast enough. */
import {groupBy} from '../../core/group-by.ts';
import {formatRateBps} from '../../core/quantity-text.ts';
import {oneOrMany} from '../../core/text.ts';
import {parseRateBps} from '../../core/units.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {spareNics} from '../../model/edit/cables.ts';
import {deviceOfEnd, nicOf} from '../../model/edit/spec.ts';
import type {DesignAsWritten} from './_change.ts';
import {portsText} from './_names.ts';
import {findInterface} from './_sections.ts';

/** Every port is taken to manage this speed. */
const GIGABIT_BPS = 1e9;

/** Returns `null` if the edit takes no spare port but `named`, which its title has already. */
export function describeSparePorts(
	{spec, network}: DesignAsWritten,
	after: DesignSpec,
	named: string | undefined,
): string | null {
	const cabled = new Set(Object.values(spec.cables ?? {}).flatMap(({ends}) => ends));
	const taken = Object.values(after.cables ?? {})
		.flatMap(({ends, rate}) =>
			ends
				.filter(end => !cabled.has(end))
				.map(end => ({server: deviceOfEnd(end), nic: nicOf(end), rate})),
		)
		.filter(({server, nic}) => nic !== named && findInterface(spec, server, nic) !== undefined)
		.filter(({server, nic}) => spareNics(spec, server).includes(nic));
	const clauses = [...groupBy(taken, ({rate}) => parseRateBps(rate ?? ''))].map(
		([rateBps, ports]) =>
			portsText(network, ports) +
			(rateBps === undefined || rateBps <= GIGABIT_BPS
				? ''
				: `, which must run at ${formatRateBps(rateBps)}`),
	);
	const names = [...groupBy(taken, ({nic}) => nic)];
	return taken.length === 0
		? null
		: `This takes the spare ${oneOrMany(names, 'port', 'ports')} ${clauses.join(', and ')}.`;
}
