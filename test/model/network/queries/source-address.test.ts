/** Linux sends to a gateway from the address in that gateway's subnet (net/ipv4/fib_semantics.c, fib_info_update_nhc_saddr). */
import test from 'ava';
import {withoutAdvice} from '../../../_support/without-advice.ts';

const DESIGN = `schemaVersion: 1
name: sample
providers: {internet: {preset: internet}}
servers:
  pve1..2:
    interfaces:
      eth0: {address: 192.168.77.$n/24, moreAddresses: [192.168.1.1$n/24], gateway: 192.168.1.1}
  router: {role: firewall, interfaces: {lan: {address: 192.168.1.1/24}, wan: {address: 198.51.100.2/24, gateway: 198.51.100.1}}}
  vps: {role: arbiter, interfaces: {eth0: {address: 203.0.113.2/24, gateway: 203.0.113.1}}}
switches: {sw: {}}
cables:
  pve1..2-lan: {ends: [pve$n.eth0, sw], rate: 1Gbit}
  router-lan: {ends: [router.lan, sw], rate: 1Gbit}
uplinks:
  line: {from: router.wan, to: internet}
  vps-line: {from: vps.eth0, to: internet}
overlays:
  zt: {kind: zerotier, members: [pve1, pve2, vps], subnet: 10.8.0.0/24, addresses: {pve1: 10.8.0.1, pve2: 10.8.0.2, vps: 10.8.0.3}}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}], quorum: {device: {net: {host: vps, address: 10.8.0.3}}}}
requirements: {purpose: home}
`;

const swapped = (text: string): string =>
	text.replace(/address: (\S+), moreAddresses: \[(\S+)\]/, 'address: $2, moreAddresses: [$1]');

function outcomeOf(text: string) {
	const {verdict, checks, consequences} = withoutAdvice(text);
	return {verdict, statuses: [...checks, ...consequences].map(({id, status}) => `${id} ${status}`)};
}

for (const [way, design] of Object.entries({
	'through a tunnel': DESIGN,
	'behind the router': DESIGN.replace(', address: 10.8.0.3', ', address: 203.0.113.2'),
})) {
	test(`the order of a NIC’s addresses changes nothing for a QDevice ${way}`, t => {
		t.not(swapped(design), design);
		t.deepEqual(outcomeOf(design), outcomeOf(swapped(design)));
		t.true(outcomeOf(design).statuses.includes('qdevice-reachable pass'));
	});
}
