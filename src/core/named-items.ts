/** Looks things up by the fields that most of them have: an id, and a status. */
type With<Key extends string, Value> = Readonly<Record<Key, Value>>;

export const findById = <Item extends With<'id', string>>(
	items: readonly Item[],
	wanted: string | null | undefined,
): Item | undefined => items.find(({id}) => id === wanted);

export const hasId = (items: readonly With<'id', string>[], wanted: string | undefined): boolean =>
	findById(items, wanted) !== undefined;

export const withStatus = <Item extends With<'status', string>>(
	items: readonly Item[],
	wanted: Item['status'],
): Item[] => items.filter(({status}) => status === wanted);
