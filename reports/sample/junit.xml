<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="ringproof: openvpn-two-node" tests="133" failures="2" errors="0" time="2.000">
	<testsuite name="Questions" tests="4" failures="0" errors="0" skipped="3" time="0.000" timestamp="2026-03-01T12:00:01.000Z">
		<properties>
			<property name="seed" value="1"/>
			<property name="command" value="ringproof prove topology/openvpn-two-node.yaml --engine simulator --seed 1"/>
			<property name="engine" value="simulator"/>
			<property name="evidence" value="simulated"/>
			<property name="verdict" value="not-ready"/>
			<property name="score" value="12.8"/>
		</properties>
		<testcase classname="ringproof.Questions" name="Is latency below 2 ms?" time="0.000">
			<skipped message="Latency is unknown: 0.62 to 2.44 ms idle between serveur1 and serveur2 (partly pinged). Your ping had too few replies to rule out spikes.">Latency is unknown: 0.62 to 2.44 ms idle between serveur1 and serveur2 (partly pinged). Your ping had too few replies to rule out spikes.</skipped>
		</testcase>
		<testcase classname="ringproof.Questions" name="Does quorum hold?" time="0.000">
			<skipped message="Quorum is lost if node serveur1 or serveur2 fails. One node of two has no majority, and can start no guest.">Quorum is lost if node serveur1 or serveur2 fails. One node of two has no majority, and can start no guest.</skipped>
		</testcase>
		<testcase classname="ringproof.Questions" name="Is split brain ruled out?" time="0.000">
			<system-out>There is no split brain.</system-out>
		</testcase>
		<testcase classname="ringproof.Questions" name="Do the guests stay available?" time="0.000">
			<skipped message="The guests’ availability is unknown: the design has no guests.">The guests’ availability is unknown: the design has no guests.</skipped>
		</testcase>
	</testsuite>
	<testsuite name="Findings" tests="8" failures="0" errors="0" skipped="8" time="0.000" timestamp="2026-03-01T12:00:01.000Z">
		<properties>
			<property name="seed" value="1"/>
			<property name="command" value="ringproof prove topology/openvpn-two-node.yaml --engine simulator --seed 1"/>
			<property name="engine" value="simulator"/>
			<property name="evidence" value="simulated"/>
			<property name="verdict" value="not-ready"/>
			<property name="score" value="12.8"/>
		</properties>
		<testcase classname="ringproof.Findings" name="failures:blocks:votes" time="0.000">
			<skipped message="Blocks: If node serveur1 or serveur2 fails, only 1 of the 2 votes needed for quorum remains, so no guest can be started, moved or changed. The result is similar for a cold start without serveur1 or serveur2. Remedy: Add a QDevice (corosync-qnetd) on the smallest VPS at another location. The nodes reach the witness over their public addresses.">Blocks: If node serveur1 or serveur2 fails, only 1 of the 2 votes needed for quorum remains, so no guest can be started, moved or changed. The result is similar for a cold start without serveur1 or serveur2. Remedy: Add a QDevice (corosync-qnetd) on the smallest VPS at another location. The nodes reach the witness over their public addresses.</skipped>
		</testcase>
		<testcase classname="ringproof.Findings" name="token-vs-tunnel-restart" time="0.000">
			<skipped message="Blocks: The openvpn tunnel vpn may need 4 min to recover from a failure; corosync times out after 2.2 s. A tunnel failure can then drop nodes from the cluster. After a long outage, vpn may need 5 min 30 s to reconnect. In the test “Restart of the VPN server’s daemon”, the cluster had no working quorum for 2 min 2 s; required: below 50 s. Remedy: Let the tunnels of vpn notice a lost session within 5 s (keepalive 1 5). Set `transport: udpu`, which needs no multicast, and restart corosync on all nodes together. With that, raise the token to 10 s. Drawback: An outage of a few seconds now restarts the tunnels, where they used to wait. The loss of a node then stalls the cluster for 22 s instead of 2 s.">Blocks: The openvpn tunnel vpn may need 4 min to recover from a failure; corosync times out after 2.2 s. A tunnel failure can then drop nodes from the cluster. After a long outage, vpn may need 5 min 30 s to reconnect. In the test “Restart of the VPN server’s daemon”, the cluster had no working quorum for 2 min 2 s; required: below 50 s. Remedy: Let the tunnels of vpn notice a lost session within 5 s (keepalive 1 5). Set `transport: udpu`, which needs no multicast, and restart corosync on all nodes together. With that, raise the token to 10 s. Drawback: An outage of a few seconds now restarts the tunnels, where they used to wait. The loss of a node then stalls the cluster for 22 s instead of 2 s.</skipped>
		</testcase>
		<testcase classname="ringproof.Findings" name="failures:to-decide:partition" time="0.000">
			<skipped message="To decide: If uplink1 or uplink2 fails, no partition has quorum (corosync connects no two nodes), so no guest can be started, moved or changed. The result is similar for the provider network “hoster”, openvpn server of vpn on serveur1 and tunnel serveur1–serveur2 of “vpn”.">To decide: If uplink1 or uplink2 fails, no partition has quorum (corosync connects no two nodes), so no guest can be started, moved or changed. The result is similar for the provider network “hoster”, openvpn server of vpn on serveur1 and tunnel serveur1–serveur2 of “vpn”.</skipped>
		</testcase>
		<testcase classname="ringproof.Findings" name="failures:to-decide:votes" time="0.000">
			<skipped message="To decide: If corosync on serveur1 or serveur2 fails, only 1 of the 2 votes needed for quorum remains, so no guest can be started, moved or changed. Remedy: Add a QDevice (corosync-qnetd) on the smallest VPS at another location. The nodes reach the witness over their public addresses.">To decide: If corosync on serveur1 or serveur2 fails, only 1 of the 2 votes needed for quorum remains, so no guest can be started, moved or changed. Remedy: Add a QDevice (corosync-qnetd) on the smallest VPS at another location. The nodes reach the witness over their public addresses.</skipped>
		</testcase>
		<testcase classname="ringproof.Findings" name="gap:guests" time="0.000">
			<skipped message="To decide: What a failure does to guests is not known, because the design has none. Remedy: List the guests under `services`.">To decide: What a failure does to guests is not known, because the design has none. Remedy: List the guests under `services`.</skipped>
		</testcase>
		<testcase classname="ringproof.Findings" name="gap:latency" time="0.000">
			<skipped message="To decide: Round trips may exceed 2 ms. The ping between serveur1 and serveur2 (3 replies) has too few replies to settle that. Remedy: Run `ping -c 1000 -i 0.2 10.1.0.2` on serveur1, and give its output to `ringproof ping topology/openvpn-two-node.yaml --between serveur1 serveur2 --over vpn`.">To decide: Round trips may exceed 2 ms. The ping between serveur1 and serveur2 (3 replies) has too few replies to settle that. Remedy: Run `ping -c 1000 -i 0.2 10.1.0.2` on serveur1, and give its output to `ringproof ping topology/openvpn-two-node.yaml --between serveur1 serveur2 --over vpn`.</skipped>
		</testcase>
		<testcase classname="ringproof.Findings" name="release-supported" time="0.000">
			<skipped message="Note: Proxmox VE 5 gets no more security updates. Support for version 8 ended in August 2026, and for older ones before that. Remedy: Suggestion (not simulated): Install Proxmox VE 9 on a new cluster, and upgrade a running one.">Note: Proxmox VE 5 gets no more security updates. Support for version 8 ended in August 2026, and for older ones before that. Remedy: Suggestion (not simulated): Install Proxmox VE 9 on a new cluster, and upgrade a running one.</skipped>
		</testcase>
		<testcase classname="ringproof.Findings" name="corosync-own-nic" time="0.000">
			<skipped message="Note: Corosync’s link 0 (vpn) shares its NICs with guests. Proxmox VE recommends a NIC of its own. Remedy: Suggestion (not simulated): Give corosync a NIC of its own on each node, as its preferred link. 1 Gbit/s is enough.">Note: Corosync’s link 0 (vpn) shares its NICs with guests. Proxmox VE recommends a NIC of its own. Remedy: Suggestion (not simulated): Give corosync a NIC of its own on each node, as its preferred link. 1 Gbit/s is enough.</skipped>
		</testcase>
	</testsuite>
	<testsuite name="Configuration" tests="21" failures="0" errors="0" skipped="13" time="0.000" timestamp="2026-03-01T12:00:01.000Z">
		<properties>
			<property name="seed" value="1"/>
			<property name="command" value="ringproof prove topology/openvpn-two-node.yaml --engine simulator --seed 1"/>
			<property name="engine" value="simulator"/>
			<property name="evidence" value="simulated"/>
			<property name="verdict" value="not-ready"/>
			<property name="score" value="12.8"/>
		</properties>
		<testcase classname="ringproof.Configuration" name="import-confirmed" time="0.000">
			<skipped message="The design’s guesses are right: The design has no open question from an import that a ready verdict rests on.">The design’s guesses are right: The design has no open question from an import that a ready verdict rests on.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="bonds-meet-one-switch" time="0.000">
			<skipped message="Every LACP bond ends at one logical switch: No bond needs an aggregate on the switch.">Every LACP bond ends at one logical switch: No bond needs an aggregate on the switch.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="subnets-kept-apart" time="0.000">
			<system-out>Each network of a node stays on its own NIC: Each subnet of a node has its own broadcast domain, or its NIC answers ARP only for itself.
