import {groupBy} from '../../core/group-by.ts';
import type {Capture} from '../../engines/interface/engine.types.ts';

const PCAP_HEADER_BYTES = 24;

/** Makes one capture for each cable from those of labs that ran one after the other. */
export const joinedCaptures = (captures: readonly Capture[]): readonly Capture[] =>
	[...groupBy(captures, ({cable}) => cable).values()].map(ofCable => ofCable.reduce(appended));

function appended(first: Capture, later: Capture): Capture {
	const packets = later.pcap.subarray(PCAP_HEADER_BYTES);
	const pcap = new Uint8Array(first.pcap.length + packets.length);
	pcap.set(first.pcap);
	pcap.set(packets, first.pcap.length);
	return {...first, pcap, missedFrames: first.missedFrames + later.missedFrames};
}
