/** A design as every use case takes it: either its text, or the text with its compiled network. */
import type {Network} from '../../model/network/network.types.ts';
import {loadNetwork} from './load-network.ts';

/** A compiled design, with the exact text that it came from and that a run saves. */
export type Design = {
	/** The design's file name, for messages and reports. */
	readonly file: string;
	readonly text: string;
	readonly network: Network;
	/** What `--set` has changed in the text, which the file does not have. */
	readonly settings?: readonly string[];
};

/** @throws RingproofError (65) with every mistake of the text */
export function openDesign(source: string | Design, file = 'design.yaml'): Design {
	if (typeof source === 'string') {
		return {file, text: source, network: loadNetwork(source, file)};
	}
	const {network} = source;
	return network.file === source.file
		? source
		: {...source, network: {...network, file: source.file}};
}
