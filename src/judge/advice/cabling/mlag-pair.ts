import {groupBy} from '../../../core/group-by.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {joinSwitches} from '../../../model/edit/switches.ts';
import {isSwitch, trunksAt} from './_cabling.ts';
import type {Change, Repair} from '../_change.ts';
import {named, repair, unique} from '../_repair.ts';
import {mlagCondition} from './_other-switch.ts';
import {bondsOf} from './_bond.ts';

/** The switches of a stack restart together, those of an MLAG pair one at a time. */
export const mlagPair: Change = {
	id: 'mlag-pair',
	propose({spec}, {cause, hits}) {
		const switches = Object.entries(spec.switches ?? {});
		if (cause === 'bonds-meet-one-switch') {
			return pairUp(spec);
		}
		const stacks = [...groupBy(switches, ([, {stack}]) => stack)].filter(
			([stack, members]) =>
				members.length === 2 && hits.some(({id}) => id === `shared-risk:stack-${stack ?? ''}`),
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
			repair({
				id: 'mlag-pair',
				title: `Run ${named(names)} as an MLAG pair instead of a stack, or accept that a firmware update restarts both at once.`,
				change,
				...mlagCondition(spec),
				// The shopping list names the condition.
				weakens: null,
			}),
		];
	},
};

/** Independent switches that aggregates are spread over. */
function pairUp(spec: DesignSpec): readonly Repair[] {
	const spans = bondsOf(spec)
		.filter(({mode}) => mode !== 'active-backup')
		.map(({fars}) => unique(fars));
	const isFree = (name: string): boolean => {
		const {mlag, stack, kind} = spec.switches?.[name] ?? {};
		return isSwitch(spec, name) && (mlag ?? stack) === undefined && kind !== 'unmanaged';
	};
	const [one, other] = spans.find(span => span.length === 2 && span.every(isFree)) ?? [];
	if (one === undefined || other === undefined) {
		return [];
	}
	const change = (draft: DesignSpec): void => {
		for (const name of [one, other]) {
			Object.assign(draft.switches?.[name] ?? {}, {mlag: `${one}-pair`, keepalive: true});
		}
		if (!trunksAt(draft, one).some(({far}) => far === other)) {
			joinSwitches(draft, one, other);
		}
	};
	const title = `Run ${one} and ${other} as an MLAG pair.`;
	return [
		repair({
			id: `mlag-pair:${one}`,
			title,
			change,
			...mlagCondition(spec),
		}),
	];
}
