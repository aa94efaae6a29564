/** The round trips on each corosync link, what the slowest path consists of, and what a live lab measured. */
import type {Latency} from '../../judge/scoring/latency.schema.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, drawing, section, table, text} from '../document/blocks.ts';
import type {Blocks, SectionBlock} from '../document/document.types.ts';
import {latencyBars} from '../drawing/latency-bars.ts';
import {partCells, slowestPathDrawing, slowestPathTitle} from '../drawing/slowest-path.ts';
import {listProbeRows, pairWords, pathWords} from '../latency.ts';
import type {ReportInput} from '../report.types.ts';
import {limitsText, linkRows} from '../summary/latency-facts.ts';
import {latencyText} from '../words.ts';

export function latencySection(
	input: ReportInput,
	{isPage}: {readonly isPage: boolean},
): SectionBlock {
	const {result} = input;
	// The answer on the first page says all about a path of one part.
	const parts = (result.latency?.parts.length ?? 0) > 1 ? slowestPathBlocks(result, isPage) : [];
	return {
		...section(
			'Latency',
			drawing(latencyBars(result.answers.latency)),
			...linkBlocks(result),
			...parts,
			labSection(input),
		),
		id: 'latency',
	};
}

export function linkBlocks(result: Result): Blocks {
	const {latency: answer} = result.answers;
	const rows = answer === undefined ? [] : linkRows(answer);
	if (rows.length === 0) {
		return [];
	}
	const isSettled = answer?.mark === 'pass' || answer?.mark === 'accepted';
	const limits = isSettled ? '' : ` Required: ${limitsText(result)}.`;
	const hasSpare = answer?.links.some(({isFallback}) => isFallback) === true;
	const spare = hasSpare ? ' A spare link’s figures assume no failure.' : '';
	return [
		table(['Corosync link', 'Idle', 'Under load'], rows),
		aside(`The slowest pair’s round trips, ${sourceText(result.latency)}.${spare}${limits}`),
	];
}

function sourceText(latency: Latency | undefined): string {
	const has = (basis: string): boolean =>
		latency?.parts.some(part => part.basis === basis) === true;
	const pings = has('pinged') ? ' with your pings' : '';
	const run = has('lab') || has('simulated') ? ', with what the run added to the active link' : '';
	return `forecast${pings}${run}`;
}

export function slowestPathBlocks({latency}: Result, isPage: boolean): Blocks {
	if (latency === undefined) return [];
	if (isPage) return [drawing(slowestPathDrawing(latency))];
	return [
		text(`${slowestPathTitle(latency)}.`),
		table(['Part', 'Adds', 'Basis'], latency.parts.map(partCells)),
	];
}

/** The simulator's probes only return the design's delays, so only those of the lab are listed. */
function labSection({network, runs}: ReportInput): SectionBlock {
	const measured = listProbeRows(network, runs);
	const hasRealSpeed = measured.some(({pair}) => pair.slowMotion?.realSpeed !== undefined);
	const rows = measured.map(row => {
		const {p50Ms, p95Ms, p99Ms, maxMs, received, sent, slowMotion} = row.pair;
		const atRealSpeed = hasRealSpeed ? [slowMotion?.realSpeed?.p50Ms ?? p50Ms] : [];
		return [
			pathWords(row.path),
			pairWords(row),
			...[p50Ms, p95Ms, p99Ms, maxMs, ...atRealSpeed].map(ms =>
				ms === null ? '–' : latencyText(ms),
			),
			`${received} of ${sent}`,
		];
	});
	const realSpeed = hasRealSpeed ? ['p50 at real speed'] : [];
	return section(
		'Idle round trips in the lab, on emulated cables',
		table(['Path', 'Pair', 'p50', 'p95', 'p99', 'max', ...realSpeed, 'Answers'], rows),
	);
}
