import {groupBy} from '../core/group-by.ts';
import type {DesignSpec} from '../design/design.types.ts';
import {poweredDevices} from '../design/edit/power.ts';
import {copyOf, nextName} from '../design/edit/spec.ts';
import type {Change, Proposal} from './_change.ts';
import {named, repair} from './_repair.ts';
import {feedsAt, kindOf, plugInto, singlyFed} from './_supplies.ts';

/** A feed that takes too much with it: one of each pair moves to another feed, and what has no stand-in gets a supply on both. */
export const secondSupply: Change = {
	id: 'second-supply',
	propose({spec}, {hits}) {
		const single = singlyFed(spec);
		const failed = [...single.keys()].filter(feed =>
			hits.some(({id}) => id === `shared-risk:${feed}`),
		);
		const [lost] = failed;
		const devices = single.get(lost ?? '') ?? [];
		if (lost === undefined || devices.length === 0) {
			return [];
		}
		const {site} = poweredDevices(spec).get(devices[0] ?? '') ?? {};
		const isDeclared = (feed: string): boolean => Object.hasOwn(spec.power ?? {}, feed);
		const present = feedsAt(spec, site).find(
			feed => feed !== lost && isDeclared(feed) === isDeclared(lost),
		);
		const other = present ?? nextName(lost, Object.keys({...spec.power, ...spec.sharedRisks}));
		const moved = secondsOfPairs(spec, {devices, onOther: single.get(other) ?? []});
		const plan = {lost, other, isNew: present === undefined, moved};
		const fed = [...devices, ...(single.get(other) ?? [])];
		const isServer = (device: string): boolean =>
			!['switch', 'firewall', 'arbiter'].includes(kindOf(spec, device));
		// Equal machines stay equal, whichever of the two feeds they are on.
		const alike = (some: readonly string[]): readonly string[] =>
			fed.filter(device => some.some(one => kindOf(spec, one) === kindOf(spec, device)));
		const servers = alike(devices.filter(isServer));
		const kindsOnOther = (single.get(other) ?? []).map(device => kindOf(spec, device));
		const alone = devices.filter(device => !kindsOnOther.includes(kindOf(spec, device)));
		const rest = alone.length > 0 ? alone : alike(devices);
		return [
			...(moved.length > 0 ? [rewire(spec, {...plan, dual: []})] : []),
			...(servers.length > 0 ? [rewire(spec, {...plan, dual: servers})] : []),
			...(servers.length === 0 && moved.length === 0 ? [rewire(spec, {...plan, dual: rest})] : []),
		];
	},
};

/** Every second switch and firewall, where the other feed has none of their kind. */
function secondsOfPairs(
	spec: DesignSpec,
	{devices, onOther}: Readonly<Record<'devices' | 'onOther', readonly string[]>>,
): readonly string[] {
	return [...groupBy(devices, device => kindOf(spec, device))]
		.filter(([kind]) => kind === 'switch' || kind === 'firewall')
		.filter(([kind]) => !onOther.some(device => kindOf(spec, device) === kind))
		.flatMap(([, own]) => own.filter((_, index) => index % 2 === 1));
}

type Plan = {
	readonly lost: string;
	readonly other: string;
	readonly isNew: boolean;
	readonly moved: readonly string[];
	readonly dual: readonly string[];
};

function rewire(spec: DesignSpec, {lost, other, isNew, moved, dual}: Plan): Proposal {
	const sentences = [
		...(isNew ? [`Add a second power feed, ${other}, beside ${lost}.`] : []),
		...(dual.length > 0
			? [`Give ${named(dual)} two power supplies, one on ${lost} and one on ${other}.`]
			: []),
		...(moved.length > 0 ? [`Plug ${named(moved)} into ${other} instead of ${lost}.`] : []),
	];
	return repair({
		id: `second-supply:${dual[0] ?? `move-${moved.join('+')}`}`,
		title: sentences.join(' '),
		purchase: {powerFeeds: Number(isNew), supplies: dual.length},
		change(draft) {
			const feed = spec.power?.[lost];
			if (feed !== undefined) {
				(draft.power ??= {})[other] ??= copyOf({...feed, title: undefined});
			} else if (moved.length > 0) {
				const {title = lost, reliability} = spec.sharedRisks?.[lost] ?? {};
				(draft.sharedRisks ??= {})[other] ??= copyOf({title: `second ${title}`, reliability});
			}
			moved.forEach(device => plugInto(draft, device, [other]));
			dual.forEach(device => plugInto(draft, device, [lost, other]));
		},
	});
}
