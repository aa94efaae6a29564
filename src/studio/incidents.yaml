# Failures that really happened, as the studio lists them. `case` is a folder of test/fixtures/reality/incidents, whose design
# and scenario are played, and whose facts `npm run task accuracy` holds against the simulator.
- case: 01-two-node-reboot
  scenario: scenario.yaml
  title: One of two nodes reboots for an update, and the other one freezes
  told: A kernel update on pve2. While it rebooted, nothing could be started or changed on pve1, though nothing was wrong with it.
  lesson: With two votes, quorum needs both. A third vote, even on a Raspberry Pi, keeps the other node going.
- case: 06-swapped-nics
  scenario: pair.yaml
  title: Two of three nodes lose contact, and the whole cluster resets itself
  told: One route was lost, between node1 and node3; both still heard node2. New memberships formed every few seconds, until every watchdog had fired.
  lesson: Half a failure is worse than a whole one. A second corosync link over other switches keeps the cluster running.
- case: 02-ovh-vrack-card
  scenario: scenario.yaml
  title: A NIC fails, and both nodes stop though they can reach each other
  told: The cluster talked over the provider’s private network only. One NIC there failed; the public NICs of both nodes worked all the time.
  lesson: Corosync only uses the networks that it is configured for. Give it every network as a link.
- case: 44-two-node-both-active
  scenario: network-down.yaml
  title: Two nodes lose contact, and each acts as the only survivor
  told: With two_node and without fencing, each node took itself for the survivor. All services ran twice.
  lesson: A node that may continue alone has to be sure that the other one has stopped. That is what fencing is for.
- case: 39-proxies-on-one-host
  scenario: host-reboots.yaml
  title: Two redundant proxies go down together
  told: The second proxy took over within three seconds whenever the first one failed. Then the node that ran both of them rebooted.
  lesson: A redundant pair still fails together if it shares a part. Name that part in the design, and Findings shows the risk.
- case: 40-gluster-45s
  scenario: brick-dies.yaml
  title: One of two storage nodes dies, and every disk hangs for 45 seconds
  told: Both copies were complete. The guests hung for about 45 s all the same, until the client timed out on the dead node.
  lesson: Even a redundant system pauses until its timeout runs out. Here that is Gluster’s network.ping-timeout of 42 s. The wait is one to two times that, depending on when the last ping was answered, and the simulator plays the longest, 84 s.
- case: 19-backup-over-4g
  scenario: scenario.yaml
  title: A backup fills the line, and a node drops out of the cluster
  told: Six nodes in one city, one of them on a 4G line. It was stable until a backup filled that line and packets waited for ten seconds.
  lesson: Corosync needs little bandwidth, but low latency. Keep large transfers off its network, or limit their rate.
- case: 30-two-switches-ceph
  scenario: power-off.yaml
  title: A node loses power, and it takes two minutes to move its guests
  told: Three nodes at home, two switches, Ceph. It went as it should; this is what the two minutes are made of. Here the guest then finds no memory on the smallest node, since Ringproof allows each OSD what Ceph asks for.
  lesson: The others first have to be sure that the node is off. That takes most of the time.
