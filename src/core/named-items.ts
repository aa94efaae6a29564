/** Reads lists of things by the fields that most of them have, such as an id or a name. */
type With<Key extends string, Value> = Readonly<Record<Key, Value>>;

export const toIds = <Id>(items: readonly With<'id', Id>[]): Id[] => items.map(({id}) => id);

export const toNames = <Name>(items: readonly With<'name', Name>[]): Name[] =>
	items.map(({name}) => name);

export const toDevices = <Device>(items: readonly With<'device', Device>[]): Device[] =>
	items.map(({device}) => device);

export const toServers = <Server>(items: readonly With<'server', Server>[]): Server[] =>
	items.map(({server}) => server);

export const toTitles = <Title>(items: readonly With<'title', Title>[]): Title[] =>
	items.map(({title}) => title);

export const toTexts = <Text>(items: readonly With<'text', Text>[]): Text[] =>
	items.map(({text}) => text);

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