Evidence: forecast
Source: Linux, Documentation/networking/ip-sysctl.rst, arp_ignore: by default a host replies for any local address, on any interface.</system-out>
		</testcase>
		<testcase classname="ringproof.Configuration" name="corosync-bond-mode" time="0.000">
			<skipped message="Bonds under corosync use a suitable mode: No corosync link runs over a bond.">Bonds under corosync use a suitable mode: No corosync link runs over a bond.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="corosync-lacp-rate" time="0.000">
			<skipped message="Corosync’s LACP bonds use the fast rate: No corosync link runs over LACP.">Corosync’s LACP bonds use the fast rate: No corosync link runs over LACP.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="bfd-is-heard" time="0.000">
			<skipped message="BFD failures trigger failover: No tunnel of the design uses BFD.">BFD failures trigger failover: No tunnel of the design uses BFD.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="quorum-configuration" time="0.000">
			<system-out>All votequorum options take effect: Corosync neither refuses nor overrides any of them.
Evidence: forecast
Source: corosync 3.1.7, exec/votequorum.c:1337-1537: options that exclude, imply or disable each other. votequorum(5): last_man_standing needs wait_for_all in a high availability cluster, and two_node turns it on.
warnings: 0</system-out>
		</testcase>
		<testcase classname="ringproof.Configuration" name="token-vs-stalls" time="0.000">
			<system-out>The token timeout tolerates short node stalls: The token timeout is 1 s.
Evidence: forecast
Source: corosync, exec/totemconfig.c: token 1000 ms up to 3.0, 3000 ms since 3.1.0, raised because hosts and hypervisors stall.
tokenMs: 1000</system-out>
		</testcase>
		<testcase classname="ringproof.Configuration" name="consensus-vs-token" time="0.000">
			<skipped message="Nodes have time to agree on a membership: With fewer than three nodes a short consensus timeout does no harm.">Nodes have time to agree on a membership: With fewer than three nodes a short consensus timeout does no harm.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="services-can-move" time="0.000">
			<skipped message="HA guests can fail over, with fencing: The design has no HA guests.">HA guests can fail over, with fencing: The design has no HA guests.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="ha-rules-valid" time="0.000">
			<skipped message="The HA manager accepts all affinity rules: No guests are kept together or apart.">The HA manager accepts all affinity rules: No guests are kept together or apart.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="guests-fit-in-memory" time="0.000">
			<skipped message="Guests fit in the memory of their own nodes: The design does not give the memory of nodes and guests.">Guests fit in the memory of their own nodes: The design does not give the memory of nodes and guests.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="features-supported" time="0.000">
			<skipped message="The stack supports what the design uses: The design uses nothing that its stack is known to lack.">The stack supports what the design uses: The design uses nothing that its stack is known to lack.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="release-supported" time="0.000">
			<skipped message="A risk that does not decide the verdict. Support for this release of Proxmox VE has ended: Proxmox VE 5 gets no more security updates. Support for version 8 ended in August 2026, and for older ones before that.">A risk that does not decide the verdict. Support for this release of Proxmox VE has ended: Proxmox VE 5 gets no more security updates. Support for version 8 ended in August 2026, and for older ones before that.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="mac-addresses-fit" time="0.000">
			<skipped message="The hoster accepts the MAC addresses of all guests: No guest is bridged to a network that limits MAC addresses.">The hoster accepts the MAC addresses of all guests: No guest is bridged to a network that limits MAC addresses.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="ring-mtu" time="0.000">
			<system-out>Full-size packets pass between nodes: Packets of 1500 bytes pass between the nodes on link 0; the tunnel vpn adds 66 bytes and fragments larger packets.
