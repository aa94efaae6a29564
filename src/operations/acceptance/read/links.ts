/** Each interface's MAC address and counters, and the kernel's table of neighbours. */
import * as z from 'zod';
import {maxOf} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import {type CommandResults, outputOf, recordedCommand} from '../../collect/script.ts';
import {allIn} from '../../import/formats/_lines.ts';
import {jsonIn} from '../../import/formats/_options.ts';

export type IpLink = {
	readonly index: number;
	readonly mac: string | null;
	readonly sentPackets: number;
	readonly receivedPackets: number;
	readonly errors: number;
	readonly carrierChanges: number;
};

export const LINKS = ['ip', '-s', '-s', '-j', 'link'];
export const NEIGHBOURS = ['ip', '-j', 'neighbour'];

/** Runs for every interface but the ports of guests. */
export const forEachNic = (command: string): string =>
	`for path in /sys/class/net/*/; do nic=$(basename "$path"); case $nic in lo|tap*i*|veth*|fw*) ;; *) run ${command} "$nic" ;; esac; done`;

export const COUNTER_LINES = [recordedCommand(LINKS), forEachNic('ethtool -S')];

const counters = {packets: z.number(), errors: z.number()};

const linksSchema = z.array(
	z.object({
		ifindex: z.int(),
		ifname: z.string(),
		address: z.string().optional(),
		stats64: z.object({
			rx: z.object(counters),
			tx: z.object({...counters, carrier_changes: z.number().default(0)}),
		}),
	}),
);

/** Returns the interfaces by name. The map is empty if `ip` gave no answer. */
export const linksIn = memoize((answers: CommandResults): ReadonlyMap<string, IpLink> => {
	const links = linksSchema.safeParse(jsonIn(outputOf(answers, LINKS))).data ?? [];
	return new Map(
		links.map(({ifindex, ifname, address, stats64: {rx, tx}}) => [
			ifname,
			{
				index: ifindex,
				mac: address ?? null,
				sentPackets: tx.packets,
				receivedPackets: rx.packets,
				errors: Math.max(rx.errors, damagedFrames(answers, ifname)) + tx.errors,
				carrierChanges: tx.carrier_changes,
			},
		]),
	);
});

/**
 * Returns the highest of a driver's CRC, FCS and alignment counters. Drivers count the same frame under several names, and not all
 * add it to the kernel's count. Corrected errors lose nothing, so they are left out.
 */
function damagedFrames(answers: CommandResults, nic: string): number {
	const output = outputOf(answers, ['ethtool', '-S', nic]) ?? '';
	return maxOf(allIn(output, /^\s*[\w.]*(?:crc|fcs|align)\w*err\w*: (\d+)$/gim).map(Number), 0);
}

const neighboursSchema = z.array(
	z.object({dst: z.string(), dev: z.string(), lladdr: z.string().optional()}),
);

type NeighbourEntry = z.infer<typeof neighboursSchema>[number];

export const readNeighbourTable = memoize(
	(answers: CommandResults): readonly NeighbourEntry[] =>
		neighboursSchema.safeParse(jsonIn(outputOf(answers, NEIGHBOURS))).data ?? [],
);
