/** A row of a timeline. */
import type {Span} from '../../engines/interface/timeline.ts';

export type BandLook = {
	/** The style. Guests, stores and containers borrow those of nodes: `quorate` is well, `inquorate` is hatched for trouble, and `twice` is red. */
	readonly state: 'quorate' | 'inquorate' | 'counting' | 'frozen' | 'down' | 'some-down' | 'twice';
	/** A text that is short enough to fit in the band. */
	readonly text: string;
	readonly sentence: string;
};

export type BandStretch = Span & BandLook;

export type Band = {
	readonly kind: 'node' | 'guests' | 'storage' | 'container';
	/** The node, the guests' host, the store or the container. */
	readonly host: string;
	readonly label: string;
	/** The node id that is shown beside the label. */
	readonly nodeid: number | null;
	readonly stretches: readonly BandStretch[];
	/** The answers of commands. */
	readonly marks?: readonly {
		readonly atMs: number;
		readonly isMet: boolean;
		readonly sentence: string;
	}[];
};
