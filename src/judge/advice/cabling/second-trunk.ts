import {groupBy} from '../../../core/group-by.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addCableLike, freeLag} from '../../../model/edit/cables.ts';
import {copyOf, freeName, lineNames} from '../../../model/edit/spec.ts';
import {joinSwitches} from '../../../model/edit/switches.ts';
import {isOfKind, nameInId} from '../../../model/network/failure-ids.ts';
import {enableSpanningTree, isSwitch, siteOf, switchIslands, trunksAt} from './_cabling.ts';
import {type CausedLoss, isCut, isDead} from '../_caused-losses.ts';
import {unusedTunnel} from '../../checks/_unused-tunnel.ts';
import type {Change} from '../_change.ts';
import {named, repair, unique} from '../_repair.ts';
import {bondsOf} from './_bond.ts';

const SENTENCES = {
	peer: (ends: string) => `Join ${ends} by two cables in one LAG.`,
	lag: (ends: string, route: string) =>
		`Add a second cable between ${ends}, ${route}, in one LAG with the first.`,
	tree: (ends: string, route: string) =>
		`Add a line between ${ends}, ${route}, with RSTP against the loop.`,
	uplink: (ends: string, route: string) => `Add a second uplink between ${ends}, ${route}.`,
};

type Added = {readonly kind: keyof typeof SENTENCES; readonly ends: readonly [string, string]};

const pairsText = (added: readonly Added[], separator: string): string =>
	unique(added.map(({ends}) => named(ends))).join(separator);

/** Switches that a failure separates get a cable that it leaves alone: beside the one that is cut, or around the switch that is lost. */
export const secondTrunk: Change = {
	id: 'second-trunk',
	propose({spec, network}, {cause, hits}) {
		// Nobody buys a line between two homes that a tunnel joins.
		if (cause === 'cluster-forms' && unusedTunnel(network) !== null) {
			return [];
		}
		let added: readonly Added[] = [];
		const change = (draft: DesignSpec): void => {
			added = [
				...joinPartners(draft),
				...hits.flatMap(hit => [
					...doubleCables(draft, hit),
					...doubleUplinks(draft, hit),
					...bypass(draft, hit),
				]),
			];
		};
		change(copyOf(spec));
		const route = hits.some(({id}) => isOfKind(id, 'shared-risk'))
			? 'outside the shared risk'
			: 'on a route of its own';
		const sentences = [...groupBy(added, ({kind}) => kind)].map(([kind, own]) =>
			SENTENCES[kind](pairsText(own, kind === 'peer' ? ', and ' : ', and between '), route),
		);
		const id = `second-trunk:${added.map(({ends}) => ends.join('–')).join('+')}`;
		return added.length === 0 ? [] : [repair({id, title: sentences.join(' '), change})];
	},
};

/** Switches that share bonds or an MLAG pair and have no cable between them. */
function joinPartners(draft: DesignSpec): readonly Added[] {
	return bondsOf(draft).flatMap(({fars: [one = '', other = '']}) => {
		const islandOf = switchIslands(draft);
		if (!isSwitch(draft, one) || !isSwitch(draft, other) || islandOf(one) === islandOf(other)) {
			return [];
		}
		joinSwitches(draft, one, other);
		return [{kind: 'peer', ends: [one, other]}];
	});
}

function doubleCables(draft: DesignSpec, hit: CausedLoss): readonly Added[] {
	const trunks = Object.entries(draft.cables ?? {}).filter(
		([name, {ends}]) =>
			isCut(hit, name) && ends.every(end => isSwitch(draft, end) && !isDead(hit, end)),
	);
	return trunks.flatMap(([, cable]) => {
		const [one = '', other = ''] = cable.ends;
		if (trunksAt(draft, one).some(({far, name}) => far === other && !isCut(hit, name))) {
			return [];
		}
		const second = addCableLike(draft, [one, other], cable);
		const switches = cable.ends.map(end => draft.switches?.[end] ?? {});
		const isLeftToTree =
			switches.every(({spanningTree}) => spanningTree === 'rstp') &&
			!switches.every(({mlag, stack}) => (mlag ?? stack) !== undefined);
		if (cable.lag !== undefined || !isLeftToTree) {
			cable.lag ??= freeLag(draft, `${one}-lag`);
			second.lag = cable.lag;
		}
		return [{kind: second.lag === undefined ? 'tree' : 'lag', ends: [one, other]}];
	});
}

function doubleUplinks(draft: DesignSpec, {id}: CausedLoss): readonly Added[] {
	const name = nameInId({id});
	const uplink = isOfKind(id, 'uplink') ? draft.uplinks?.[name] : undefined;
	if (uplink === undefined || !isSwitch(draft, uplink.from)) {
		return [];
	}
	const from = trunksAt(draft, uplink.from)[0]?.far ?? uplink.from;
	(draft.uplinks ??= {})[freeName(name, lineNames(draft))] = {
		...copyOf(uplink),
		from,
	};
	return [{kind: 'uplink', ends: [from, uplink.to]}];
}

/** Closes a ring of sites. A switch that joins others within one site is a spine, and gets a second spine instead. */
function bypass(draft: DesignSpec, {id, after}: CausedLoss): readonly Added[] {
	const dead: ReadonlySet<string> = after?.removal.devices ?? new Set();
	const cut: ReadonlySet<string> = after?.removal.cables ?? new Set();
	const before = switchIslands(draft);
	const edges = [...dead].flatMap(name => trunksAt(draft, name)).filter(({far}) => !dead.has(far));
	const sites = new Set(edges.map(({far}) => siteOf(draft, far)));
	const isSpine = (name: string): boolean =>
		sites.size < 2 || (!isOfKind(id, 'site') && sites.has(siteOf(draft, name)));
	if ([...dead].filter(name => isSwitch(draft, name)).every(isSpine)) {
		return [];
	}
	return edges.flatMap(({far, cable}) => {
		const islandOf = switchIslands(
			draft,
			(name, {ends}) => !cut.has(name) && !ends.some(end => dead.has(end)),
		);
		const other = edges.find(
			edge => before(edge.far) === before(far) && islandOf(edge.far) !== islandOf(far),
		);
		if (other === undefined) {
			return [];
		}
		addCableLike(draft, [far, other.far], cable);
		enableSpanningTree(draft, far);
		return [{kind: 'tree', ends: [far, other.far]}];
	});
}
