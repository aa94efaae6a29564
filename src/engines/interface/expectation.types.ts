/** The types of `expectation.schema.ts`, which says what each claim means. */
import type {DeviceId} from '../../core/ids.ts';
import type {claimBodySchema, expectationSchema, writtenClaimSchema} from './expectation.schema.ts';
import type {Inferred} from './parts.schema.ts';
import type {HistoryEvent} from './history.types.ts';

/** What has to be true at one moment of a scenario. */
export type Expectation = Omit<Inferred<typeof expectationSchema>, 'claims'> & {
	readonly claims: readonly Claim[];
};

export type WrittenClaim = Inferred<typeof writtenClaimSchema>;

/** One statement to check. `key` names the written claim that it comes from. */
export type Claim = {
	readonly key?: string | undefined;
	/** In a plan, the nodes that only `others` names. Those that a fault hits at the step are then left out. */
	readonly unlessHit?: readonly DeviceId[];
} & ClaimBody;

export type CommandClaim = Extract<ClaimBody, {kind: 'command'}>;

export type ClaimBody = Inferred<typeof claimBodySchema>;

/** The event that the driver records at the moment at which an expectation is judged. */
export type Mark = HistoryEvent & {readonly kind: 'expectation'};
