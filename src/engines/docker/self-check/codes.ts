/** The error codes of the lab's checks of itself. They stand alone, so that a caller can know them without loading Docker's client. */

/** A path is silent in the lab, and works in the forecast. Either may be wrong, so the simulator must not answer in the lab's place. */
export const ENGINES_DISAGREE = 'engines-disagree';

/** The host cannot run this lab. The simulator's answer stands, unless a live scenario has finished. */
export const LAB_TOO_LARGE = 'lab-too-large';

/** Accompanies `LAB_TOO_LARGE` if a live scenario has finished. */
export const LAB_HAS_RUNS = 'lab-has-runs';
