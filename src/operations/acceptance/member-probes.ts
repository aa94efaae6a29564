/**
 * A bond sends a ping over one of its members, so a bad cable or switch port on another goes unnoticed until the failover. This
 * probe writes echo requests to one member's device. The replies come back the usual way.
 */
import {namesBelow} from '../../model/network/queries/lookup.ts';
import type {BondMember, BondState} from '../import/facts.types.ts';
import {groupBy} from '../../core/group-by.ts';
import type {Port} from '../../model/network/network.types.ts';
import {
	answersOf,
	type ByNode,
	type Matched,
	type MatchedNic,
	type MatchedNode,
	nicsBelow,
} from './match.ts';
import {answeringMac, type PingPair, findSourceAddress} from './pairs.ts';
import type {Machine} from './read/machine.ts';
import {fullSizePing, INTERVAL_SECONDS, limitSecondsFor, pingIn, SAMPLES} from './read/pings.ts';
import {
	type CommandResults,
	atOnce,
	type NodeCommand,
	defineProbe,
	outputOf,
	perlProbe,
	type Script,
	script,
} from '../collect/script.ts';

/** One member, in one of the networks above its bond. */
export type MemberProbe = {
	readonly nic: MatchedNic;
	readonly pair: PingPair;
	/** The command, or as a string the reason why there is none. */
	readonly command: NodeCommand | string;
};

/** perl-base is essential in Debian. 17 is AF_PACKET; every fiftieth packet has the full size. */
const PROGRAM = String.raw`use strict; use Socket;
my ($index, $source, $target, $tag, $from, $to, $bytes) = @ARGV;
socket(my $out, 17, SOCK_RAW, 0) or die "$!\n";
bind($out, pack("S n i x12", 17, 0, $index)) or die "$!\n";
socket(my $in, PF_INET, SOCK_RAW, 1) or die "$!\n";
my $head = pack("H12 H12", map { tr/://dr } $target, $source) . ($tag ? pack("n2", 0x8100, $tag) : "") . pack("n", 0x800);
my ($id, %seen) = ($$ & 0xffff);
sub summed {
	my ($data, $at) = @_;
	my $sum = unpack("%32n*", "$data\0");
	$sum = ($sum >> 16) + ($sum & 0xffff) for 1, 2;
	substr($data, $at, 2) = pack("n", ~$sum & 0xffff);
	$data;
}
for my $number (1 .. ${SAMPLES} + 60) {
	my $size = $number % 50 ? 84 : $bytes;
	my $ip = summed(pack("C2 n3 C2 n", 0x45, 0, $size, 0, 0x4000, 64, 1, 0) . inet_aton($from) . inet_aton($to), 10);
	send($out, $head . $ip . summed(pack("C2 n3", 8, 0, 0, $id, $number) . "\0" x ($size - 28), 2), 0) if $number <= ${SAMPLES};
	select(undef, undef, undef, ${INTERVAL_SECONDS});
	while (defined recv($in, my $reply, 28, MSG_DONTWAIT)) {
		my ($type, $own, $answered) = unpack("x20 C x3 n2", $reply);
		$seen{$answered} = 1 if $type == 0 && $own == $id;
	}
}
my $large = grep { $_ % 50 == 0 } keys %seen;
print keys(%seen) - $large, " of ", ${SAMPLES} * 49 / 50, " small, $large large\n";`;

export const memberScript = (commands: readonly NodeCommand[]): Script =>
	script([defineProbe(PROGRAM), atOnce(commands)], {limitSeconds: limitSecondsFor(SAMPLES)});

export type MemberResult = {
	readonly sent: number;
	readonly received: number;
	readonly large: number;
};

export function memberResultIn(
	answers: CommandResults,
	command: NodeCommand,
): MemberResult | undefined {
	const found = /^(\d+) of (\d+) small, (\d+) large$/m.exec(outputOf(answers, command) ?? '');
	return found === null
		? undefined
		: {received: Number(found[1]), sent: Number(found[2]), large: Number(found[3])};
}

const designedBondsOf = ({server}: MatchedNode): readonly Port[] =>
	server.ports.filter(({over}) => over?.kind === 'bond');