Evidence: simulated
Source: RFC 1191; corosync’s netmtu is 1500 for udp, kronosnet looks for the path’s MTU every 30 s: until then large packets are lost while small ones pass.
pair: serveur1 and serveur2
pathBytes: 1500
portBytes: 1500
tunnelOverheadBytes: 66</system-out>
		</testcase>
		<testcase classname="ringproof.Configuration" name="path-mtu" time="0.000">
			<system-out>Full-size packets of tunnels and storage arrive: Full-size packets pass on 1 path; larger packets are fragmented by 1 tunnel, at the cost of a second packet.
Evidence: forecast
Source: RFC 1191 and 4821: where nobody answers that a packet was too large, it vanishes while small ones pass. Overhead of tunnels: 24 to 80 bytes (their own documentation).
split: 1
ways: 1</system-out>
		</testcase>
		<testcase classname="ringproof.Configuration" name="corosync-own-nic" time="0.000">
			<skipped message="A risk that does not decide the verdict. Corosync shares its NIC with other traffic: Corosync’s link 0 (vpn) shares its NICs with guests. Proxmox VE recommends a NIC of its own.">A risk that does not decide the verdict. Corosync shares its NIC with other traffic: Corosync’s link 0 (vpn) shares its NICs with guests. Proxmox VE recommends a NIC of its own.</skipped>
		</testcase>
		<testcase classname="ringproof.Configuration" name="ring-on-public-network" time="0.000">
			<system-out>Cluster and storage traffic is not exposed on a public network: Neither corosync nor shared storage crosses a public network unencrypted.
Evidence: forecast
Source: pve-docs, pvecm: a dedicated network for corosync. corosync.conf(5): without secauth messages are neither encrypted nor authenticated. Ceph, Gluster and iSCSI do not encrypt data by default.
encrypted: true
exposed: 
providers: </system-out>
		</testcase>
		<testcase classname="ringproof.Configuration" name="resolved-names" time="0.000">
			<system-out>Node names resolve to their own nodes: Both node names resolve to a reachable address of their node.
Evidence: simulated
Source: pve-docs, pvecm, Corosync Addresses: the nodelist holds addresses since Proxmox VE 5.1, and names before; pve-cluster does not start on a node whose name is a loopback address (pmxcfs.c, “Unable to resolve node name … to a non-loopback IP address”); ssh and migration go where the name leads.
members: 2
wrong: 0</system-out>
		</testcase>
		<testcase classname="ringproof.Configuration" name="tunnels-are-encrypted" time="0.000">
			<system-out>Tunnels over public networks are encrypted: Every tunnel is encrypted.
Evidence: forecast
Source: openvpn(8), --cipher none; RFC 7348, section 7 (VXLAN) and RFC 2784 (GRE): frames pass readable and forgeable, which is fine where nobody else is on the wire.
exposed: 0
unencrypted: </system-out>
		</testcase>
	</testsuite>
	<testsuite name="Reachability" tests="5" failures="0" errors="0" skipped="2" time="0.000" timestamp="2026-03-01T12:00:01.000Z">
		<properties>
			<property name="seed" value="1"/>
			<property name="command" value="ringproof prove topology/openvpn-two-node.yaml --engine simulator --seed 1"/>
			<property name="engine" value="simulator"/>
			<property name="evidence" value="simulated"/>
			<property name="verdict" value="not-ready"/>
			<property name="score" value="12.8"/>
		</properties>
		<testcase classname="ringproof.Reachability" name="cluster-forms" time="0.000">
			<system-out>The cluster forms: Both nodes joined in 13 starts, within 258 ms.
Evidence: simulated
Source: corosync, exec/totemsrp.c: a membership holds only nodes that all reach each other; it never relays.
formed: 13
members: 2
slowestMs: 257.5
starts: 13</system-out>
		</testcase>
		<testcase classname="ringproof.Reachability" name="multicast-where-needed" time="0.000">
			<system-out>Multicast reaches every node: Multicast passed between all 2 ordered pairs of nodes, through the tunnel; hoster forwards none.
Evidence: simulated
Source: corosync.conf(5), transport udp: joins and messages go to a multicast group. Proxmox VE until 6 asked for multicast.
deafPairs: 0
pairsAsked: 2</system-out>
		</testcase>
		<testcase classname="ringproof.Reachability" name="multicast-loss" time="0.000">
			<system-out>Multicast loss is within the limit: 0 % of 200 multicast packets are lost from serveur1 to serveur2; required: below 1 %.
