/** Whether a cluster has finished reacting to its faults. A `restless` one never does: it keeps re-forming, or resetting nodes. */
export type Rest = 'under-way' | 'settled' | 'restless';

/** The topic of the notes that say so. Each fault and each repair ends a rest without one. */
export const REST_TOPIC = 'rest';
