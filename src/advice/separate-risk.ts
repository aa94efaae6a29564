import type {DesignSpec} from '../design/design.types.ts';
import {freeName} from '../design/edit/spec.ts';
import {isSwitch} from './_cabling.ts';
import type {Change, Proposal} from './_change.ts';
import {named, repair} from './_repair.ts';

/** With three, none has half of the votes, or two of three monitors. */
const GROUPS = 3;

/** What shares a rack, a power feed or a duct is spread over several, each of which may still fail; or it gets a second feed. */
export const separateRisk: Change = {
	id: 'separate-risk',
	propose({spec}, {hits}) {
		const name = Object.keys(spec.sharedRisks ?? {}).find(risk =>
			hits.some(({id}) => id === `shared-risk:${risk}`),
		);
		const {devices = [], cables = [], title = name} = spec.sharedRisks?.[name ?? ''] ?? {};
		if (name === undefined || devices.length + cables.length < 2) {
			return [];
		}
		const parts = [
			...devices.filter(device => !isSwitch(spec, device)),
			...devices.filter(device => isSwitch(spec, device)),
			...cables,
		];
		const count = Math.min(GROUPS, parts.length);
		const groups = Array.from({length: count}, (_, group) =>
			parts.filter(part => parts.indexOf(part) % count === group),
		);
		const spread = repair({
			id: `separate-risk:${name}`,
			title: `Spread what shares ${title ?? name} over ${count} that fail independently: ${groups.map(named).join('; ')}.`,
			purchase: {feeds: count - 1},
			change(draft) {
				const risks = (draft.sharedRisks ??= {});
				for (const [index, group] of groups.entries()) {
					const only = (list: readonly string[]) =>
						list.some(part => group.includes(part))
							? list.filter(part => group.includes(part))
							: undefined;
					const own = index === 0 ? name : freeName(name, Object.keys(risks));
					const before = index === 0 ? risks[name] : {reliability: risks[name]?.reliability};
					risks[own] = {...before, devices: only(devices), cables: only(cables)};
				}
			},
		});
		return [spread, ...(devices.length > GROUPS ? [secondFeed(spec, name)] : [])];
	},
};

function secondFeed(spec: DesignSpec, name: string): Proposal {
	const {devices: [first = '', ...others] = [], title = name} = spec.sharedRisks?.[name] ?? {};
	return repair({
		id: `separate-risk:${name}:all`,
		title: `Make ${named(others)} independent of ${title}: a second power supply on another feed, or a place elsewhere.`,
		purchase: {feeds: others.length},
		change: draft => Object.assign(draft.sharedRisks?.[name] ?? {}, {devices: [first]}),
	});
}
