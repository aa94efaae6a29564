/** Runs `init`: asks for what the flags leave open, writes the design, and breaks it in the simulator. */
import {dirname, join} from 'node:path';
import {openDesign} from '../../app/design/design.ts';
import {flatteringGuesses} from '../../app/init/flattering-guesses.ts';
import {draftFrom, init} from '../../app/init/init.ts';
import {prove} from '../../app/prove/prove.ts';
import {shellLine} from '../../app/shell-line.ts';
import {usage} from '../../core/errors.ts';
import {readLines} from '../../core/input.ts';
import {FILE_LIMITS} from '../../core/files/limits.ts';
import {ownText} from '../../core/files/own.ts';
import {filesHere, readPathKind, readInput} from '../../core/files/read.ts';
import {withSlashes} from '../../core/files/windows.ts';
import {workersFor} from '../engines.ts';
import {writeAsItIs} from '../runs/write-output.ts';
import {type Answers, flagOf} from '../../model/draft/answers.types.ts';
import type {Draft} from '../../model/draft/draft.ts';
import {GALLERY, type GalleryName, galleryPlace, ownCopy} from '../../model/draft/gallery.ts';
import {isReport} from '../../operations/import/input/headings.ts';
import {pipelineOf} from '../../judge/scoring/pipeline.ts';
import {wrappedLines} from '../../report/wrap.ts';
import {type AskUser, asking} from '../text/ask.ts';
import {guestsIn} from './init-guests.ts';
import {draftNotes} from './init-notes.ts';
import {askOpen, askToAccept, requireTerminal} from './init-questions.ts';
import {keepRun} from '../runs/run-folder.ts';
import {createProgress} from '../text/progress.ts';
import {showProgress} from '../text/show-progress.ts';
import {printResult} from '../text/print-result.ts';
import type {Terminal} from '../text/terminal.ts';

export type InitFlags = Partial<Omit<Answers, 'guestList'>> & {
	readonly guestList?: string;
	readonly cluster?: readonly string[];
	readonly like?: GalleryName;
	readonly yes?: true;
	readonly output: string;
};

export async function initDesign(flags: InitFlags, terminal: Terminal): Promise<number> {
	const output = withSlashes(flags.output);
	if ((await readPathKind(output)) !== 'missing') {
		throw usage('usage', `\`${output}\` is there already.`, 'Name another file with `--output`.');
	}
	await offerImport(terminal);
	const {draft, answers} = await asking(terminal, ask => firstDraft(flags, terminal, ask));
	// A file of that name may have appeared during the questions.
	await writeAsItIs(output, draft.text, {command: 'init', terminal});
	terminal.restartClock?.();
	const onProgress = showProgress(createProgress(terminal, {quiet: false}));
	const design = openDesign(draft.text, output);
	const run = await prove(design, {onProgress, ...(await workersFor(design.network))});
	const isReady = run.result.verdict.startsWith('ready') && draft.unanswered.length > 0;
	const decidingGuesses = isReady ? flatteringGuesses(answers, draft) : undefined;
	const result = {...run.result, ...(decidingGuesses && {decidingGuesses})};
	const folder = await keepRun({...run, result}, join(dirname(output), 'reports/runs'));
	// The verdict comes last, so that it is still on the screen.
	const hasFailed = result.verdict === 'not-ready';
	const hasRepairs = hasFailed || result.verdict === 'ready-with-risks';
	const flattering = (decidingGuesses ?? []).map(({option}) => option);
	terminal.err(draftNotes(draft, {file: output, hasFailed, flattering, columns: terminal.columns}));
	printResult(result, {
		terminal,
		quiet: false,
		reportPath: join(folder, 'report.html'),
		next: shellLine(['ringproof', hasRepairs ? 'advise' : 'studio', output]),
	});
	return pipelineOf(result).exitCode;
}

type Answered = {readonly draft: Draft; readonly answers: Partial<Answers>};

async function firstDraft(flags: InitFlags, terminal: Terminal, ask: AskUser): Promise<Answered> {
	const {like, yes, output: _, ...options} = flags;
	if (like !== undefined) {
		const ignored = Object.keys(options).map(flagOf);
		if (ignored.length > 0) {
			terminal.err(
				wrappedLines(
					`Ignored: ${ignored.join(', ')}. \`--like\` copies its design as it is; leave it out to get a design from your answers.`,
					terminal.columns,
				),
			);
		}
		return {draft: await galleryDraft(like), answers: {}};
	}
	const {guestList: file, cluster, ...others} = options;
	if (cluster !== undefined && file === undefined) {
		throw usage(
			'usage',
			'`--cluster` chooses among the clusters of a guest list.',
			'Add `--guest-list`, or leave it out.',
		);
	}
	const askAboutList = yes !== true && process.stdin.isTTY ? ask : null;
	const given = {
		...others,
		...(file !== undefined && {guestList: await guestsIn(file, cluster, askAboutList)}),
	};
	if (yes === true) {
		return {draft: init(given), answers: given};
	}
	requireTerminal(given);
	const outcome = await askOpen(given, ask, await galleryTitles());
	if ('like' in outcome) {
		return {draft: await galleryDraft(outcome.like), answers: {}};
	}
	const {answers, awaitsPlaces} = outcome;
	const draft = draftFrom(answers, awaitsPlaces);
	const accepted = await askToAccept(given, draft.openRisks, ask);
	const decided = {...answers, accept: [...(answers.accept ?? []), ...accepted]};
	return accepted.length === 0
		? {draft, answers}
		: {draft: draftFrom(decided, awaitsPlaces), answers: decided};
}

async function galleryDraft(like: GalleryName): Promise<Draft> {
	const command = shellLine(['ringproof', 'init', '--like', like]);
	return {
		text: ownCopy(await ownText(galleryPlace(like)), command),
		command,
		additions: [],
		questions: [],
		unanswered: [],
		openRisks: [],
		obstacle: null,
	};
}

const galleryTitles = (): Promise<readonly string[]> =>
	Promise.all(
		GALLERY.map(
			async name => /^title: (.+)$/m.exec(await ownText(galleryPlace(name)))?.[1] ?? name,
		),
	);

/** Suggests `import` if the current folder has reports of a running cluster, which saves describing it by hand. */
async function offerImport(terminal: Terminal): Promise<void> {
	const reports: string[] = [];
	for (const name of (await filesHere()).filter(file => /\.(txt|log|report)$/.test(file))) {
		const lines = await readInput(name, 'file', FILE_LIMITS.imported)
			.then(text => readLines(text, name))
			.catch(() => []);
		if (isReport(lines)) {
			reports.push(name);
		}
	}
	if (reports.length > 0) {
		const command = shellLine(['ringproof', 'import', ...reports, '-o', 'cluster.yaml']);
		terminal.err(
			`Reports of a running cluster are in this folder. They make a better start: ${command}`,
		);
	}
}
