/**
 * Whether multicast passes between machines, tried with what every Debian has: perl-base is an essential package, and a node of
 * Proxmox VE could not run without it. All machines send and listen at the same time; the first and last number that arrived
 * from a sender tell how many it has sent meanwhile.
 */
import type {Network} from '../../model/network/network.types.ts';
import {addressesWithPeers} from './pings.ts';
import {defineProbe, perlProbe, recordedCommand, type Script, script} from './script.ts';

/** A multicast group for private use within an organisation (RFC 2365, 6.2); nobody else is meant to listen there. */
const GROUP = '239.192.82.80';
const PORT = 5599;
/** Sessions begin some seconds apart. */
const SECONDS = 12;

/** Options of Linux by number (include/uapi/linux/in.h), since older versions of Perl have no names for them. */
const PROGRAM = `use strict; use Socket;
my ($group, $port, $seconds, @own) = @ARGV;
my $to = sockaddr_in($port, inet_aton($group));
socket(my $in, PF_INET, SOCK_DGRAM, 0) or die $!;
setsockopt($in, SOL_SOCKET, SO_REUSEADDR, 1);
bind($in, $to) or die $!;
my @out = map {
	my $address = inet_aton($_);
	setsockopt($in, 0, 35, inet_aton($group) . $address); # IP_ADD_MEMBERSHIP
	socket(my $socket, PF_INET, SOCK_DGRAM, 0) or die $!;
	setsockopt($socket, 0, 32, $address); # IP_MULTICAST_IF
	setsockopt($socket, 0, 34, pack('C', 0)); # IP_MULTICAST_LOOP
	bind($socket, sockaddr_in(0, $address));
	$socket;
} @own;
my (%first, %last, %count);
for (my ($number, $end) = (1, time + $seconds); time < $end; $number++) {
	send($_, $number, 0, $to) for @out;
	select(undef, undef, undef, 0.05);
	my $ready = '';
	vec($ready, fileno($in), 1) = 1;
	while (select(my $read = $ready, undef, undef, 0) > 0) {
		my $sender = recv($in, my $text, 64, 0) or last;
		my $from = inet_ntoa((sockaddr_in($sender))[1]);
		$first{$from} //= $text; $last{$from} = $text; $count{$from}++;
	}
}
print "listened at @own\\n";
print "heard $_: $count{$_} of ", $last{$_} - $first{$_} + 1, "\\n" for sort keys %count;`;

export type MulticastPlan = {readonly node: string; readonly addresses: readonly string[]};

/** The addresses of each machine in networks that it shares with another one. IPv4 only. */
export function multicastPlans(
	network: Network,
	nodes: readonly string[],
): readonly MulticastPlan[] {
	const ends = addressesWithPeers(network, nodes).filter(
		({held, peers}) => held.family === 4 && peers.length > 0,
	);
	return nodes
		.map(node => ({
			node,
			addresses: ends.flatMap(end => (end.node === node ? end.held.address : [])),
		}))
		.filter(({addresses}) => addresses.length > 0);
}

export const multicastScript = ({addresses}: MulticastPlan): Script =>
	script([
		defineProbe(PROGRAM),
		recordedCommand(perlProbe([GROUP, String(PORT), String(SECONDS), ...addresses])),
	]);
