import {difference, uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {deviceOfEnd, writtenNodes} from '../../../model/edit/spec.ts';
import {isSwitch, type CabledNic, plugsOf, switchIslands} from './_cabling.ts';
import {listLostDevices} from '../_caused-losses.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {
	correctionAsRepair,
	isPlacedApart,
	findNodeCorrections,
} from '../misconfigurations/_corrections.ts';
import {isWithinReach, replug} from './_other-switch.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {REPAIRS} from '../_repair-names.ts';

type Move = {readonly plug: CabledNic; readonly to: string};

const SERVERS_MAX = 3;

/**
 * Moves cables that are in the wrong controller or switch, such as those of nodes that are cabled unlike the others, or the
 * only cable of a QDevice or firewall.
 */
export const moveCables: RepairKind = (design, {losses}) => {
	const {spec} = design;
	const lost = uniq(losses.flatMap(listLostDevices)).filter(id => isSwitch(spec, id));
	return [
		...proposeControllerSwap(spec),
		...(lost.length === 0
			? []
			: [...proposeCablingLikeOtherNodes(design), ...proposeMoveOffLostSwitch(design, lost)]),
	];
};

/** Swaps a cable between two nodes that each have all their direct cables in one controller of an array. */
function proposeControllerSwap(spec: DesignSpec): readonly Repair[] {
	const moves = Object.values(spec.arrays ?? {}).flatMap(({controllers}) => {
		const lopsided = writtenNodes(spec)
			.map(node =>
				plugsOf(spec, node).filter(({far}) => Object.hasOwn(controllers, deviceOfEnd(far))),
			)
			.filter(
				plugs => plugs.length > 1 && uniq(plugs.map(({far}) => deviceOfEnd(far))).length === 1,
			)
			.flatMap(plugs => plugs.slice(-1));
		const [onFirstController = [], onSecondController = []] = groupBy(lopsided, ({far}) =>
			deviceOfEnd(far),
		).values();
		return onFirstController.flatMap((plug, index) => {
			const other = onSecondController[index];
			return other === undefined
				? []
				: [
						{plug, to: other.far},
						{plug: other, to: plug.far},
					];
		});
	});
	return moves.length === 0
		? []
		: [buildMoveRepair(moves, ', so that each reaches both controllers')];
}

/**
 * Proposes to cable the nodes that differ (`odd`) like the others (`models`). Nodes with one cable each are not moved if they are the majority, since that
 * would only move the weak point.
 */
const proposeCablingLikeOtherNodes = (design: DesignAsWritten): readonly Repair[] =>
	findNodeCorrections(design)
		.filter(({setting}) => setting === 'switch')
		.filter(
			candidate => candidate.models[0]?.plugs.length === 1 || !isPlacedApart(design, candidate),
		)
		.filter(
			({odd, models}) =>
				models.length >= odd.length || plugsOf(design.spec, models[0]?.server ?? '').length > 1,
		)
		.map(correction => correctionAsRepair(REPAIRS.moveCables, correction));

/** For each server that is not a node and has only one cable to a switch, a lost one, proposes to move that cable to a connected switch. */
function proposeMoveOffLostSwitch(
	design: DesignAsWritten,
	lost: readonly string[],
): readonly Repair[] {
	const {spec} = design;
	const islandOf = switchIslands(spec);
	const nodes = writtenNodes(spec);
	return difference(Object.keys(spec.servers), nodes)
		.map(server => plugsOf(spec, server).filter(({far}) => isSwitch(spec, far)))
		.flatMap(plugs => (plugs.length === 1 ? plugs : []))
		.filter(({far}) => lost.includes(far))
		.slice(-SERVERS_MAX)
		.toReversed()
		.flatMap(plug => {
			const to = Object.keys(spec.switches ?? {}).find(
				name =>
					name !== plug.far &&
					islandOf(name) === islandOf(plug.far) &&
					isWithinReach(design, plug.far, name),
			);
			return to === undefined ? [] : [buildMoveRepair([{plug, to}], '')];
		});
}

function buildMoveRepair(moves: readonly Move[], ending: string): Repair {
	const byNic = [...groupBy(moves, ({plug, to}) => `${plug.nic} ${to}`).values()].map(nicMoves => ({
		nic: nicMoves[0].plug.nic,
		where: `of ${formatNamesBriefly(nicMoves.map(({plug}) => plug.server))} into ${nicMoves[0].to}`,
	}));
	const parts = [...groupBy(byNic, ({where}) => where)].map(
		([where, nics]) => `${formatNamesBriefly(nics.map(({nic}) => nic))} ${where}`,
	);
	return {
		id: `${REPAIRS.moveCables}:${uniq(moves.map(({plug}) => plug.server)).join('+')}`,
		title: `Plug ${formatNamesBriefly(parts)}${ending}.`,
		change: draft => moves.forEach(({plug, to}) => replug(draft, plug, to)),
	};
}
