/** What a step that rebuilds storage says about the data on it. A design does not tell whether its cluster runs already. */
export const DATA_MOVES = 'Any data that is there has to move, so back it up first.';
