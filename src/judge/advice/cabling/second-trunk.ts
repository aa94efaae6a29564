import {joinsSites} from '../../../model/edit/routes.ts';
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {oneOrMany} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addCableLike, freeLag} from '../../../model/edit/cables.ts';
import {copyOf, entryOf, freeName, lineNames} from '../../../model/edit/spec.ts';
import {joinSwitches} from '../../../model/edit/switches.ts';
import {isOfKind, nameInId} from '../../../model/network/failure-ids.ts';
import {enableSpanningTree, isSwitch, siteOf, switchIslands, trunksAt} from './_cabling.ts';
import {type CausedLoss, isCut, isDeviceLost, listLostDevices} from '../_caused-losses.ts';
import {findUnusedTunnel} from '../../checks/_unused-tunnel.ts';
import type {Repair, RepairKind} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {listWrittenBonds} from './_bond.ts';
import {listEntries} from '../_sections.ts';
import {REPAIRS} from '../_repair-names.ts';

const SENTENCES = {
	cable: (ends: string) => `Join ${ends} by one cable.`,
	peer: (ends: string) => `Join ${ends} by two cables in one LAG.`,
	lag: (ends: string, route: string) =>
		`Add a second cable between ${ends}, ${route}, in one LAG with the first.`,
	newLag: (ends: string, route: string) =>
		`Add a second cable between ${ends}, ${route}, in one LAG with the first (fast LACP).`,
	tree: (ends: string, route: string) =>
		`Add a line between ${ends}, ${route}, with RSTP against the loop.`,
	uplink: (ends: string, route: string) => `Add a second uplink between ${ends}, ${route}.`,
};

type AddedCable = {readonly kind: keyof typeof SENTENCES; readonly ends: readonly [string, string]};

const pairsText = (added: readonly AddedCable[], separator: string): string =>
	uniq(added.map(({ends}) => formatNamesBriefly(ends))).join(separator);

const isUnmanaged = ({switches}: DesignSpec, name: string): boolean =>
	switches?.[name]?.kind === 'unmanaged';

/** Adds a cable between switches that a failure separates: beside the cable that is cut, or around the switch that is lost. */
export const secondTrunk: RepairKind = ({spec, network}, {cause, losses}) => {
	// Nobody buys a line between two homes that a tunnel joins.
	if (cause === 'cluster-forms' && findUnusedTunnel(network) !== null) {
		return [];
	}
	const ways: readonly LayCables[] = [
		draft => [
			...joinPartners(draft),
			...losses.flatMap(loss => [
				...doubleCables(draft, loss),
				...doubleUplinks(draft, loss),
				...bypassLostSwitches(draft, loss),
			]),
		],
		draft => losses.flatMap(loss => doubleLinesAtPartners(draft, loss)),
	];
	return ways.flatMap(lay => buildRepair(spec, losses, lay));
};

type LayCables = (draft: DesignSpec) => readonly AddedCable[];

function buildRepair(
	spec: DesignSpec,
	losses: readonly CausedLoss[],
	lay: LayCables,
): readonly Repair[] {
	const after = copyOf(spec);
	const added = lay(after);
	const replaced = Object.keys(spec.switches ?? {}).filter(
		name => isUnmanaged(spec, name) && !isUnmanaged(after, name),
	);
	const route = losses.some(({id}) => isOfKind(id, 'shared-risk'))
		? 'outside the shared risk'
		: 'on a route of its own';
	const sentences = [...groupBy(added, ({kind}) => kind)].map(([kind, sameKind]) =>
		SENTENCES[kind](
			pairsText(sameKind, kind === 'peer' || kind === 'cable' ? ', and ' : ', and between '),
			route,
		),
	);
	if (replaced.length > 0) {
		sentences.unshift(
			`Use ${oneOrMany(replaced, 'a managed switch', 'managed switches')} for ${formatNamesBriefly(replaced)}, since unmanaged ones make no LAG.`,
		);
	}
	const id = `${REPAIRS.secondTrunk}:${added.map(({ends}) => ends.join('–')).join('+')}`;
	return added.length === 0
		? []
		: [{id, title: sentences.join(' '), change: draft => void lay(draft)}];
}

/** Joins switches that one bond is cabled to, and that are not connected to each other. */
function joinPartners(draft: DesignSpec): readonly AddedCable[] {
	return listWrittenBonds(draft).flatMap(({farEnds: [first = '', second = '']}): AddedCable[] => {
		const islandOf = switchIslands(draft);
		if (
			!isSwitch(draft, first) ||
			!isSwitch(draft, second) ||
			islandOf(first) === islandOf(second)
		) {
			return [];
		}
		if (isUnmanaged(draft, first) || isUnmanaged(draft, second)) {
			addCableLike(draft, [first, second]);
			return [{kind: 'cable', ends: [first, second]}];
		}
		joinSwitches(draft, first, second);
		return [{kind: 'peer', ends: [first, second]}];
	});
}

