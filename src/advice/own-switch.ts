import type {DesignSpec} from '../design/design.types.ts';
import {copyOf, devicesOf, nextName} from '../design/edit/spec.ts';
import type {PortRef} from '../network/network.types.ts';
import {portKey} from '../network/queries/lookup.ts';
import {findStore} from '../workload/storage/index.ts';
import {cardsBeneath, leadsAt} from './_cabling.ts';
import type {Change, DesignAsWritten, Proposal} from './_change.ts';
import {named, repair, unique} from './_repair.ts';

/** Two corosync links or two paths to a disk that end at one switch: the cables of the second move to another. */
export const ownSwitch: Change = {
	id: 'own-switch',
	propose: (design, {hits}) =>
		hits
			.filter(({id, store}) => id.startsWith('switch:') && store !== 'ceph')
			.slice(0, 1)
			.flatMap(({id, store}) => moveLastPath(design, id.replace('switch:', ''), store)),
};

function moveLastPath(
	{spec, network}: DesignAsWritten,
	old: string,
	store: string | null,
): readonly Proposal[] {
	const paths: readonly (readonly PortRef[])[] =
		(store === null
			? network.cluster?.rings.map(({addresses}) => addresses)
			: findStore(network, store)?.networks) ?? [];
	const [first, ...others] = paths.map(path =>
		unique(path.flatMap(end => cardsBeneath(network, end)).map(portKey)),
	);
	const moved = others.at(-1) ?? [];
	const isOnIt = (card: string): boolean =>
		leadsAt(spec, card)[0]?.far === old && first?.includes(card) === false;
	if (moved.length === 0 || !moved.every(isOnIt)) {
		return [];
	}
	const name = nextName(old, devicesOf(spec));
	const change = (draft: DesignSpec): void => {
		const {site, kind, mtu} = spec.switches?.[old] ?? {};
		(draft.switches ??= {})[name] = copyOf({site, kind, mtu});
		for (const {cable} of moved.flatMap(card => leadsAt(draft, card))) {
			cable.ends = cable.ends.map(end => (end === old ? name : end));
		}
	};
	const what = store === null ? 'the second corosync link' : `the second path to ${store}`;
	const cards = named(moved.map(card => card.slice(card.indexOf('.') + 1)));
	const title = `Move ${what} (${cards}) from ${old} to a switch of its own, ${name}.`;
	return [
		repair({id: `own-switch:${store ?? 'corosync'}`, title, purchase: {switches: 1}, change}),
	];
}
