/** A live proof repeats measured scenarios in the simulator, for the parts that no lab can run. The ids of those runs have this ending. */
export const FILL_IN_SUFFIX = '~simulated';

export const fillInOf = <Run extends {readonly id: string}>(
	{id}: Run,
	runs: readonly Run[],
): Run | undefined => runs.find(other => other.id === id + FILL_IN_SUFFIX);

export const isFillIn = ({id}: {readonly id: string}): boolean => id.endsWith(FILL_IN_SUFFIX);
