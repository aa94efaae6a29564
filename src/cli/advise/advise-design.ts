/** Runs `advise` with the given flags. */
import {isUtf8} from 'node:buffer';
import {advise} from '../../app/advise/advise.ts';
import type {Advice} from '../../app/advise/advice.types.ts';
import {loadNetwork} from '../../app/design/load-network.ts';
import {withChecksum} from '../../core/checksum.ts';
import {EXIT, unavailable, usage} from '../../core/errors.ts';
import {readText} from '../../core/input.ts';
import {stableJson} from '../../core/stable-json.ts';
import {visibleLine} from '../../core/visible.ts';
import {startWorkers} from '../../workers/worker-pool.ts';
import {readBytes} from '../../core/files/read.ts';
import {isSameFile} from '../../core/files/replace.ts';
import {rewriteIfUnchanged} from '../../core/files/rewrite.ts';
import {isJson} from '../../model/edit/text/style.ts';
import {writeAsItIs} from '../runs/write-output.ts';
import {withRttGate} from '../../model/network/rtt-gate.ts';
import {documentText} from '../../report/document/terminal.ts';
import {adviceDocument, isAdviceReady} from './advice-text.ts';
import {createProgress} from '../text/progress.ts';
import {showProgress} from '../text/show-progress.ts';
import type {Terminal} from '../text/terminal.ts';

export type AdviseFlags = {
	readonly apply?: string;
	readonly force?: boolean;
	readonly choose?: number;
	readonly alone?: boolean;
	readonly pullRequest?: boolean;
	readonly maxRtt?: number;
	readonly seed: number;
	readonly workers?: number;
	readonly json?: boolean;
	readonly quiet?: boolean;
};

export async function adviseDesign(
	file: string,
	flags: AdviseFlags,
	terminal: Terminal,
): Promise<number> {
	const {
		apply,
		choose = 1,
		alone = false,
		maxRtt,
		seed,
		workers = null,
		json = false,
		quiet = false,
	} = flags;
	const original = await readBytes(file, 'design');
	const text = readText(original, file);
	const design = {file, text, network: withRttGate(loadNetwork(text, file), maxRtt)};
	const {advice: found, changedText} = await advise(design, {
		seed,
		alone,
		choose,
		workers: setting => startWorkers(setting, workers),
		onProgress: showProgress(createProgress(terminal, {quiet})),
	});
	requireChoice(found, choose);
	const isApplied = apply !== undefined && changedText !== null;
	if (isApplied) {
		await writeChanged(changedText, {file, original, apply}, {force: flags.force, terminal});
	}
	const advice = {...found, applied: isApplied ? apply : null};
	const {columns: width, outColour: colour} = terminal;
	terminal.out(
		json
			? stableJson(advice, 2)
			: documentText(adviceDocument(advice, choose, flags.pullRequest), {width, colour}),
	);
	if (!isApplied) {
		explainUnapplied(advice, flags, terminal);
	}
	return exitCodeOf(advice);
}

type Files = {readonly file: string; readonly original: Uint8Array; readonly apply: string};

async function writeChanged(
	text: string,
	{file, original, apply}: Files,
	writer: {readonly force: boolean | undefined; readonly terminal: Terminal},
): Promise<void> {
	const write = (design: string, force = writer.force) =>
		writeAsItIs(apply, design, {...writer, force, command: 'advice'});
	if (!(await isSameFile(file, apply))) return write(asCopy(text));
	// Another code page may have been taken for Windows-1252. Then only the copy has the right letters.
	const force = writer.force === true && isUtf8(original);
	// A design that is changed in place stays the user's own file, so nothing is added to it.
	if (await rewriteIfUnchanged(apply, original, () => write(text, force))) return;
	const message = `\`${apply}\` was edited during the search, so it is left as it is.`;
	throw unavailable('cannot-write', message, {remedy: 'Run the same command again.'});
}

function explainUnapplied(
	advice: Advice,
	{apply, choose = 1}: AdviseFlags,
	terminal: Terminal,
): void {
	const {length} = advice.improving;
	if (length > 0 && choose > length) {
		terminal.err(
			`There is no suggestion ${choose} for this design, so nothing was written. Give \`--choose\` a number up to ${length}.`,
		);
	} else if (apply !== undefined) {
		terminal.err(`${visibleLine(apply)} was not written, because ${whyUnchanged(advice)}.`);
	}
}

/** Checks that `--choose` names one of the sets that make the design ready (`turning`). A ready design has none, and exits with 0 whatever was chosen. */
function requireChoice({turning: {length}}: Advice, choose: number): void {
	if (length > 0 && choose > length) {
		throw usage(
			'usage',
			`There is no suggestion ${choose} for this design.`,
			`Give \`--choose\` a number up to ${length}.`,
		);
	}
}

const whyUnchanged = (advice: Advice): string =>
	isAdviceReady(advice) ? whyReadyUnchanged(advice) : 'no known change makes the design ready';

const whyReadyUnchanged = ({verdict}: Advice): string =>
	verdict === 'ready' ? 'the design is ready as it is' : 'its risks are left for you to decide';

function exitCodeOf(advice: Advice): number {
	return isAdviceReady(advice) || advice.turning.length > 0 ? EXIT.ready : EXIT.notReady;
}

const asCopy = (design: string): string =>
	withChecksum(design, 'advice', isJson(design) ? 'json' : 'lines');