Evidence: simulated
Source: The requirement’s own source; omping counts the same: packets to the group, one way.
lossRatio: 0
packets: 200
pair: from serveur1 to serveur2</system-out>
		</testcase>
		<testcase classname="ringproof.Reachability" name="broadcast-loops" time="0.000">
			<skipped message="No layer-2 loop floods the network: The design has no bridges or switches.">No layer-2 loop floods the network: The design has no bridges or switches.</skipped>
		</testcase>
		<testcase classname="ringproof.Reachability" name="users-reach-services" time="0.000">
			<skipped message="Users reach every guest wherever it may run: No guest of the design says where its users are.">Users reach every guest wherever it may run: No guest of the design says where its users are.</skipped>
		</testcase>
	</testsuite>
	<testsuite name="Storage" tests="18" failures="0" errors="0" skipped="18" time="0.000" timestamp="2026-03-01T12:00:01.000Z">
		<properties>
			<property name="seed" value="1"/>
			<property name="command" value="ringproof prove topology/openvpn-two-node.yaml --engine simulator --seed 1"/>
			<property name="engine" value="simulator"/>
			<property name="evidence" value="simulated"/>
			<property name="verdict" value="not-ready"/>
			<property name="score" value="12.8"/>
		</properties>
		<testcase classname="ringproof.Storage" name="storage-reachable" time="0.000">
			<skipped message="Every server reaches its storage: The design has no shared storage.">Every server reaches its storage: The design has no shared storage.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="storage-latency" time="0.000">
			<skipped message="Idle round trips of the storage are within the limit: No write waits for the network.">Idle round trips of the storage are within the limit: No write waits for the network.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="storage-loss" time="0.000">
			<skipped message="Packet loss on the storage network is within the limit: No storage traffic crosses the network.">Packet loss on the storage network is within the limit: No storage traffic crosses the network.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="storage-rate" time="0.000">
			<skipped message="The storage network is fast enough to rebuild a disk: No replicated storage crosses a cable of a known rate.">The storage network is fast enough to rebuild a disk: No replicated storage crosses a cable of a known rate.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="jobs-finish-in-time" time="0.000">
			<skipped message="Backups and replications finish within their interval: The design has no backup job, and no replication with `traffic.changedPerDay`.">Backups and replications finish within their interval: The design has no backup job, and no replication with `traffic.changedPerDay`.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="monitors-odd" time="0.000">
			<skipped message="Ceph has an odd number of monitors, at least three: The design has no Ceph.">Ceph has an odd number of monitors, at least three: The design has no Ceph.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="ceph-keeps-two-copies" time="0.000">
			<skipped message="Ceph keeps at least two copies: The design has no Ceph.">Ceph keeps at least two copies: The design has no Ceph.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="ceph-writes-with-one-host-down" time="0.000">
			<skipped message="Ceph keeps writing with one node down: The design has no Ceph with OSDs on several nodes.">Ceph keeps writing with one node down: The design has no Ceph with OSDs on several nodes.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="storage-voters-apart" time="0.000">
			<skipped message="No required failure takes half of the storage’s votes: The design has no Ceph and no Gluster volume with three bricks.">No required failure takes half of the storage’s votes: The design has no Ceph and no Gluster volume with three bricks.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="storage-through-every-single-failure" time="0.000">
			<skipped message="Shared storage survives every required failure: The design has no shared storage.">Shared storage survives every required failure: The design has no shared storage.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="shared-disks-protected" time="0.000">
			<skipped message="Shared disks are protected against two writers: No disk is used by more than one node.">Shared disks are protected against two writers: No disk is used by more than one node.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="capacity-with-one-node-down" time="0.000">
			<skipped message="Ceph has room for a lost disk or node: The design has no Ceph with disks.">Ceph has room for a lost disk or node: The design has no Ceph with disks.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="disks-fit" time="0.000">
			<skipped message="Guest disks and their replicas fit: No node that holds whole guest disks states its disk space.">Guest disks and their replicas fit: No node that holds whole guest disks states its disk space.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="failover-keeps-writes" time="0.000">
			<skipped message="DRBD keeps confirmed writes in a failover: The design has no replicated DRBD resource.">DRBD keeps confirmed writes in a failover: The design has no replicated DRBD resource.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="stretch-sites-equal" time="0.000">
			<skipped message="Both sites of the stretch cluster are equally large: The design has no Ceph in stretch mode.">Both sites of the stretch cluster are equally large: The design has no Ceph in stretch mode.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="stretch-sites-redundant" time="0.000">
			<skipped message="Each site of the stretch cluster has two monitors and two OSD nodes: The design has no Ceph in stretch mode.">Each site of the stretch cluster has two monitors and two OSD nodes: The design has no Ceph in stretch mode.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="ceph-osds-even" time="0.000">
			<skipped message="Ceph’s disks are spread evenly: The design has no Ceph with OSDs on several nodes.">Ceph’s disks are spread evenly: The design has no Ceph with OSDs on several nodes.</skipped>
		</testcase>
		<testcase classname="ringproof.Storage" name="backup-outside-cluster" time="0.000">
			<skipped message="Backups do not go to a guest of the cluster: The design has no backup.">Backups do not go to a guest of the cluster: The design has no backup.</skipped>
		</testcase>
	</testsuite>
	<testsuite name="Redundancy" tests="7" failures="1" errors="0" skipped="6" time="0.000" timestamp="2026-03-01T12:00:01.000Z">
		<properties>
			<property name="seed" value="1"/>
			<property name="command" value="ringproof prove topology/openvpn-two-node.yaml --engine simulator --seed 1"/>
			<property name="engine" value="simulator"/>
			<property name="evidence" value="simulated"/>
			<property name="verdict" value="not-ready"/>
			<property name="score" value="12.8"/>
		</properties>
		<testcase classname="ringproof.Redundancy" name="required-failures-survived" time="0.000">
			<failure type="requirement-missed" message="Guests do not survive every required failure: If node serveur1 or serveur2 fails, only 1 of the 2 votes needed for quorum remains, so no guest can be started, moved or changed. The result is similar for a cold start without serveur1 or serveur2.">Guests do not survive every required failure: If node serveur1 or serveur2 fails, only 1 of the 2 votes needed for quorum remains, so no guest can be started, moved or changed. The result is similar for a cold start without serveur1 or serveur2.
