/** A switch's MTU, which no file states. It is taken to pass what its NICs are set to: if it does not, large packets vanish. */
import {intersects, maxOf} from '../../../core/lists.ts';
import {isInAny} from '../addresses.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {isInLayer2Network, isNic, type Layer2Network, nicNamesBelow} from '../cluster/networks.ts';
import {cephSubnets} from '../cluster/ways.ts';
import type {MachineFacts, Interface, Origin} from '../facts.types.ts';
import {comment, noteMinor, formatOrigin, type Notes} from '../../../model/draft/import-notes.ts';
import {addressesOn, isAddressed, mtuOf, STANDARD_MTU} from '../formats/_interface.ts';
import {namesOf} from '../named.ts';
import {ask} from '../notes.ts';
import type {Cabling} from './cabling.ts';
import {answeredPings} from './measured.ts';

/** One network, with the largest packets that its machines send. */
type Use = Cabling & {readonly interfaces: readonly Interface[]; readonly packetBytes: number};

/** Returns a switch's `mtu`, and asks about it unless pings or Ceph show that large packets pass. `cablings` are the networks on it. */
export function switchMtu(
	{name, cablings}: {readonly name: string; readonly cablings: readonly Cabling[]},
	{nodes, facts}: Pick<ImportedCluster, 'nodes' | 'facts'>,
	notes: Notes,
): number | null {
	const uses = cablings.map((cabling): Use => {
		const interfaces = interfacesOn(cabling.wire, nodes);
		const packetBytes = largestMtu(interfaces.filter(isAddressed));
		return {...cabling, interfaces, packetBytes};
	});
	const mtu = largestMtu(uses.flatMap(({interfaces}) => interfaces.filter(isNic)));
	if (mtu === STANDARD_MTU) return null;
	const proofs = uses
		.filter(({packetBytes}) => packetBytes > STANDARD_MTU)
		.map(use => largePing(use, nodes) ?? workingCeph(use, facts));
	const [first] = proofs;
	if (proofs.includes(undefined)) {
		ask(
			notes,
			`Does ${name} pass packets of ${mtu} bytes? That is assumed. \`ping -M do -s ${mtu - 28}\` from node to node shows it.`,
			{weight: 50, path: ['switches', name]},
		);
	} else if (first === undefined) {
		noteMinor(
			notes,
			`Only guests can send packets of ${mtu} bytes through ${name}. Whether it passes them is not checked.`,
		);
	} else {
		comment(notes, ['switches', name, 'mtu'], `Large packets pass: ${formatOrigin(first)}`);
	}
	return mtu;
}

const largestMtu = (interfaces: readonly Interface[]): number =>
	maxOf(interfaces.map(mtuOf), STANDARD_MTU);

/** The NICs of a network, and all that is built on them. */
const interfacesOn = (
	{nics}: Layer2Network,
	nodes: readonly ImportedNode[],
): readonly Interface[] =>
	nodes.flatMap(({name, interfaces}) => {
		const nicNames = namesOf(nics.filter(({node}) => node === name));
		return interfaces.filter(iface => intersects(nicNamesBelow(iface, interfaces), nicNames));
	});

/** Finds an answered ping of the network's largest size. A ping takes one path, so it proves nothing where there are several switches. */
function largePing(
	{wire, switches, packetBytes}: Use,
	nodes: readonly ImportedNode[],
): Origin | undefined {
	const answered = answeredPings(nodes, isInLayer2Network(wire));
	return switches.length > 1
		? undefined
		: answered.find(ping => ping.packetBytes >= packetBytes)?.from;
}

/** Finds a healthy Ceph on this network, whose OSDs send full packets. It proves nothing of a switch that only a bond's spare NIC leads to. */
function workingCeph(
	{switches, interfaces, packetBytes}: Use,
	facts: MachineFacts,
): Origin | undefined {
	const subnets = cephSubnets(facts, 'public_network', 'cluster_network');
	const isUsedByCeph = addressesOn(interfaces.filter(({mtu}) => mtu === packetBytes)).some(
		address => isInAny(address, subnets),
	);
	const usesEveryNic = interfaces.every(
		({kind, mode}) => kind !== 'bond' || mode === '802.3ad' || mode === 'balance-tcp',
	);
	return isUsedByCeph && (switches.length === 1 || usesEveryNic) ? facts.workingCeph[0] : undefined;
}
