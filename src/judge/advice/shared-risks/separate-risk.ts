import {difference, intersection, isSubset} from 'es-toolkit/array';
import {intersects} from '../../../core/lists.ts';
import {oneOrMany} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {entryOf, freeName} from '../../../model/edit/spec.ts';
import {isSwitch} from '../cabling/_cabling.ts';
import type {Repair, RepairKind} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {isPowerRisk} from './_supplies.ts';
import {findFailure} from '../../../outcome/catalogue/failures.ts';
import {hasId} from '../../../core/named-items.ts';
import {REPAIRS} from '../_repair-names.ts';

/** The number of groups. With three, no group has half of the votes, or two of three monitors. */
const GROUPS = 3;

/** Spreads the parts that share a rack, a power feed or a duct over several of them. Each of those can still fail. */
export const separateRisk: RepairKind = ({spec, network}, {losses}) => {
	const name = Object.keys(spec.sharedRisks ?? {}).find(risk =>
		hasId(losses, `shared-risk:${risk}`),
	);
	const {devices = [], cables = []} = spec.sharedRisks?.[name ?? ''] ?? {};
	// The controllers of one array cannot be taken apart.
	const isArray = findFailure(network, `shared-risk:${name ?? ''}`)?.class === 'array';
	if (name === undefined || isArray || devices.length + cables.length < 2) {
		return [];
	}
	const parts = [
		...devices.filter(device => !isSwitch(spec, device)),
		...devices.filter(device => isSwitch(spec, device)),
		...cables,
	];
	return [spread(spec, name, {parts, count: Math.min(GROUPS, parts.length)})];
};

type Spreading = {readonly parts: readonly string[]; readonly count: number};

function spread(spec: DesignSpec, name: string, {parts, count}: Spreading): Repair {
	const groups = Array.from({length: count}, (_, group) =>
		parts.filter(part => parts.indexOf(part) % count === group),
	);
	return {
		id: `${REPAIRS.separateRisk}:${name}`,
		title: titleOf(spec, name, groups),
		listLeaner: () =>
			count > 2 ? [{...spread(spec, name, {parts, count: count - 1}), mustDoAsWell: true}] : [],
		change(draft) {
			const risks = (draft.sharedRisks ??= {});
			const {kind, reliability} = entryOf(risks, name);
			// The search may apply this without an earlier repair, so only the parts that it moves leave the risk.
			for (const group of groups.slice(1)) {
				const from = entryOf(risks, name);
				const only = (list: readonly string[] = []) =>
					intersects(list, group) ? intersection(list, group) : undefined;
				const without = (list: readonly string[] = []) =>
					isSubset(group, list) ? undefined : difference(list, group);
				risks[freeName(name, Object.keys(risks))] = {
					kind,
					reliability,
					devices: only(from.devices),
					cables: only(from.cables),
				};
				risks[name] = {...from, devices: without(from.devices), cables: without(from.cables)};
			}
		},
	};
}

/** What keeps the parts of a shared risk apart. */
function separationOf(spec: DesignSpec, name: string) {
	if (isPowerRisk(spec, name)) {
		return {preposition: 'on', place: 'power feed'} as const;
	}
	return (entryOf(spec.sharedRisks, name).devices ?? []).length === 0
		? ({preposition: 'in', place: 'route'} as const)
		: ({preposition: 'in', place: 'rack or room'} as const);
}

function titleOf(
	spec: DesignSpec,
	name: string,
	[stays = [], second = [], third]: readonly (readonly string[])[],
): string {
	const {kind, title = name} = entryOf(spec.sharedRisks, name);
	const {preposition, place} = separationOf(spec, name);
	const rest = third === undefined ? '' : `, and ${formatNamesBriefly(third)} to another`;
	const ifOther =
		kind === undefined && place !== 'route'
			? ` If ${name} is no rack, give it \`kind: chassis\` or \`kind: power\` under \`sharedRisks\` instead.`
			: '';
	const own = `a ${place} of ${oneOrMany(second, 'its', 'their')} own`;
	return `Leave only ${formatNamesBriefly(stays)} ${preposition} ${title}. Move ${formatNamesBriefly(second)} to ${own}${rest}.${ifOther}`;
}
