/**
 * Ports of Fibre Channel and SAS. They carry no IP, but paths are found by addresses, so the compiler numbers them from
 * 240.0.0.0/4 (reserved by RFC 1112), which no design can write. Such an address must never be shown or exported.
 */
import type {Port} from '../network.types.ts';

export const isHba = ({addresses: [first]}: Pick<Port, 'addresses'>): boolean =>
	first !== undefined && isHbaAddress(first.address);

export const isHbaAddress = (address: string): boolean => /^2[45]\d\./.test(address);
