/** What the paths alone say about a TCP connection between two addresses while faults are active. */
import type {CableId, DeviceId} from '../../core/ids.ts';
import {memoizePair} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {cablesBeneath} from '../../model/network/queries/cables-beneath.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import type {Path} from '../../model/network/queries/path.types.ts';
import {type Removal, removal} from '../../model/network/queries/removal.ts';
import {questionFrom} from '../../model/network/queries/routes.ts';
import {cablesOf} from '../../model/network/queries/storage-paths.ts';
import type {EndPair, StackEnd} from '../../model/network/workload.types.ts';
import type {Effect} from '../interface/effect.types.ts';
import {cripplingBy, listDeadCables, NEEDED_BYTES} from './crippled.ts';
import {listUnpluggedCables} from '../interface/effect-lists.ts';
import {blocksTunnel, type PortRule, portsOfRule, touchesDaemon} from '../interface/port-rules.ts';
import {ofKind} from '../../core/of-kind.ts';
import {getOrCreate} from '../../core/get-or-create.ts';

/** The active effects, and the devices that are off or frozen. */
export type BrokenParts = {
	readonly effects: readonly Effect[];
	readonly devices: readonly DeviceId[];
	/** Those of them that have shut down cleanly. */
	readonly shutDown?: readonly DeviceId[];
};

/** `unknown`: a path is left, but a fault that keeps links up is in the way, and a bond or a bridge may not notice it. */
export type TcpReach = 'yes' | 'no' | 'unknown';

type TcpPaths = {
	/** `bypassed` are dead cables that traffic is known to get around. */
	readonly reach: (pair: EndPair, bypassed: ReadonlySet<CableId>) => TcpReach;
	/** The cables that the two would use if nothing noticed the faults that keep links up. */
	readonly cablesBetween: (pair: EndPair) => readonly CableId[];
};

type PairPaths = {
	readonly isLost: boolean;
	readonly isInDoubt: boolean;
	readonly cables: readonly CableId[];
};

type BlocksPort = (network: Network, rule: PortRule) => boolean;

const pathsToPorts = (blocks: BlocksPort) =>
	memoizePair((network: Network, broken: BrokenParts) => pathsUnder(network, broken, blocks));

export const cephPaths = pathsToPorts((network, rule) =>
	touchesDaemon(network, rule, daemon => daemon.startsWith('ceph-')),
);

/** Migration and replication connect through SSH. */
const SSH_PORT = 22;

export const sshPaths = pathsToPorts((_, rule) => {
	const {protocol, first, last} = portsOfRule(rule);
	return protocol === 'tcp' && first <= SSH_PORT && SSH_PORT <= last;
});

function pathsUnder(
	network: Network,
	{effects, devices}: BrokenParts,
	blocks: BlocksPort,
): TcpPaths {
	const ruled = ofKind(effects, 'block-port').flatMap(rule =>
		blocks(network, rule) ? rule.device : [],
	);
	const dead = new Set(listDeadCables(effects));
	const crippled = new Set(crippledCables(network, effects));

	const noticed = removal({devices, cables: listUnpluggedCables(effects)});
	const lost = dead.size === noticed.cables.size ? noticed : removal({devices, cables: dead});
	const pathsOf = ([end, other]: EndPair, gone: Removal): readonly (Path | null)[] => [
		pathTo(network, questionFrom(network, end, other.address), gone),
		pathTo(network, questionFrom(network, other, end.address), gone),
	];
	const ownCables = ({device, port}: StackEnd) => cablesBeneath(network, device, port);
	const isTunnelInDoubt = effects.some(
		effect =>
			'servers' in effect ||
			blocksTunnel(network, effect) ||
			(effect.kind === 'daemon' && effect.daemon.startsWith('overlay:')),
	);
	const found = new Map<string, PairPaths>();
	const lookAt = (pair: EndPair): PairPaths => {
		const paths = pathsOf(pair, lost);
		const isTunnelled = paths.some(
			path => path?.steps.some(({kind}) => kind === 'tunnel') === true,
		);
		return {
			isLost: paths.includes(null) || effects.some(effect => separates(effect, pair, isTunnelled)),
			isInDoubt:
				(isTunnelled && isTunnelInDoubt) || pair.some(({device}) => ruled.includes(device)),
			cables: [
				...pathsOf(pair, noticed).flatMap(path => (path === null ? [] : cablesOf(path))),
				...pair.flatMap(ownCables),
			].filter(cable => !noticed.cables.has(cable)),
		};
	};
	const between = (pair: EndPair): PairPaths => {
		const key = pair
			.map(({address}) => address)
			.sort()
			.join(' ');
		return getOrCreate(found, key, () => lookAt(pair));
	};
	const reach: TcpPaths['reach'] = (pair, bypassed) => {
		const {isLost, isInDoubt, cables} = between(pair);
		const isInTheWay = (cable: CableId): boolean =>
			crippled.has(cable) || (dead.has(cable) && !bypassed.has(cable));
		return isLost ? 'no' : isInDoubt || cables.some(isInTheWay) ? 'unknown' : 'yes';
	};
	return {reach, cablesBetween: pair => between(pair).cables};
}

/** The cables that pass small messages, and may still stall writes. */
function crippledCables(network: Network, effects: readonly Effect[]): readonly CableId[] {
	const {impaired, along} = cripplingBy(network, effects, NEEDED_BYTES.disk);
	return [
		...effects.flatMap(effect => (effect.kind === 'swap' ? effect.cables : [])),
		...impaired.filter(cable => along([cable]) !== null),
	];
}

/** Whether a lost route (`part`) or a firewall rule (`drop`) keeps the two apart. A tunnel may be relayed around the first, but not around the second. */
function separates(effect: Effect, pair: EndPair, isTunnelled: boolean): boolean {
	if (!('servers' in effect) || !pair.every(({device}) => effect.servers.includes(device))) {
		return false;
	}
	return effect.kind === 'drop'
		? pair.some(({address}) => effect.addresses.includes(address))
		: !isTunnelled;
}
