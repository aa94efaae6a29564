import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {joinSwitches} from '../../../model/edit/switches.ts';
import {isSwitch, trunksAt} from './_cabling.ts';
import type {RepairKind, Repair, DesignAsWritten} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {mlagCondition, isWithinReach} from './_other-switch.ts';
import {listWrittenBonds} from './_bond.ts';
import {hasId} from '../../../core/named-items.ts';
import {listEntries, setKeys} from '../_sections.ts';
import {REPAIRS} from '../_repair-names.ts';

/** Makes an MLAG pair of a stack, or of two independent switches. The switches of a stack restart together, those of a pair one at a time. */
export const mlagPair: RepairKind = (design, {cause, losses}) => {
	const {spec} = design;
	const switches = listEntries(spec.switches);
	if (cause === 'bonds-meet-one-switch') {
		return proposeNewPair(design);
	}
	const stacks = [...groupBy(switches, ([, {stack}]) => stack)].filter(
		([stack, members]) => members.length === 2 && hasId(losses, `shared-risk:stack-${stack ?? ''}`),
	);
	const names = stacks.flatMap(([, members]) => members.map(([name]) => name));
	if (names.length === 0) {
		return [];
	}
	const change = (draft: DesignSpec): void => {
		for (const settings of names.flatMap(name => draft.switches?.[name] ?? [])) {
			settings.mlag = settings.stack;
			settings.keepalive = true;
			delete settings.stack;
		}
	};
	return [
		{
			id: REPAIRS.mlagPair,
			title: `Run ${formatNamesBriefly(names)} as an MLAG pair with a keepalive instead of a stack, or accept that a firmware update restarts both at once.`,
			change,
			...mlagCondition(spec),
			// The shopping list already says that the switches need MLAG, so the drawback is dropped.
			weakens: null,
		},
	];
};

/** Pairs two independent switches that an aggregating bond, such as one with LACP, is cabled to. A pair stands at one site. */
function proposeNewPair(design: DesignAsWritten): readonly Repair[] {
	const {spec} = design;
	const spans = listWrittenBonds(spec)
		.filter(({mode}) => mode !== 'active-backup')
		.map(({farEnds}) => uniq(farEnds));
	const canBePaired = (name: string): boolean => {
		const {mlag, stack, kind} = spec.switches?.[name] ?? {};
		return isSwitch(spec, name) && (mlag ?? stack) === undefined && kind !== 'unmanaged';
	};
	const [first, second] =
		spans.find(
			span =>
				span.length === 2 &&
				span.every(canBePaired) &&
				isWithinReach(design, span[0] ?? '', span[1] ?? ''),
		) ?? [];
	if (first === undefined || second === undefined) {
		return [];
	}
	const change = (draft: DesignSpec): void => {
		for (const name of [first, second]) {
			setKeys(draft.switches?.[name], {mlag: `${first}-pair`, keepalive: true});
		}
		if (!trunksAt(draft, first).some(({far}) => far === second)) {
			joinSwitches(draft, first, second);
		}
	};
	const title = `Run ${first} and ${second} as an MLAG pair, with a keepalive between them.`;
	return [
		{
			id: `${REPAIRS.mlagPair}:${first}`,
			title,
			change,
			...mlagCondition(spec),
		},
	];
}
