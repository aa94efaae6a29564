/** Two servers with a guest each, bonded to an MLAG pair. Their users sit behind the second switch, so the first may fail. */
export const bondedOffice = (
	bond: string,
	switches = '{mlag: pair, keepalive: true}',
): string => `schemaVersion: 2
name: bonded-office
servers:
  n1..2:
    interfaces:
      eth0: {}
      eth1: {}
      bond0: {kind: bond, ports: [eth0, eth1], ${bond}}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.0.0.$n/24}
  office: {role: bystander, interfaces: {eth0: {address: 10.0.0.100/24}}}
switches: {sw1..2: ${switches}}
cables:
  n1..2-a: {ends: [n$n.eth0, sw1]}
  n1..2-b: {ends: [n$n.eth1, sw2]}
  peer: {ends: [sw1, sw2]}
  desk: {ends: [office.eth0, sw2]}
stack: {preset: none}
services:
  vm1..2: {server: n1..2, users: office, network: vmbr0}
`;

export const ACTIVE_BACKUP = 'mode: active-backup';
export const FAST_LACP = 'mode: 802.3ad, lacpRate: fast';
