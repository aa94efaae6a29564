/** A Proxmox VE cluster on one switch, whose nodes n1, n2 and so on have these votes. */
export const designWithVotes = (votes: readonly number[]): string => `schemaVersion: 2
name: votes
servers:
${votes.map((count, index) => `  n${index + 1}: {votes: ${count}, interfaces: {eth0: {address: 10.0.0.${index + 1}/24}}}`).join('\n')}
switches: {lan: {}}
cables:
  lan1..${votes.length}: {ends: [n$n.eth0, lan], rate: 1Gbit}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
`;
