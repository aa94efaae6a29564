/** Keeps the events, effects or steps of one kind, with their type. */
export const ofKind = <Item extends {readonly kind: string}, Kind extends Item['kind']>(
	items: readonly Item[],
	kind: Kind,
) => items.filter(item => item.kind === kind) as Having<Item, Kind>[];

type Having<Item, Kind> = Item extends {readonly kind: infer Own}
	? Kind extends Own
		? Own extends Kind
			? Item
			: Item & {readonly kind: Kind}
		: never
	: never;

export const hasKind = <Item extends {readonly kind: string}>(
	items: readonly Item[],
	wanted: Item['kind'],
): boolean => items.some(({kind}) => kind === wanted);
