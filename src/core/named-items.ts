/** Reads lists of things that have an id, a name or a device. */
type With<Key extends string, Value> = Readonly<Record<Key, Value>>;

export const toIds = <Id>(items: readonly With<'id', Id>[]): Id[] => items.map(({id}) => id);

export const toNames = <Name>(items: readonly With<'name', Name>[]): Name[] =>
	items.map(({name}) => name);

export const toDevices = <Device>(items: readonly With<'device', Device>[]): Device[] =>
	items.map(({device}) => device);

export const findById = <Item extends With<'id', string>>(
	items: readonly Item[],
	wanted: string | null | undefined,
): Item | undefined => items.find(({id}) => id === wanted);

export const hasId = (items: readonly With<'id', string>[], wanted: string | undefined): boolean =>
	findById(items, wanted) !== undefined;
