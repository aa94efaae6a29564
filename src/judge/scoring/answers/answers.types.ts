/** The inputs of a result's answers: whether latency is below 2 ms, whether quorum holds, and whether guests stay available. */
import type {WithFindings} from '../findings/read.ts';
import type {Result} from '../result.types.ts';
import type {GuestsAnswer, LatencyAnswer, QuorumAnswer, Range} from './schema.ts';

/** A result, or a judgement with its network's requirements. */
export type AnswerInput = WithFindings &
	Pick<Result, 'users' | 'subjects' | 'silentFailures' | 'assumed' | 'latency' | 'migrated'> &
	Partial<Pick<Result, 'otherHarm'>> & {
		readonly requirements: Pick<Result['requirements'], 'profile' | 'lines'>;
	};

/** An answer whose state and mark are decided. Its text follows from that and the rest of the result. */
export type Unworded<Answer> = Omit<Answer, 'text' | 'deniedBy'>;

export type UnwordedAnswers = {
	readonly latency?: Unworded<LatencyAnswer> | undefined;
	readonly quorum?: Unworded<QuorumAnswer> | undefined;
	readonly guests?: Unworded<GuestsAnswer> | undefined;
};

/** The round trips between nodes. All but `links` are about the links that corosync uses. */
export type AnswerRoundTrips = {readonly idle: Range} & Pick<
	LatencyAnswer,
	'afterFailure' | 'loaded' | 'decidingLoad' | 'plannedLoad' | 'links' | 'pinged' | 'beyondPlatform'
>;

/** What the answers need beyond the other fields of a result. */
export type AnswerFacts = {
	readonly trips: AnswerRoundTrips | null;
	readonly guestsWithoutHa: number;
};
