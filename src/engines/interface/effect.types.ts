/** The types of `effect.schema.ts`, which says what each effect means. */
import type {Inferred} from './parts.schema.ts';
import type {DaemonName, effectSchema} from './effect.schema.ts';

export type {DaemonName};
export type Effect = Inferred<typeof effectSchema>;
export type EffectDirection = Extract<Effect, {kind: 'cut'}>['direction'];
