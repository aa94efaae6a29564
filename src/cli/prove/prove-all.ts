/** Runs `prove` on each design, and prints the results in the requested format. */
import {join} from 'node:path';
import {uniq} from 'es-toolkit/array';
import {usage} from '../../core/errors.ts';
import type {CableId} from '../../core/ids.ts';
import {suggest} from '../../core/nearest.ts';
import type {Network} from '../../model/network/network.types.ts';
import {pipelineOf} from '../../judge/scoring/pipeline.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {requireOtherFolder} from './against.ts';
import {printNewKnowledge, printRegressions} from './baseline.ts';
import {printConfirmation, printFirstAnswer} from './first-answer.ts';
import {differences, differentFigures} from '../../app/prove/differences.ts';
import {interruptible} from '../interruption.ts';
import {COUNT_LIMITS} from '../runs/limits.ts';
import {createProgress, showReading} from '../text/progress.ts';
import {proveDesign, type Proved} from './prove-design.ts';
import {readDesign, withNotesShown} from '../runs/read-design.ts';
import {baselineFor, readBaseline} from '../runs/read-result.ts';
import {eachDesign} from '../several-designs.ts';
import {printJson, printResult} from '../text/print-result.ts';
import type {Terminal} from '../text/terminal.ts';
import type {ProveFlags} from '../options/flags.types.ts';

export async function proveAll(
	files: readonly string[],
	flags: ProveFlags,
	terminal: Terminal,
): Promise<number> {
	const {json = false, quiet = false, strict = false, keepGoing = false, verbose = false} = flags;
	const hasScreen = !json && !quiet;
	const {every = false, retryBusy = false} = flags;
	const progress = createProgress(terminal, {quiet});
	// The baseline is read first, so that an unreadable one fails before minutes are spent on the run.
	const baselines = flags.baseline === undefined ? [] : await readBaseline(flags.baseline);
	const against =
		flags.against === undefined ? undefined : {folder: flags.against, maxRttMs: flags.maxRtt};
	if (against !== undefined) {
		await requireOtherFolder(against.folder);
	}
	return interruptible(terminal, async guard => {
		const {exitCode, results} = await eachDesign(
			files,
			async file => {
				showReading(file, terminal, quiet);
				const design = withNotesShown(await readDesign(file, flags.maxRtt, flags.set), terminal);
				const baseline =
					flags.baseline === undefined
						? undefined
						: {file: flags.baseline, result: baselineFor(baselines, design.network.name)};
				const {scenario: scenarios = [], pcap: wanted = [], ...rest} = flags;
				const pcap = cablesNamed(design.network, wanted);
				let simulated: Result | undefined;
				const onFirstAnswer = (answer: Result): void => {
					// A quick proof measures too little to confirm the simulator.
					simulated = flags.quick === true ? undefined : answer;
					printFirstAnswer(answer, terminal);
				};
				const proved = await proveDesign(design, {
					...rest,
					scenarios,
					every,
					pcap,
					retryBusy,
					verbose,
					progress,
					guard,
					strict,
					baseline,
					against,
					...(hasScreen && {onFirstAnswer}),
				});
				const [{result, folder, comparedWith}] = proved;
				// Scripts read these lines from standard error. A person at a terminal gets the same on the screen.
				if (comparedWith !== undefined && !(hasScreen && terminal.interactive)) {
					printRegressions(comparedWith, result, {terminal, hasScreen});
				}
				if (!json) {
					printResult(result, {terminal, quiet, verbose, reportPath: join(folder, 'report.html')});
				}
				if (simulated !== undefined && isOfLabAlone(proved)) {
					printConfirmation(simulated, result, terminal);
				}
				printDifferences(proved, terminal);
				if (baseline !== undefined) {
					printNewKnowledge(baseline, {result, files}, terminal);
				}
				return {exitCode: pipelineOf(result).exitCode, result};
			},
			{terminal, keepGoing, quiet: !hasScreen},
		);
		if (json) {
			printJson(results, files.length, terminal);
		}
		return exitCode;
	});
}

/** With `auto`, the simulator may have answered for a lab that did not start. */
const isOfLabAlone = (proved: readonly {readonly result: Result}[]): boolean =>
	proved.every(({result}) => result.engine.kind === 'docker');

/** @throws RingproofError (64) for too many captures, or for a name that is no cable or uplink of the design */
function cablesNamed(network: Network, wanted: readonly string[]): readonly CableId[] {
	const names = uniq(wanted);
	if (names.length > COUNT_LIMITS.captures) {
		throw usage(
			'too-many-captures',
			`The packets of ${names.length} cables were asked for.`,
			`Name at most ${COUNT_LIMITS.captures} after --pcap.`,
		);
	}
	return names.map(name => cableNamed(network, name));
}

function cableNamed(network: Network, name: string): CableId {
	const cable = network.cables.find(({id}) => id === name);
	if (cable === undefined) {
		const names = network.cables.map(({id}) => id);
		throw usage(
			'unknown-name',
			`The design "${network.name}" has no cable "${name}" to capture packets on.`,
			suggest(name, names, 'Valid'),
		);
	}
	return cable.id;
}

/** After a run on both engines, prints where the simulator disagrees with the live lab, whose verdict counts. */
function printDifferences([live, simulated]: readonly Proved[], terminal: Terminal): void {
	if (live === undefined || simulated === undefined) {
		return;
	}
	const names = ['in the lab', 'simulated'] as const;
	const lines = differences(live.result, simulated.result, names);
	terminal.err(
		lines.length === 0
			? 'The simulator and the live lab agree on every check, expectation and final membership. Their times can differ.'
			: `The simulator differs from the live lab (its run: ${simulated.folder}):`,
	);
	for (const line of [...lines, ...differentFigures(live.result, simulated.result, names)]) {
		terminal.err(`  ${line}`);
	}
}
