import {sha256} from '@noble/hashes/sha2.js';
import {bytesToHex, utf8ToBytes} from '@noble/hashes/utils.js';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {Design} from './design.ts';

/** Gives the name and the checksum by which a result refers to its design. */
export function identityOf({file, text, network, settings}: Design): Result['design'] {
	const {name, title, assumptions} = network;
	return {name, title, file, sha256: digestOf(text), assumptions, ...(settings && {settings})};
}

export const digestOf = (text: string): string => bytesToHex(sha256(utf8ToBytes(text)));
