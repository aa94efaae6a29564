/** Checks whether every node was read, and has the processors and memory of the design. */
import {counted} from '../../../core/text.ts';
import {formatGiB} from '../../../model/workload/capacity.ts';
import type {AcceptanceCheck, AcceptanceItem} from '../acceptance.types.ts';
import type {MatchedNode} from '../match.ts';
import type {Measured} from '../measure.ts';
import {type Machine, processorsOf, READ} from '../read/machine.ts';
import {gapOf, outputOf} from '../../collect/script.ts';
import {
	buildAcceptanceCheck,
	countPassing,
	failedItem,
	type ItemMeasurement,
	nodeItem,
	passedItem,
	unmeasuredItem,
	worstItemStatus,
} from './_check.ts';

export function machineChecks(measured: Measured): readonly AcceptanceCheck[] {
	const read = readItems(measured);
	const designed = counted(measured.nodes.length, 'node');
	return [
		...buildAcceptanceCheck(
			{id: 'nodes', title: 'Nodes', designed, measured: `${countPassing(read)} read over SSH`},
			read,
		),
		...buildAcceptanceCheck(
			{id: 'resources', title: 'Processors and memory'},
			measured.nodes.flatMap(resourceItems),
		),
	];
}

function readItems({nodes, failures}: Measured): readonly AcceptanceItem[] {
	const known = nodes.map(({server: {id}, machine}): AcceptanceItem => {
		const failure = failures.get(machine?.host ?? '')?.replace(/\.$/, '');
		const outcome =
			machine === null
				? unmeasuredItem({measured: 'not read', remedy: 'Name every node with `--ssh`.'})
				: failure === undefined
					? passedItem(machine.host)
					: unmeasuredItem(failure);
		return {subject: id, nodes: [id], designed: 'a node', ...outcome};
	});
	const unreachable = [...failures]
		.filter(([host]) => !nodes.some(({machine}) => machine?.host === host))
		.map(([host, why]) => ({
			subject: host,
			nodes: [],
			designed: 'a node',
			...unmeasuredItem({measured: why.replace(/\.$/, ''), remedy: UNREACHABLE_REMEDY}),
		}));
	return [...unreachable, ...known];
}

const UNREACHABLE_REMEDY =
	'If its hardware has changed, compare `ip link` with /etc/network/interfaces at its console: a new card can rename the NICs.';

function resourceItems(node: MatchedNode): readonly AcceptanceItem[] {
	const {cpuCores = null, memoryBytes = null} = node.server.resources ?? {};
	const orderedBytes = memoryBytes === null ? null : asModules(memoryBytes);
	const designed = [
		...(cpuCores === null ? [] : [counted(cpuCores, 'core')]),
		...(orderedBytes === null ? [] : [formatGiB(orderedBytes)]),
	].join(', ');
	if (designed === '') return [];
	return [
		nodeItem(node, {designed}, machine => {
			const outcomes = [
				...(cpuCores === null ? [] : [judgeCores(machine, cpuCores)]),
				...(orderedBytes === null ? [] : [judgeMemory(machine, orderedBytes)]),
			];
			const status = worstItemStatus(outcomes);
			return {
				...outcomes.find(outcome => outcome.status === status),
				status,
				measured: outcomes.map(({measured}) => measured).join(', '),
			};
		}),
	];
}

function judgeCores(machine: Machine, designedCores: number): ItemMeasurement {
	const found = processorsOf(machine);
	if (found === undefined) return unmeasuredItem('/proc/cpuinfo could not be read');
	const text = counted(found.cores, 'core');
	if (found.cores >= designedCores) return passedItem(text);
	return found.threads >= designedCores
		? failedItem(
				`${text} with ${found.threads} threads`,
				'Compare the server with the order. If the design counts threads, as an imported one does, write its cores as `cpuCores`.',
			)
		: failedItem(text, 'Compare the server with the order.');
}

const GIB = 2 ** 30;

/**
 * Converts a memory size as sold, such as 256 GB, into the real 256 GiB. A size that no set of equal modules gives is
 * left as written.
 */
function asModules(bytes: number): number {
	const gib = bytes >= 1e12 && bytes % 5e11 === 0 ? (bytes / 1e12) * 1024 : bytes / 1e9;
	// A power of two, times 3 for modules of 24 or 48 GiB, and times 3 for 6, 12 or 24 modules.
	const isSet = [1, 3, 9].some(
		factor => gib >= factor && Number.isInteger(Math.log2(gib / factor)),
	);
	return isSet ? gib * GIB : bytes;
}

/**
 * The share of memory that may be missing. `MemTotal` lacks 64 bytes for each page of 4096, which is 1.6 %, and what
 * the firmware and a crash kernel reserve. One missing module of 48 takes another 2.1 %.
 */
const RESERVED_RATIO = 0.025;
const RESERVED_BYTES = GIB;

function judgeMemory({answers}: Machine, orderedBytes: number): ItemMeasurement {
	const bytes = 1024 * Number(/\d+/.exec(outputOf(answers, READ.memory) ?? '')?.[0]);
	if (Number.isNaN(bytes)) return unmeasuredItem(gapOf(answers, READ.memory));
	return bytes >= orderedBytes * (1 - RESERVED_RATIO) - Math.min(RESERVED_BYTES, orderedBytes / 8)
		? passedItem(formatGiB(bytes))
		: failedItem(
				formatGiB(bytes),
				'A module may be missing or disabled, or set aside for graphics or mirroring: compare `dmidecode -t memory` with the order.',
			);
}
