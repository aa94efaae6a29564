/** Composes the journals of three Proxmox VE nodes, in the wording of corosync 3.1 and pve-cluster 8. */
import {explain} from '../../../../src/app/explain/explain.ts';
import type {Explanation} from '../../../../src/operations/explain/explanation.types.ts';

export const NODES = ['alpha', 'beta', 'gamma'];
export const ZERO_MS = Date.UTC(2026, 5, 9, 14);
const NOW_MS = Date.UTC(2026, 11, 1);

/** Seconds after `ZERO_MS`, node, and the line from the program’s name on. */
export type Line = readonly [second: number, node: string, text: string];

const idOf = (node: string) => NODES.indexOf(node) + 1;
const idsOf = (nodes: readonly string[]) => nodes.map(idOf).join(' ');
const but = (node: string, nodes = NODES) => nodes.filter(other => other !== node);

export const corosync = (second: number, node: string, text: string): Line => [
	second,
	node,
	`corosync[900]:   ${text}`,
];
export const kernel = (second: number, node: string, text: string): Line => [
	second,
	node,
	`kernel: ${text}`,
];

type Change = {
	members: readonly string[];
	left?: readonly string[];
	joined?: readonly string[];
	quorum?: boolean;
	isOrderly?: boolean;
};

export function ring(second: number, node: string, change: Change): Line[] {
	const {members, left = [], joined = [], quorum, isOrderly = false} = change;
	const part = (word: string, nodes: readonly string[]) =>
		nodes.length === 0 ? '' : ` ${word}: ${idsOf(nodes)}`;
	const id = `${idOf(members[0] ?? '')}.${(second + 1e6).toString(16)}`;
	return [
		`[QUORUM] Sync members[${members.length}]: ${idsOf(members)}`,
		`[TOTEM ] A new membership (${id}) was formed. Members${part('joined', joined)}${part('left', left)}`,
		...(left.length === 0 || isOrderly
			? []
			: [`[TOTEM ] Failed to receive the leave message. failed: ${idsOf(left)}`]),
		...(quorum === undefined
			? []
			: [`[QUORUM] This node is within the ${quorum ? '' : 'non-'}primary component`]),
		`[QUORUM] Members[${members.length}]: ${idsOf(members)}`,
		'[MAIN  ] Completed service synchronization, ready to provide service.',
	].map(text => corosync(second, node, text));
}

/** A node misses its peers from this second on, and goes on without them 8 s later. */
export const misses = (
	second: number,
	node: string,
	[lost, rest]: readonly [string[], string[]],
): Line[] => [
	...lost.map(peer =>
		corosync(second + 1, node, `[KNET  ] link: host: ${idOf(peer)} link: 0 is down`),
	),
	corosync(
		second + 4,
		node,
		'[TOTEM ] A processor failed, forming new configuration: token timed out (3650ms), waiting 4380ms for consensus.',
	),
	...ring(second + 8, node, {members: rest, left: lost, ...(rest.length === 1 && {quorum: false})}),
];

export const peersLose = (second: number, node: string, nodes = NODES): Line[] =>
	but(node, nodes).flatMap(peer => misses(second, peer, [[node], but(node, nodes)]));

export const cutOff = (second: number, node: string, nodes = NODES): Line[] => [
	...misses(second, node, [but(node, nodes), [node]]),
	...peersLose(second, node, nodes),
];

export const rejoins = (second: number, node: string): Line[] => [
	...ring(second, node, {members: NODES, joined: but(node), quorum: true}),
	...but(node).flatMap(peer => ring(second, peer, {members: NODES, joined: [node]})),
];

export const boots = (second: number, node: string): Line[] => [
	kernel(second, node, 'Linux version 6.8.12-4-pve (build@proxmox)'),
	[second + 2, node, 'systemd[1]: Starting networking.service - Network initialization...'],
	kernel(second + 2, node, 'vmbr0: port 1(eno1) entered disabled state'),
	kernel(second + 5, node, 'vmbr0: port 1(eno1) entered forwarding state'),
	[second + 8, node, 'pmxcfs[800]: [quorum] crit: quorum_initialize failed: 2'],
	corosync(second + 10, node, '[MAIN  ] Corosync Cluster Engine  starting up'),
	...ring(second + 10, node, {members: [node], joined: [node]}),
];

export const shutsDown = (second: number, node: string): Line[] => [
	[second - 20, node, 'systemd-logind[600]: System is rebooting.'],
	...NODES.map(writer =>
		corosync(second, writer, `[CFG   ] Node ${idOf(node)} was shut down by sysadmin`),
	),
	corosync(second, node, '[SERV  ] Unloading all Corosync service engines.'),
	...but(node).flatMap(peer => [
		...ring(second, peer, {members: but(node), left: [node], isOrderly: true}),
		corosync(second + 1, peer, `[KNET  ] link: host: ${idOf(node)} link: 0 is down`),
	]),
];

export const reboots = (second: number, node: string): Line[] => [
	...shutsDown(second, node),
	...boots(second + 90, node),
	...rejoins(second + 105, node),
];

/** Every node logs something an hour before and after. */
export const quiet = (...seconds: readonly number[]): Line[] =>
	seconds.flatMap(second =>
		NODES.map((node): Line => [
			second,
			node,
			'pmxcfs[800]: [dcdb] notice: data verification successful',
		]),
	);

export function stampOf(atMs: number): string {
	const [, day, month, , time] = new Date(atMs).toUTCString().split(' ');
	return `${month} ${day} ${time}`;
}

export type Files = Readonly<Record<string, readonly string[]>>;

export const filesOf = (
	lines: readonly Line[],
	stamp = (second: number) => stampOf(ZERO_MS + second * 1000),
): Files =>
	Object.fromEntries(
		[...new Set(lines.map(([, node]) => node))].map(name => [
			`${name}.log`,
			lines
				.filter(([, node]) => node === name)
				.sort(([a], [b]) => a - b)
				.map(([second, node, text]) => `${stamp(second)} ${node} ${text}`),
		]),
	);

export async function explainFiles(files: Files): Promise<Explanation> {
	const logs = Object.entries(files).map(([name, lines]) => ({name, text: [lines.join('\n')]}));
	return (await explain(logs, {clock: () => NOW_MS})).explanation;
}

export const explainLines = (...lines: readonly (readonly Line[])[]): Promise<Explanation> =>
	explainFiles(filesOf([...quiet(-3600, 3600), ...lines.flat()]));

export const HANG = 'e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:';
export const link = (port: string, state: 'Up' | 'Down') =>
	`igb 0000:01:00.0 ${port}: igb: ${port} NIC Link is ${state}`;