Remedy: Add a QDevice (corosync-qnetd) on the smallest VPS at another location. The nodes reach the witness over their public addresses. To accept it, give `server:serveur1` and `server:serveur2` a reason under `requirements.accept`, and set `requirements.survive: {cold-start: accept}`.
Evidence: simulated
Source: The design’s requirements (`purpose`, `survive`, `accept`), or the purpose that its guests suggest.
accepted: 
causes: votes
failures: 11
tried: 6
violated: server:serveur1, server:serveur2, cold-start:serveur1, cold-start:serveur2</failure>
		</testcase>
		<testcase classname="ringproof.Redundancy" name="single-points-of-failure" time="0.000">
			<skipped message="A risk that does not decide the verdict. Single points of failure: If node serveur1 or serveur2 fails, only 1 of the 2 votes needed for quorum remains, so no guest can be started, moved or changed. If uplink1 or uplink2 fails, no partition has quorum (corosync connects no two nodes), so no guest can be started, moved or changed. The result is similar for the provider network “hoster”, openvpn server of vpn on serveur1 and tunnel serveur1–serveur2 of “vpn”.">A risk that does not decide the verdict. Single points of failure: If node serveur1 or serveur2 fails, only 1 of the 2 votes needed for quorum remains, so no guest can be started, moved or changed. If uplink1 or uplink2 fails, no partition has quorum (corosync connects no two nodes), so no guest can be started, moved or changed. The result is similar for the provider network “hoster”, openvpn server of vpn on serveur1 and tunnel serveur1–serveur2 of “vpn”.</skipped>
		</testcase>
		<testcase classname="ringproof.Redundancy" name="redundant-ring-links" time="0.000">
			<skipped message="A risk that does not decide the verdict. Corosync has no second independent link: Corosync has only one link, which depends on uplink1, uplink2, the provider network “hoster” and openvpn server of vpn on serveur1.">A risk that does not decide the verdict. Corosync has no second independent link: Corosync has only one link, which depends on uplink1, uplink2, the provider network “hoster” and openvpn server of vpn on serveur1.</skipped>
		</testcase>
		<testcase classname="ringproof.Redundancy" name="firewalls-take-over" time="0.000">
			<skipped message="The second firewall is set up to take over user traffic: No guest relies on a pair of firewalls.">The second firewall is set up to take over user traffic: No guest relies on a pair of firewalls.</skipped>
		</testcase>
		<testcase classname="ringproof.Redundancy" name="gateway-per-side" time="0.000">
			<skipped message="No single failure separates the firewalls: No firewalls share an address.">No single failure separates the firewalls: No firewalls share an address.</skipped>
		</testcase>
		<testcase classname="ringproof.Redundancy" name="services-outlive-their-storage" time="0.000">
			<skipped message="Shared disks survive the loss of a target: No guest uses a shared disk.">Shared disks survive the loss of a target: No guest uses a shared disk.</skipped>
		</testcase>
		<testcase classname="ringproof.Redundancy" name="disk-paths-independent" time="0.000">
			<skipped message="The paths to shared disks share no component: No shared disk has several paths.">The paths to shared disks share no component: No shared disk has several paths.</skipped>
		</testcase>
	</testsuite>
	<testsuite name="Quorum" tests="4" failures="0" errors="0" skipped="4" time="0.000" timestamp="2026-03-01T12:00:01.000Z">
		<properties>
			<property name="seed" value="1"/>
			<property name="command" value="ringproof prove topology/openvpn-two-node.yaml --engine simulator --seed 1"/>
			<property name="engine" value="simulator"/>
			<property name="evidence" value="simulated"/>
			<property name="verdict" value="not-ready"/>
			<property name="score" value="12.8"/>
		</properties>
		<testcase classname="ringproof.Quorum" name="quorum-through-every-single-failure" time="0.000">
			<skipped message="A risk that does not decide the verdict. A single failure stops the cluster: 9 of 9 single failures stop the cluster: node serveur1, node serveur2, uplink1 and 6 more.">A risk that does not decide the verdict. A single failure stops the cluster: 9 of 9 single failures stop the cluster: node serveur1, node serveur2, uplink1 and 6 more.</skipped>
		</testcase>
		<testcase classname="ringproof.Quorum" name="even-votes" time="0.000">
			<skipped message="A risk that does not decide the verdict. Votes can split evenly: 2 votes can split 1 to 1, and quorum needs 2.">A risk that does not decide the verdict. Votes can split evenly: 2 votes can split 1 to 1, and quorum needs 2.</skipped>
		</testcase>
		<testcase classname="ringproof.Quorum" name="qdevice-reachable" time="0.000">
			<skipped message="Every node reaches the QDevice: The design has no QDevice.">Every node reaches the QDevice: The design has no QDevice.</skipped>
		</testcase>
		<testcase classname="ringproof.Quorum" name="arbiter-independence" time="0.000">
			<skipped message="The QDevice has its own failure domain: The design has no QDevice.">The QDevice has its own failure domain: The design has no QDevice.</skipped>
		</testcase>
	</testsuite>
	<testsuite name="Split brain" tests="5" failures="0" errors="0" skipped="4" time="0.000" timestamp="2026-03-01T12:00:01.000Z">
		<properties>
			<property name="seed" value="1"/>
			<property name="command" value="ringproof prove topology/openvpn-two-node.yaml --engine simulator --seed 1"/>
			<property name="engine" value="simulator"/>
			<property name="evidence" value="simulated"/>
			<property name="verdict" value="not-ready"/>
			<property name="score" value="12.8"/>
		</properties>
		<testcase classname="ringproof.Split brain" name="split-brain-never" time="0.000">
			<system-out>Two partitions never have quorum at once: In 15 scenarios no two partitions had quorum at once for more than 10 s, and votequorum’s rules allow no such partition.