function doubleCables(draft: DesignSpec, loss: CausedLoss): readonly AddedCable[] {
	const trunks = listEntries(draft.cables).filter(
		([name, {ends}]) =>
			isCut(loss, name) && ends.every(end => isSwitch(draft, end) && !isDeviceLost(loss, end)),
	);
	return trunks.flatMap(([, cable]): AddedCable[] => {
		const [first = '', second = ''] = cable.ends;
		if (trunksAt(draft, first).some(({far, name}) => far === second && !isCut(loss, name))) {
			return [];
		}
		const addedCable = addCableLike(draft, [first, second], cable);
		// An unmanaged switch makes no LAG, so the second cable would be a loop.
		for (const end of cable.ends.filter(name => isUnmanaged(draft, name))) {
			delete entryOf(draft.switches, end).kind;
		}
		const switches = cable.ends.map(end => draft.switches?.[end] ?? {});
		const leavesItToRstp =
			switches.every(({spanningTree}) => spanningTree === 'rstp') &&
			!switches.every(({mlag, stack}) => (mlag ?? stack) !== undefined);
		if (cable.lag !== undefined) {
			addedCable.lag = cable.lag;
			return [{kind: 'lag', ends: [first, second]}];
		}
		if (leavesItToRstp) {
			return [{kind: 'tree', ends: [first, second]}];
		}
		// At the slow rate, a silent cable stays in the LAG for longer than the watchdogs wait.
		const lag = {lag: freeLag(draft, `${first}-lag`), lacpRate: 'fast'} as const;
		Object.assign(cable, lag);
		Object.assign(addedCable, lag);
		return [{kind: 'newLag', ends: [first, second]}];
	});
}

/** Where a lost switch has the only line to another site, lays a second one from the other switch of its bonds. */
function doubleLinesAtPartners(draft: DesignSpec, loss: CausedLoss): readonly AddedCable[] {
	const partnerOf = (name: string): string | undefined =>
		listWrittenBonds(draft)
			.flatMap(({farEnds}) => (farEnds.includes(name) ? farEnds : []))
			.find(
				end =>
					end !== name &&
					isSwitch(draft, end) &&
					!isDeviceLost(loss, end) &&
					!joinsSites(draft, [name, end]),
			);
	return listLostDevices(loss).flatMap(name =>
		trunksAt(draft, name).flatMap(({far, cable}): AddedCable[] => {
			const [from, to = far] = [partnerOf(name), partnerOf(far)];
			const islandOf = switchIslands(
				draft,
				(_, {ends}) => !ends.some(end => isDeviceLost(loss, end)),
			);
			if (from === undefined || !joinsSites(draft, cable.ends) || islandOf(from) === islandOf(to)) {
				return [];
			}
			addCableLike(draft, [from, to], cable);
			enableSpanningTree(draft, from);
			return [{kind: 'tree', ends: [from, to]}];
		}),
	);
}

function doubleUplinks(draft: DesignSpec, {id}: CausedLoss): readonly AddedCable[] {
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

/**
 * Joins the neighbours of a lost switch, which closes a chain of sites into a ring. A switch that only joins others within its own site is
 * left to `second-switch`.
 */
function bypassLostSwitches(draft: DesignSpec, {id, after}: CausedLoss): readonly AddedCable[] {
	const dead: ReadonlySet<string> = after?.removal.devices ?? new Set();
	const cut: ReadonlySet<string> = after?.removal.cables ?? new Set();
	const oldIslandOf = switchIslands(draft);
	const edges = [...dead].flatMap(name => trunksAt(draft, name)).filter(({far}) => !dead.has(far));
	const sites = new Set(edges.map(({far}) => siteOf(draft, far)));
	const isWithinSite = (name: string): boolean =>
		sites.size < 2 || (!isOfKind(id, 'site') && sites.has(siteOf(draft, name)));
	if ([...dead].filter(name => isSwitch(draft, name)).every(isWithinSite)) {
		return [];
	}
	return edges.flatMap(({far, cable}) => {
		const islandOf = switchIslands(
			draft,
			(name, {ends}) => !cut.has(name) && !ends.some(end => dead.has(end)),
		);
		const other = edges.find(
			edge => oldIslandOf(edge.far) === oldIslandOf(far) && islandOf(edge.far) !== islandOf(far),
		);
		if (other === undefined) {
			return [];
		}
		addCableLike(draft, [far, other.far], cable);
		enableSpanningTree(draft, far);
		return [{kind: 'tree', ends: [far, other.far]}];
	});
}
