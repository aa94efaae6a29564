/**
 * Splits a queue of plans into "turns", each for a fresh lab. A turn ends after a plan with a compose file: a user's container shares its node's network
 * namespace, where its addresses, queues, firewall rules and lingering sockets stay when it is removed. A plan with a `refusal` does not run.
 */
import type {Capture} from '../../engines/interface/engine.types.ts';
import type {PlannedRun} from '../../engines/scenario/plan.types.ts';

export type LabTurns = {
	/** Gives the plans for one lab. */
	readonly next: () => AsyncIterable<PlannedRun>;
	/** Whether a plan is waiting for another lab. */
	readonly hasMore: () => boolean;
};

export function labTurns(queue: Iterable<PlannedRun> | AsyncIterable<PlannedRun>): LabTurns {
	const plans = (async function* () {
		yield* queue;
	})();
	let waiting: PlannedRun | null = null;
	const take = async (): Promise<PlannedRun | null> => {
		const plan = waiting ?? (await plans.next()).value ?? null;
		waiting = null;
		return plan;
	};
	return {
		hasMore: () => waiting !== null,
		async *next() {
			let isUsed = false;
			for (let plan = await take(); plan !== null; plan = await take()) {
				if (isUsed && plan.refusal === null) {
					waiting = plan;
					return;
				}
				isUsed ||= plan.compose !== undefined && plan.refusal === null;
				yield plan;
			}
		},
	};
}

const PCAP_HEADER_BYTES = 24;

/** Appends the packets of a later lab to those of the earlier ones. */
export function joinedCaptures(
	earlier: readonly Capture[],
	later: readonly Capture[],
): readonly Capture[] {
	return later.map(capture => {
		const first = earlier.find(({cable}) => cable === capture.cable);
		if (first === undefined) {
			return capture;
		}
		const packets = capture.pcap.subarray(PCAP_HEADER_BYTES);
		const pcap = new Uint8Array(first.pcap.length + packets.length);
		pcap.set(first.pcap);
		pcap.set(packets, first.pcap.length);
		return {...capture, pcap, missedFrames: first.missedFrames + capture.missedFrames};
	});
}