Evidence: simulated
Source: votequorum(5). Two partitions with quorum both write, and nobody can merge that later. An overlap that ends by itself within one round of the HA manager (10 s) starts nothing.
overlaps: 0
scenarios: 15</system-out>
		</testcase>
		<testcase classname="ringproof.Split brain" name="storage-split-brain-never" time="0.000">
			<skipped message="Storage replicas never diverge: The design has no replicated storage.">Storage replicas never diverge: The design has no replicated storage.</skipped>
		</testcase>
		<testcase classname="ringproof.Split brain" name="lease-held-once" time="0.000">
			<skipped message="Leases keep each guest on one node: No guest runs under a lease.">Leases keep each guest on one node: No guest runs under a lease.</skipped>
		</testcase>
		<testcase classname="ringproof.Split brain" name="services-run-once" time="0.000">
			<skipped message="HA guests run on one node at a time: The cluster moves no guests of this design.">HA guests run on one node at a time: The cluster moves no guests of this design.</skipped>
		</testcase>
		<testcase classname="ringproof.Split brain" name="address-held-once" time="0.000">
			<skipped message="Each moving address has one holder while nothing has failed: The design has no moving addresses.">Each moving address has one holder while nothing has failed: The design has no moving addresses.</skipped>
		</testcase>
	</testsuite>
	<testsuite name="Latency" tests="10" failures="0" errors="0" skipped="8" time="0.000" timestamp="2026-03-01T12:00:01.000Z">
		<properties>
			<property name="seed" value="1"/>
			<property name="command" value="ringproof prove topology/openvpn-two-node.yaml --engine simulator --seed 1"/>
			<property name="engine" value="simulator"/>
			<property name="evidence" value="simulated"/>
			<property name="verdict" value="not-ready"/>
			<property name="score" value="12.8"/>
		</properties>
		<testcase classname="ringproof.Latency" name="spare-links" time="0.000">
			<skipped message="The spare corosync links can take over: Corosync has no spare link.">The spare corosync links can take over: Corosync has no spare link.</skipped>
		</testcase>
		<testcase classname="ringproof.Latency" name="ring-latency" time="0.000">
			<skipped message="A risk that does not decide the verdict. Unknown whether round trips between nodes are within the limit: Round trips between serveur1 and serveur2 may exceed 2 ms. The ping between serveur1 and serveur2 (3 replies) has too few replies to settle that.">A risk that does not decide the verdict. Unknown whether round trips between nodes are within the limit: Round trips between serveur1 and serveur2 may exceed 2 ms. The ping between serveur1 and serveur2 (3 replies) has too few replies to settle that.</skipped>
		</testcase>
		<testcase classname="ringproof.Latency" name="latency-effects" time="0.000">
			<system-out>Latency leaves enough time for the token: At a median round trip of 832 µs, a token rotation takes about 832 µs and an ordered write about 416 µs; memberships break above a round trip of about 1 s (in the ramp: memberships lasted through 2 min at a round trip of 601 ms on link 0, and changed at an estimated 1.6 s).
Evidence: simulated
Source: Run in the lab with corosync 3.1.7 over delayed cables: rotation is about N · D, an ordered write N · D / 2, and the membership breaks at D &gt; T / N (D: one way, T: effective token).
breaksAtRttMs: 1000
brokeAtDelayMs: 400
brokeAtRttMs: none
designedRttMsMax: 0.955
orderedWriteMs: 0.416
p99Ms: 0.944
rotationMs: 0.832
rttMs: 0.832
tunnelMs: 0.1312
tunnelMsMax: 1.14
tunnelMsMin: 0.04
wholeUpToRttMs: 600.9</system-out>
		</testcase>
		<testcase classname="ringproof.Latency" name="packet-loss" time="0.000">
			<system-out>Packet loss on the corosync path is within the limit: 0 % of 2000 round trips are lost between serveur1 and serveur2; limit: below 0.5 %. In the ramp, memberships changed at 20 % loss per cable on link 0.
Evidence: simulated
Source: Run in the lab with corosync 3.1.7, three nodes, token 1000: 0.5 % loss on each uplink makes an ordered write take 101 ms, 1 % 199 ms with membership changes, 5 % 995 ms.
lossRatio: 0
pair: serveur1 and serveur2
samples: 2000</system-out>
		</testcase>
		<testcase classname="ringproof.Latency" name="ring-jitter" time="0.000">
			<skipped message="Jitter is within the limit: The design limits no jitter.">Jitter is within the limit: The design limits no jitter.</skipped>
		</testcase>
		<testcase classname="ringproof.Latency" name="figures-after-failure" time="0.000">
			<skipped message="Detours after a failure stay within the limits: No failure leaves another path that is slower or loses packets.">Detours after a failure stay within the limits: No failure leaves another path that is slower or loses packets.</skipped>
		</testcase>
		<testcase classname="ringproof.Latency" name="ring-under-load" time="0.000">
			<skipped message="Round trips stay within the limit under load: The design has no guests or storage whose traffic crosses a cable.">Round trips stay within the limit under load: The design has no guests or storage whose traffic crosses a cable.</skipped>
		</testcase>
		<testcase classname="ringproof.Latency" name="spanning-tree-root" time="0.000">
			<skipped message="The answers hold with any root of the spanning tree: No spanning tree has a random root that decides which cables are blocked.">The answers hold with any root of the spanning tree: No spanning tree has a random root that decides which cables are blocked.</skipped>
		</testcase>
		<testcase classname="ringproof.Latency" name="ring-and-storage" time="0.000">
			<skipped message="Corosync uses a link free of storage traffic: No storage traffic crosses the network.">Corosync uses a link free of storage traffic: No storage traffic crosses the network.</skipped>
		</testcase>
		<testcase classname="ringproof.Latency" name="nodeid-order" time="0.000">
			<skipped message="Node IDs keep the token path short: All nodes are at one site, or the design names no sites.">Node IDs keep the token path short: All nodes are at one site, or the design names no sites.</skipped>
		</testcase>
	</testsuite>
	<testsuite name="Recovery" tests="23" failures="1" errors="0" skipped="19" time="0.000" timestamp="2026-03-01T12:00:01.000Z">
		<properties>
			<property name="seed" value="1"/>
			<property name="command" value="ringproof prove topology/openvpn-two-node.yaml --engine simulator --seed 1"/>
			<property name="engine" value="simulator"/>
			<property name="evidence" value="simulated"/>
			<property name="verdict" value="not-ready"/>
			<property name="score" value="12.8"/>
		</properties>
		<testcase classname="ringproof.Recovery" name="outage-after-fault" time="0.000">
			<failure type="requirement-missed" message="Quorum returns too late after a fault: In the test “Restart of the VPN server’s daemon”, the cluster had no working quorum for 2 min 2 s; required: below 50 s.">Quorum returns too late after a fault: In the test “Restart of the VPN server’s daemon”, the cluster had no working quorum for 2 min 2 s; required: below 50 s.
