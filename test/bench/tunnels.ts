/**
 * What a kind of tunnel costs, in processor time of whole commands on the drafts of `init --where rented`.
 *
 *   npm run bench tunnels                          everything; builds the old revision first
 *   npm run bench tunnels -- --short               3, 5 and 8 nodes, two seeds
 *   npm run bench tunnels -- --nodes 16 --seeds 2  the sizes to prove, and the number of seeds
 *   npm run bench tunnels -- --only check          or prove, or large
 *   npm run bench tunnels -- --old ../released     another revision, or the folder of a built checkout
 *
 * It exits with 1 if a goal is missed:
 * - A simulated proof over tinc or OpenVPN takes at most three times that over WireGuard, with every seed.
 * - With 30 nodes on one switch, a simulated proof over tinc takes at most three times that without a tunnel.
 * - With 32 nodes, `check` of any kind takes at most half of what WireGuard took in the old revision, and less than 1 GB.
 */
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {parseArgs} from 'node:util';
import {init} from '../../src/app/init/init.ts';
import {meshDesign} from '../_support/mesh-design.ts';
import {builtFolder} from './_support/built-folder.ts';
import {runCommand, type Figures} from './_support/run-command.ts';

const PROOF_RATIO_MAX = 3;
const CHECK_RATIO_MAX = 0.5;
const CHECK_MIB_MAX = 1e9 / 2 ** 20;
const CHECKED_NODES = 32;
const LARGE_NODES = 30;
const LIMIT_S = 900;

const {values: options} = parseArgs({
	options: {
		short: {type: 'boolean', default: false},
		nodes: {type: 'string'},
		seeds: {type: 'string'},
		only: {type: 'string'},
		old: {type: 'string', default: 'f2a37d37'},
	},
});

const draft = (vpn: 'wireguard' | 'tinc' | 'openvpn', nodes: number): string =>
	init({where: 'rented', vpn, nodes}).text;

const scratch = mkdtempSync(join(tmpdir(), 'ringproof-tunnels-'));
try {
	const parts = {prove: compareProofs, large: compareLargeProofs, check: compareChecks};
	for (const [name, compare] of Object.entries(parts)) {
		if ((options.only ?? name) === name) {
			await compare();
		}
	}
} finally {
	rmSync(scratch, {recursive: true, force: true});
}

async function compareProofs(): Promise<void> {
	const sizes = (options.nodes ?? (options.short ? '3,5,8' : '3,5,8,16')).split(',').map(Number);
	const seedCount = Number(options.seeds ?? (options.short ? 2 : 8));
	print('prove', 'nodes', 'seed', 'CPU s', 'MiB', 'ratio');
	for (const nodes of sizes) {
		for (let seed = 1; seed <= seedCount; seed++) {
			const words = ['prove', '--engine', 'simulator', '--seed', String(seed)];
			const reference = await measure(draft('wireguard', nodes), words);
			print('wireguard', nodes, seed, ...cellsOf(reference));
			for (const vpn of ['tinc', 'openvpn'] as const) {
				const figures = await measure(draft(vpn, nodes), words);
				const ratio = figures.cpuS / reference.cpuS;
				print(vpn, nodes, seed, ...cellsOf(figures), ...graded(ratio, ratio <= PROOF_RATIO_MAX));
			}
		}
	}
}

async function compareLargeProofs(): Promise<void> {
	print('prove', 'nodes', 'seed', 'CPU s', 'MiB', 'ratio');
	for (let seed = 1; seed <= Number(options.seeds ?? 1); seed++) {
		const words = ['prove', '--engine', 'simulator', '--seed', String(seed)];
		const reference = await measure(meshDesign(LARGE_NODES, null), words);
		print('switch', LARGE_NODES, seed, ...cellsOf(reference));
		const figures = await measure(meshDesign(LARGE_NODES, 'tinc'), words);
		const ratio = figures.cpuS / reference.cpuS;
		print(
			'tinc',
			LARGE_NODES,
			seed,
			...cellsOf(figures),
			...graded(ratio, ratio <= PROOF_RATIO_MAX),
		);
	}
}

async function compareChecks(): Promise<void> {
	const wireguard = draft('wireguard', CHECKED_NODES);
	// `init` drafts no other mesh. GRE and OpenVPN without a server join only two ends.
	const designs = {
		wireguard,
		tinc: draft('tinc', CHECKED_NODES),
		openvpn: draft('openvpn', CHECKED_NODES),
		vxlan: wireguard.replace('kind: wireguard', 'kind: vxlan\n    vni: 7'),
		tailscale: wireguard.replace('kind: wireguard', 'kind: tailscale'),
		zerotier: wireguard.replace('kind: wireguard', 'kind: zerotier'),
	};
	print('check', 'nodes', 'build', 'CPU s', 'MiB', 'ratio');
	const reference = await measure(wireguard, ['check'], builtFolder(options.old));
	print('wireguard', CHECKED_NODES, 'old', ...cellsOf(reference));
	for (const [kind, design] of Object.entries(designs)) {
		const figures = await measure(design, ['check']);
		const ratio = figures.cpuS / reference.cpuS;
		const isMet = ratio <= CHECK_RATIO_MAX && figures.memoryMiB < CHECK_MIB_MAX;
		print(kind, CHECKED_NODES, 'new', ...cellsOf(figures), ...graded(ratio, isMet));
	}
}

async function measure(design: string, words: readonly string[], checkout = '.'): Promise<Figures> {
	writeFileSync(join(scratch, 'draft.yaml'), design);
	const place = {checkout, cwd: scratch, limitS: LIMIT_S};
	const figures = await runCommand([...words, 'draft.yaml'], place);
	if (figures === null) {
		throw new Error(`${words.join(' ')} did not end within ${LIMIT_S} s`);
	}
	return figures;
}

function cellsOf({cpuS, memoryMiB}: Figures): readonly string[] {
	return [cpuS.toFixed(1), memoryMiB.toFixed(0)];
}

function graded(ratio: number, isMet: boolean): readonly string[] {
	if (!isMet) {
		process.exitCode = 1;
	}
	return [ratio.toFixed(2), isMet ? '' : 'missed'];
}

function print(...cells: readonly (string | number)[]): void {
	process.stdout.write(`${cells.map(cell => String(cell).padStart(10)).join('')}\n`);
}
