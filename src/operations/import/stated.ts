/** A design has a key only where the files give it a value. */

/** A part of a design, whose optional keys may be `null` or `undefined`. */
type Unstated<Spec> = {
	readonly [Key in keyof Spec]: undefined extends Spec[Key]
		? Spec[Key] | null | undefined
		: Spec[Key];
};

/** Makes a mapping of the entries that have a value. */
export const recordOf = <Item, Value>(
	items: readonly Item[],
	entryOf: (item: Item) => readonly [string, Value | null | undefined],
): Record<string, Value> =>
	Object.fromEntries(
		items.map(entryOf).filter((entry): entry is [string, Value] => (entry[1] ?? null) !== null),
	);

/** Leaves out the keys without a value. */
export const stated = <Spec extends object>(values: NoInfer<Unstated<Spec>>): Spec =>
	recordOf(Object.entries(values), entry => entry) as Spec;

export const unlessEmpty = <Values extends object>(values: Values): Values | null =>
	Object.keys(values).length === 0 ? null : values;

/** Returns the text if it is one of the choices. */
export const oneOf = <const Choice extends string>(
	choices: readonly Choice[],
	text: string | null | undefined,
): Choice | undefined => choices.find(choice => choice === text);

/** Writes a count of seconds as a duration. */
export const inSeconds = (count: number | null): `${number}s` | null =>
	count === null ? null : `${count}s`;