Remedy: Shorten the keepalive of vpn, or take corosync off that tunnel.
Evidence: simulated
Source: Proxmox VE, pve-ha-manager: a node with guests that has no quorum for about 50 to 60 s resets itself.
limitMs: 50000
longestMs: 122000
outageMs node-crash:serveur1: 116800
outageMs node-crash:serveur2: 2082
outageMs provider-down:hoster: 340
outageMs servers-apart: 340
outageMs uplink-down:uplink1: 340
outageMs uplink-down:uplink2: 340
outageMs vpn-daemon-restarts: 122000
outageMs vpn-server-dies: 116800</failure>
		</testcase>
		<testcase classname="ringproof.Recovery" name="service-away-after-fault" time="0.000">
			<skipped message="HA guests restart within the limit: The design limits no guest downtime.">HA guests restart within the limit: The design limits no guest downtime.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="services-come-back" time="0.000">
			<skipped message="HA guests restart after every required failure: The cluster moves no guests of this design.">HA guests restart after every required failure: The cluster moves no guests of this design.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="shutdowns-proceed" time="0.000">
			<skipped message="Nodes can be evacuated for a reboot: No scenario shut a node down in maintenance mode or under the `migrate` policy.">Nodes can be evacuated for a reboot: No scenario shut a node down in maintenance mode or under the `migrate` policy.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="resets-leave-a-cluster" time="0.000">
			<skipped message="Nodes are reset only while others have quorum: Nothing resets nodes of this design.">Nodes are reset only while others have quorum: Nothing resets nodes of this design.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="fencing-reaches-lost-nodes" time="0.000">
			<skipped message="Lost nodes can be fenced after each failure in the table: No fence device has to be reached in this design.">Lost nodes can be fenced after each failure in the table: No fence device has to be reached in this design.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="fencing-race" time="0.000">
			<skipped message="One of two nodes survives when they lose contact: Only two nodes with `two_node` can fence each other at the same time.">One of two nodes survives when they lose contact: Only two nodes with `two_node` can fence each other at the same time.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="comes-together-again" time="0.000">
			<system-out>The cluster re-forms after every repair: The cluster re-formed after each of 9 repairs, within 2 min 1 s.
Evidence: simulated
Source: Liveness: once every fault has ended, only the cluster’s own timers may keep its nodes apart.
repairs: 9
slowestMs: 121000</system-out>
		</testcase>
		<testcase classname="ringproof.Recovery" name="token-vs-tunnel-restart" time="0.000">
			<skipped message="A risk that does not decide the verdict. Corosync times out before tunnels recover: The openvpn tunnel vpn may need 4 min to recover from a failure; corosync times out after 2.2 s. A tunnel failure can then drop nodes from the cluster. After a long outage, vpn may need 5 min 30 s to reconnect.">A risk that does not decide the verdict. Corosync times out before tunnels recover: The openvpn tunnel vpn may need 4 min to recover from a failure; corosync times out after 2.2 s. A tunnel failure can then drop nodes from the cluster. After a long outage, vpn may need 5 min 30 s to reconnect.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="address-vs-tunnel" time="0.000">
			<skipped message="Tunnels recover before a standby takes the address: No address is advertised by multicast through a tinc mesh.">Tunnels recover before a standby takes the address: No address is advertised by multicast through a tinc mesh.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="token-vs-watchdog" time="0.000">
			<skipped message="Corosync re-forms before the watchdog fires: No watchdog resets nodes of this design.">Corosync re-forms before the watchdog fires: No watchdog resets nodes of this design.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="token-and-consensus" time="0.000">
			<system-out>Corosync re-forms within 30 s: With 2 nodes, corosync needs 2.2 s to re-form; Proxmox VE suggests less than 30 s.
Evidence: forecast
Source: pve-docs 9.2, pvecm, Changing the Token Coefficient: token and consensus together should stay below 30 s, with or without HA.
tokenAndConsensusMs: 2200</system-out>
		</testcase>
		<testcase classname="ringproof.Recovery" name="qdevice-vs-sbd" time="0.000">
			<skipped message="The QDevice answers before sbd’s watchdog fires: The design does not combine a QDevice with diskless sbd.">The QDevice answers before sbd’s watchdog fires: The design does not combine a QDevice with diskless sbd.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="sbd-settings" time="0.000">
			<skipped message="The timeouts of sbd and Pacemaker match: The design does not use sbd.">The timeouts of sbd and Pacemaker match: The design does not use sbd.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="cold-start-order" time="0.000">
			<skipped message="Guests that the cluster depends on can start after a power cut: No server of the design is a guest.">Guests that the cluster depends on can start after a power cut: No server of the design is a guest.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="links-vs-token" time="0.000">
			<skipped message="A dead corosync link is noticed before the token is lost: There is no second link that would take over.">A dead corosync link is noticed before the token is lost: There is no second link that would take over.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="repaired-cable-used" time="0.000">
			<skipped message="OpenFabric uses a repaired cable within seconds: No nodes route for each other with OpenFabric.">OpenFabric uses a repaired cable within seconds: No nodes route for each other with OpenFabric.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="switching-vs-token" time="0.000">
			<skipped message="Layer-2 failover completes before corosync times out: The corosync path has no spanning tree and no LACP.">Layer-2 failover completes before corosync times out: The corosync path has no spanning tree and no LACP.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="switching-vs-watchdog" time="0.000">
			<skipped message="The network fails over before the watchdog fires: No watchdog resets nodes of this design.">The network fails over before the watchdog fires: No watchdog resets nodes of this design.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="network-before-cluster" time="0.000">
			<system-out>The network forwards traffic before a booting node forms a cluster of its own: Corosync has a link on which neither spanning tree nor LACP delays traffic after link-up.
Evidence: forecast
Source: IEEE 802.1AX, 6.4.15 (2 s before a cable is attached), 802.1D (twice 15 s with STP, 3 s behind a port of RSTP), against consensus: a corosync that hears nobody for so long forms a ring of its own (totemsrp.c, memb_consensus_timeout).
readyMs: 0</system-out>
		</testcase>
		<testcase classname="ringproof.Recovery" name="leases-move" time="0.000">
			<skipped message="Leased guests restart where the disk is reachable: No guest runs under a lease.">Leased guests restart where the disk is reachable: No guest runs under a lease.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="ha-workers-suffice" time="0.000">
			<skipped message="The HA manager gets to every guest of a node: No guest has the HA of Proxmox VE.">The HA manager gets to every guest of a node: No guest has the HA of Proxmox VE.</skipped>
		</testcase>
		<testcase classname="ringproof.Recovery" name="hung-storage-vs-watchdog" time="0.000">
			<skipped message="Hung I/O fails before the watchdog fires: No watchdog guards leases on a shared disk.">Hung I/O fails before the watchdog fires: No watchdog guards leases on a shared disk.</skipped>
		</testcase>
	</testsuite>
	<testsuite name="Scenarios" tests="28" failures="0" errors="0" skipped="13" time="1114.247" timestamp="2026-03-01T12:00:01.000Z">
		<properties>
			<property name="seed" value="1"/>
			<property name="command" value="ringproof prove topology/openvpn-two-node.yaml --engine simulator --seed 1"/>
			<property name="engine" value="simulator"/>
			<property name="evidence" value="simulated"/>
			<property name="verdict" value="not-ready"/>
			<property name="score" value="12.8"/>
		</properties>
		<testcase classname="ringproof.Scenarios" name="steady-state: Steady state" time="26.716">
			<system-out>both nodes kept quorum</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="under-load: Round trips under the design’s own traffic" time="0.000">
			<skipped message="The design has no guests or storage whose traffic crosses a cable.">The design has no guests or storage whose traffic crosses a cable.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="latency-ramp: Rising latency: 2 ms, 5 ms and far beyond" time="251.228">
			<system-out>memberships lasted through 2 min at a round trip of 601 ms on link 0, and changed at an estimated 1.6 s