export const bondStateOf = (machine: Machine, nics: readonly MatchedNic[]): BondState | undefined =>
	machine.facts.bonds.find(bond =>
		bond.members.some(member => nics.some(({name}) => name === member.nic)),
	);

/** Plans the probes through single members of bonds. Each goes to a peer that has answered an ordinary ping. */
export function planMemberProbes(
	matched: Matched,
	pairs: readonly PingPair[],
	pinged: ByNode,
): readonly MemberProbe[] {
	const direct = pairs.filter(({isDirect}) => isDirect);
	return [...groupBy(direct, ({port}) => port)].flatMap(([port, portPairs]) => {
		const node = portPairs[0].from;
		const answers = answersOf(pinged, node);
		// Each node takes the next one, so that a fault is not blamed on all.
		const later = matched.nodes.slice(matched.nodes.indexOf(node)).map(({server}) => server.id);
		const inTurn = portPairs.toSorted(
			(a, b) => Number(later.includes(b.to)) - Number(later.includes(a.to)),
		);
		const pair = inTurn.find(
			candidate => (pingIn(answers, fullSizePing(candidate))?.received ?? 0) > 0,
		);
		const below = nicsBelow(matched, node, port);
		return designedBondsOf(node)
			.flatMap(bond => nicsBelow(matched, node, bond))
			.filter(nic => below.includes(nic))
			.map(nic => ({
				nic,
				pair: pair ?? portPairs[0],
				command:
					pair === undefined
						? (portPairs[0].obstacle ?? 'no peer answers at the full MTU')
						: commandOf(nic, pair, answeringMac(pair, answers)),
			}));
	});
}

function commandOf(
	nic: MatchedNic,
	pair: PingPair,
	targetMac: string | undefined,
): NodeCommand | string {
	const {machine, server} = nic.node;
	const bond = machine && bondStateOf(machine, [nic]);
	const member = bond?.members.find(candidate => candidate.nic === nic.name);
	if (!machine || !bond || !member) return 'it is in no bond of the kernel';
	if (!isInUse(bond, member)) return 'the bond is not known to use it';
	const sourceAddress = findSourceAddress(pair.port, pair.address);
	if (sourceAddress?.family !== 4) return 'the probe needs IPv4';
	return probeCommand([
		machine.links.get(member.nic)?.index,
		sourceMacOf(machine, bond, member),
		targetMac,
		tagOf(server.ports, pair.port, nic.port),
		sourceAddress.address,
		pair.address,
		pair.designed.mtuBytes,
	]);
}

/** Whether a bond uses this member. A probe on any other would teach the switch the bond's MAC address at a port that delivers nothing. */
const isInUse = ({mode, hasPartner}: BondState, {isUp, isAggregated}: BondMember): boolean =>
	isUp && (mode !== '802.3ad' || (hasPartner === true && isAggregated === true));

const probeCommand = (
	words: readonly (string | number | null | undefined)[],
): NodeCommand | string =>
	words.some(word => word === undefined || word === null)
		? 'a MAC address is not known'
		: perlProbe(words.map(String));

/** A standby member sends with a factory address that is not in use, or the switch would move the bond's traffic to it. */
function sourceMacOf({links}: Machine, bond: BondState, member: BondMember) {
	const currentMac = links.get(member.nic)?.mac;
	const active = bond.members.find(({nic}) => nic === bond.activeMember);
	if (bond.mode !== 'active-backup' || active === member) return currentMac;
	if (currentMac !== links.get(active?.nic ?? '')?.mac) return currentMac;
	const inUse = [...links.values()].map(({mac}) => mac);
	return [member, active]
		.map(bondMember => bondMember?.permanentMac ?? null)
		.find(mac => !inUse.includes(mac));
}

/** The VLAN tag that frames from a port have on one NIC below it; 0: none. */
function tagOf(ports: readonly Port[], top: Port, nic: Port): number {
	const down = (port: Port, tag: number): readonly number[] => {
		const {over, vlans} = port;
		const left = vlans?.untagged === tag ? 0 : tag;
		if (port === nic || over === null) return port === nic ? [left] : [];
		return ports
			.filter(({name}) => namesBelow(over).includes(name))
			.flatMap(below => down(below, over.kind === 'vlan' ? over.tag : left));
	};
	return down(top, 0)[0] ?? 0;
}
