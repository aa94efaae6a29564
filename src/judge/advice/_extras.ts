/** What a repair buys that is no device or cable of the design. It goes under the design's `extras`, so that the order lists it. */
import type {DesignSpec} from '../../model/design/design.types.ts';
import type {PartToBuy} from './_purchase.ts';

const EXTRAS = {
	'router-cable': {kind: 'cables', title: 'Cable to the users’ router'},
	'bmc-cable': {kind: 'cables', title: 'Cable to a BMC'},
	'firewall-line': {kind: 'uplinks', title: 'Line to a provider for the second firewall'},
	'power-feed': {kind: 'powerFeeds', title: 'UPS or circuit'},
	pdu: {kind: 'pdus', title: 'Switched PDU'},
	'zfs-disks': {kind: 'pools', title: 'Set of disks for a ZFS pool'},
} as const satisfies Record<string, Pick<PartToBuy, 'kind'> & {title: string}>;

type ExtraName = keyof typeof EXTRAS;

export type Extras = Readonly<Partial<Record<ExtraName, number>>>;

const listWanted = (extras: Extras = {}) =>
	(Object.keys(EXTRAS) as ExtraName[])
		.map(name => ({name, ...EXTRAS[name], count: extras[name] ?? 0}))
		.filter(({count}) => count > 0);

export function addExtras(draft: DesignSpec, extras: Extras | undefined): void {
	for (const {name, title, count} of listWanted(extras)) {
		const present = draft.extras?.[name];
		const presentCount = present === undefined ? 0 : (present.count ?? 1);
		(draft.extras ??= {})[name] = {title, ...present, count: presentCount + count};
	}
}

export const listExtraParts = (extras: Extras | undefined): readonly PartToBuy[] =>
	listWanted(extras).map(({kind, count}) => ({kind, count}));
