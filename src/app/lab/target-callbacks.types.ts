/**
 * The callbacks over the list in a step's `target`, typed so that the programs of all releases compile. Some pass each entry on as a string.
 * Others test `typeof entry`, and then walk a partition's side with a further callback. An ordinary type serves only one of the two: `any`
 * leaves the further callback untyped, and nothing remains of `string` after the test.
 *
 * A conditional type over an open type parameter serves both. The compiler assigns it as the branch for an unknown `Flag`, but looks up
 * its members in the branch for the parameter's constraint. `test/fixtures/released/programs` has both kinds of program.
 */
export type TargetCallbacks = {
	map<Out>(visit: Visit<Out>, thisArg?: unknown): Out[];
	flatMap<Out>(visit: Visit<Out | readonly Out[]>, thisArg?: unknown): Out[];
	forEach(visit: Visit<void>, thisArg?: unknown): void;
};

/** `CallableFunction` lets every array fit, although its own methods take other callbacks. */
type Visit<Out> =
	| (<A extends [true], B extends [true]>(
			entry: string | Side<A, B>,
			index: number,
			all: string[],
	  ) => Out)
	| CallableFunction;

/** It can be assigned to a string, but `typeof` does not take it for one. */
type Side<A, B> = A extends [infer Flag] ? (Flag extends true ? SideMembers<B> : string) : never;

/** Within the callback, it has the members of a string and of a list. In the callback's result, it can be assigned to either. */
type SideMembers<B> = [B] extends [[infer Flag]]
	? Flag extends true
		? string & string[]
		: {slice(start?: number, end?: number): string & string[]} & Pick<string, keyof string> &
				string[]
	: never;
