/** What `audit` compares of a network: named values, part by part. */
import type {Network} from '../../model/network/network.types.ts';

/** `serious`: the verdict may be another one. */
export type Weight = 'serious' | 'minor';

/** A size that files state a little differently than people do. It is serious only where it has changed for the worse. */
export type Amount = {
	readonly amount: number;
	readonly text: string;
	readonly worse: 'less' | 'more';
};

/** Adds a trait. A difference in it is serious unless `weight` says otherwise. */
export type Add = (
	what: string,
	value: string | number | boolean | Amount,
	weight?: Weight,
) => void;

export type AuditedPart = {
	readonly title: string;
	/** Whether a network has this part. By default it does if it has any of its traits. */
	readonly isIn?: (network: Network) => boolean;
	/** The formats that must all be read to compare it. Without this or `isDescribed`, it is compared only if the cluster has it too. */
	readonly formats?: readonly string[];
	/** Whether the files describe this part. It replaces `formats` where one of several formats is enough. */
	readonly isDescribed?: (formats: readonly string[]) => boolean;
	/** Only values that both sides have are compared: guests come and go, and a design may leave sizes out. */
	readonly isOptional?: true;
	readonly addTraits: (network: Network, add: Add) => void;
};

export type Difference = {
	readonly weight: Weight;
	readonly what: string;
	/** `null`: it is not there. */
	readonly proven: string | null;
	readonly found: string | null;
};