Impairment of uplink1, uplink2, extraDelay 0.6ms
Impairment of uplink1, uplink2, extraDelay 1.5ms
Impairment of uplink1, uplink2, extraDelay 5ms
Impairment of uplink1, uplink2, extraDelay 25ms
Impairment of uplink1, uplink2, extraDelay 150ms
Impairment of uplink1, uplink2, extraDelay 400ms</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="loss-ramp: Rising packet loss: 0.1 % to 20 %" time="385.131">
			<system-out>memberships lasted through 2 min at 5 % loss per cable on link 0, and changed at 20 %
Impairment of uplink1, uplink2, loss 0.1%
Impairment of uplink1, uplink2, loss 1%
Impairment of uplink1, uplink2, loss 5%
Impairment of uplink1, uplink2, loss 20%</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="cut-and-heal: Partition and repair, then a cut shorter than the token timeout" time="10.077">
			<system-out>both nodes quorate again after 3.54 s without quorum; cluster stalled for 5.58 s
Partition around serveur1
Partition around serveur1</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="servers-apart: Partition between the first node and all others" time="7.576">
			<system-out>no quorum until the repair; all joined again 340 ms after the repair
Partition around serveur1</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="halves-apart: Partition into two sides with equal votes" time="0.000">
			<skipped message="The scenario needs a cluster of at least 4 nodes; the design has 2.">The scenario needs a cluster of at least 4 nodes; the design has 2.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="one-pair-apart: Two nodes lose contact but reach all others" time="0.000">
			<skipped message="The scenario needs a cluster of at least 3 nodes; the design has 2.">The scenario needs a cluster of at least 3 nodes; the design has 2.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="cable-cut: Cut of one cable" time="0.000">
			<skipped message="The design has no cable.">The design has no cable.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="ring-cable-one-way: Unidirectional failure of a corosync link" time="0.000">
			<skipped message="Corosync runs over no cable inside a site.">Corosync runs over no cable inside a site.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="storage-cable-one-way: Unidirectional failure of a storage link" time="0.000">
			<skipped message="No cable carries storage traffic without corosync.">No cable carries storage traffic without corosync.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="uplink-down:uplink1: Loss of one uplink: uplink1" time="7.576">
			<system-out>no quorum until the repair; all joined again 340 ms after the repair
Uplink failure of uplink1</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="uplink-down:uplink2: Loss of one uplink: uplink2" time="7.576">
			<system-out>no quorum until the repair; all joined again 340 ms after the repair
Uplink failure of uplink2</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="switch-down: Power loss of one switch" time="0.000">
			<skipped message="The design has no switch.">The design has no switch.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="gateway-down: Failure of one router or firewall" time="0.000">
			<skipped message="No server forwards traffic for others.">No server forwards traffic for others.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="controller-down: Failure of one storage controller" time="0.000">
			<skipped message="No array has several controllers.">No array has several controllers.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="provider-down:hoster: Outage of one provider: hoster" time="7.576">
			<system-out>no quorum until the repair; all joined again 340 ms after the repair
Outage of the provider hoster</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="arbiter-dies: Failure of the quorum device" time="0.000">
			<skipped message="The scenario is about a QDevice; the design has none.">The scenario is about a QDevice; the design has none.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="node-crash:serveur1: Crash of one node: serveur1" time="124.035">
			<system-out>no quorum until the repair; all joined again 1 min 57 s after the repair
Crash of serveur1</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="node-crash:serveur2: Crash of one node: serveur2" time="9.317">
			<system-out>no quorum until the repair; all joined again 2.08 s after the repair
Crash of serveur2</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="site-down:dc: Power loss of one site: dc" time="7.286">
			<system-out>no quorum until the repair; all joined again 2.09 s after the repair
Power loss of the site dc</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="shared-risk-strikes: Failure of a shared component" time="0.000">
			<skipped message="The design names no shared risk, such as a power strip or a rack.">The design names no shared risk, such as a power strip or a rack.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="cold-start-one-node: Cold start of a single node" time="5.727">
			<system-out>there was no quorum from the start; all joined again 327 ms after the repair</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="cold-start-one-missing: Cold start with one node missing" time="0.000">
			<skipped message="The scenario needs a cluster of at least 3 nodes; the design has 2.">The scenario needs a cluster of at least 3 nodes; the design has 2.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="cold-start-all: Power cut of all nodes" time="0.000">
			<skipped message="The scenario is about servers that are guests; the design has none.">The scenario is about servers that are guests; the design has none.</skipped>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="multicast-blocked-cold-start: Cold start with multicast blocked on every switch and provider" time="15.202">
			<system-out>both nodes quorate again after 326 ms without quorum
Multicast blocked at hoster</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="vpn-server-dies: Failure of the VPN server’s machine" time="124.035">
			<system-out>no quorum until the repair; all joined again 1 min 57 s after the repair
Crash of serveur1</system-out>
		</testcase>
		<testcase classname="ringproof.Scenarios" name="vpn-daemon-restarts: Restart of the VPN server’s daemon" time="125.187">
			<system-out>both nodes quorate again after 1 min 59 s without quorum; cluster stalled for 2 min 2 s
Restart of a daemon at vpn</system-out>
		</testcase>
	</testsuite>
</testsuites>
