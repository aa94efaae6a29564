import type {Routing} from '../routing.types.ts';

/**
 * FRR's fabricd first learns all there is to know from one neighbour, and hears no other meanwhile. It takes at least 5 s for
 * that, and begins again after twice the time that a neighbour may be silent (isisd/fabricd.c, isisd/isis_pdu.c).
 */
const EXCHANGE_MS_MIN = 5000;

/** How long fabricd keeps trying with one neighbour. */
export function exchangeMs({deadMs}: Pick<Routing, 'deadMs'>): number {
	return 2 * deadMs;
}

/** Whether fabricd ever completes its first exchange. If not, each new neighbour waits for a gap between two attempts. */
export function endsFirstExchange(routing: Routing): boolean {
	return routing.protocol !== 'openfabric' || exchangeMs(routing) > EXCHANGE_MS_MIN;
}
