/** The short name of each kind of evidence. */
import type {Evidence} from '../../engines/interface/engine.types.ts';

export const EVIDENCE_TAGS: Readonly<Record<Evidence, string>> = {
	measured: 'in the lab',
	simulated: 'simulated',
	static: 'forecast',
};
