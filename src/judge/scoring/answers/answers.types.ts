/** The inputs of a result's three answers: whether latency is below 2 ms, whether quorum holds, and whether guests stay available. */
import type {WithFindings} from '../findings/read.ts';
import type {Result} from '../result.types.ts';
import type {LatencyAnswer, LinkFigures, Range} from './schema.ts';
import type {Ping} from '../../../model/network/delays/delays.types.ts';

/** A result, or a judgement with its network's requirements. */
export type AnswerInput = WithFindings &
	Pick<Result, 'users' | 'assumed' | 'latency'> & {
		readonly requirements: Pick<NonNullable<Result['requirements']>, 'profile' | 'lines'> | null;
	};

type Sender = {readonly name: string; readonly isPlural?: true};

export type LoadedRange = NonNullable<LatencyAnswer['loaded']> & {
	/** The traffic that shares the link, as the subject of a sentence, such as `Backups`. */
	readonly sender: Sender;
	/** Whether the slowest round trip under load occurs after a failure, and not in the healthy network. */
	readonly isAfterFailure: boolean;
	/** The traffic that shares the link even while nothing has failed. It is only looked for if `isAfterFailure` is set. */
	readonly healthySender?: Sender;
	/** The cable or tunnel that the traffic fills, or `null` if that is not known. */
	readonly place: string | null;
	/** Whether guessed buffers widen the range. */
	readonly dependsOnBuffers: boolean;
};

/** The round trips between nodes. All but `links` are about the links that corosync uses. */
export type AnswerRoundTrips = {
	readonly idle: Range;
	readonly afterFailure: LatencyAnswer['afterFailure'];
	readonly loaded: LoadedRange | null;
	readonly links: readonly LinkFigures[];
	/** What the storage is called in a sentence, such as `Ceph`. */
	readonly storage: string;
	/** A sentence about slow replies in a ping, if there were any. */
	readonly slowReplies: string | null;
	/** A clause that names the platform's own limit, if the design's limits allow idle round trips that may be beyond it. */
	readonly beyondPlatform: string | null;
	/** What is known of the ping of the slowest pair, if one measured its whole path. */
	readonly ping?: Pick<Ping, 'minMs' | 'usualMs'> & {
		/** Whether the ping was taken between this very pair. Otherwise another pair's ping stands in for it. */
		readonly isOwn: boolean;
		readonly coversAllPairs: boolean;
	};
};

/** What the answers need beyond the other fields of a result. */
export type AnswerFacts = {
	readonly trips: AnswerRoundTrips | null;
	readonly guestsWithoutHa: number;
};
