import type {DesignSpec} from '../design/design.types.ts';
import {addCableLike, freeLag} from '../design/edit/cables.ts';
import {copyOf, freeName, lineNames} from '../design/edit/spec.ts';
import {joinSwitches} from '../design/edit/switches.ts';
import {
	enableSpanningTree,
	isSwitch,
	leadsAt,
	partsAdded,
	switchIslands,
	trunksAt,
} from './_cabling.ts';
import {type CausedLoss, isCut, isDead} from './_caused-losses.ts';
import type {Change} from './_change.ts';
import {named, repair} from './_repair.ts';

/** Switches that a failure separates get a cable that it leaves alone: beside the one that is cut, or around the switch that is lost. */
export const secondTrunk: Change = {
	id: 'second-trunk',
	propose({spec}, {hits}) {
		let pairs: readonly string[] = [];
		const change = (draft: DesignSpec): void => {
			pairs = [
				...joinPartners(draft),
				...hits.flatMap(hit => [
					...doubleCables(draft, hit),
					...doubleUplinks(draft, hit),
					...bypass(draft, hit),
				]),
			];
		};
		const purchase = partsAdded(spec, change);
		const isOfRisk = hits.some(({id}) => id.startsWith('shared-risk:'));
		return pairs.length === 0
			? []
			: [
					repair({
						id: `second-trunk:${pairs.join('+')}`,
						title: `Add a cable on a route of its own for ${named(pairs)}${isOfRisk ? ', outside the shared risk' : ''}, with LACP or RSTP against the loop.`,
						purchase,
						change,
					}),
				];
	},
};

/** Switches that share bonds or an MLAG pair and have no cable between them. */
function joinPartners(draft: DesignSpec): readonly string[] {
	const pairs = Object.entries(draft.servers).flatMap(([server, {interfaces}]) =>
		Object.values(interfaces)
			.filter(({kind}) => kind === 'bond')
			.map(({ports = []}) =>
				ports.flatMap(card => leadsAt(draft, `${server}.${card}`).map(({far}) => far)),
			),
	);
	return pairs.flatMap(([one = '', other = '']) => {
		const islandOf = switchIslands(draft);
		if (!isSwitch(draft, one) || !isSwitch(draft, other) || islandOf(one) === islandOf(other)) {
			return [];
		}
		joinSwitches(draft, one, other);
		return [`${one}–${other}`];
	});
}

function doubleCables(draft: DesignSpec, hit: CausedLoss): readonly string[] {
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
		return [`${one}–${other}`];
	});
}

function doubleUplinks(draft: DesignSpec, {id}: CausedLoss): readonly string[] {
	const name = id.replace(/^uplink:/, '');
	const uplink = draft.uplinks?.[name];
	if (uplink === undefined || !isSwitch(draft, uplink.from)) {
		return [];
	}
	const from = trunksAt(draft, uplink.from)[0]?.far ?? uplink.from;
	(draft.uplinks ??= {})[freeName(name, lineNames(draft))] = {
		...copyOf(uplink),
		from,
	};
	return [`${from}–${uplink.to}`];
}

function bypass(draft: DesignSpec, {after}: CausedLoss): readonly string[] {
	const dead: ReadonlySet<string> = after?.removal.devices ?? new Set();
	const cut: ReadonlySet<string> = after?.removal.cables ?? new Set();
	const before = switchIslands(draft);
	const edges = [...dead].flatMap(name => trunksAt(draft, name)).filter(({far}) => !dead.has(far));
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
		return [`${far}–${other.far}`];
	});
}
