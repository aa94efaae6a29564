/** The web worker that edits and simulates, so that the page never waits for the cluster. */
import {type Design, openDesign} from '../../app/design/design.ts';
import {type Problem, RingproofError} from '../../core/errors.ts';
import {specOf} from '../../model/design/load-design.ts';
import type {Click} from '../play/clicks.ts';
import {formatErrorForPage} from '../play/error-text.ts';
import type {DesignRequest, TextSource, WorkerReply, Request} from '../play/messages.types.ts';
import type {Opening, Run} from '../play/run.ts';

/** The interval at which the page can draw. */
const FRAME_MS = 1000 / 30;

/** The open design. Its run and forecast are made only when no request is waiting, so that a series of edits computes them once. */
type Stage = {
	readonly design: Design;
	readonly clicks: readonly Click[];
	readonly atMs: number;
	run: Run | null;
	isForecast: boolean;
};

let stage: Stage | null = null;
let pace = {factor: 0, isWatched: false};

const say = (reply: WorkerReply): void => {
	postMessage(reply);
};

/** The picture is drawn from the design alone, so the simulator is loaded after it. */
async function openRun(opening: Opening): Promise<Run> {
	return (await import('../play/run.ts')).openRun(opening);
}

async function handleRequest(request: Request): Promise<void> {
	if (request.kind === 'pace') {
		pace = request;
	} else if (request.kind !== 'act' && request.kind !== 'afresh' && request.kind !== 'back') {
		await handleDesignRequest(request).then(
			note => say({kind: 'edited', isDone: true, note}),
			(error: unknown) => say({kind: 'edited', isDone: false, note: formatErrorForPage(error)}),
		);
	} else if (stage !== null) {
		await handleRunRequest(stage, request);
	}
}

/** Resolves to the note of its answer. Code that most visitors never need is imported on first use. */
async function handleDesignRequest(request: DesignRequest): Promise<string> {
	if (request.kind === 'open') {
		open(request);
	} else if (request.kind === 'take') {
		await take(request);
	} else if (request.kind === 'init') {
		await create(request);
	} else {
		return change(request);
	}
	return '';
}

async function handleRunRequest(
	shown: Stage,
	request: Request & {readonly kind: 'act' | 'back' | 'afresh'},
): Promise<void> {
	if (request.kind === 'afresh') {
		begin(shown, await openRun({network: shown.design.network, clicks: [], atMs: 0}));
		return;
	}
	const run = shown.run ?? (await start(shown));
	if (run === null) {
		return;
	}
	if (request.kind === 'act') {
		await act(shown, run, request.steps);
	} else {
		begin(shown, await run.back(request.atMs));
	}
}

async function act(shown: Stage, first: Run, steps: readonly Click['step'][]): Promise<void> {
	const known = first.clicks().length;
	let run = first;
	try {
		for (const step of steps) {
			run = await run.act(step);
		}
	} finally {
		if (run === first) {
			run
				.clicks()
				.slice(known)
				.forEach(click => say({kind: 'clicked', click}));
			say(run.news());
		} else {
			begin(shown, run);
		}
	}
}

/** Returns whether the text is a design. */
function open({origin, design, clicks, atMs}: Omit<Request & {kind: 'open'}, 'kind'>): boolean {
	try {
		stage = {...show(openDesign(design), origin), clicks, atMs};
		return true;
	} catch (error) {
		if (!(error instanceof RingproofError)) {
			throw error;
		}
		// Only plain data can be copied to the page.
		const problems = JSON.parse(JSON.stringify(error.problems)) as Problem[];
		// Any other text is another design, beside which the last one must not run on.
		stage = origin === 'typed' || origin === 'edit' ? stage : null;
		say({kind: 'refused', origin, design, problems});
		return false;
	}
}

function show(design: Design, origin: TextSource): Stage {
	const {text, network} = design;
	say({kind: 'opened', origin, design: text, spec: specOf(text), network});
	return {design, clicks: [], atMs: 0, run: null, isForecast: false};
}

async function take({files}: Request & {readonly kind: 'take'}): Promise<void> {
	const {playLogs} = await import('../play/logs.ts');
	const logs = await playLogs(files);
	if (logs !== null) {
		stage = show(logs.design, 'own');
		say({kind: 'explained', ...logs.outage});
		begin(stage, logs.run);
		return;
	}
	const {takeFiles} = await import('../play/take.ts');
	const taken = takeFiles(files);
	if (taken === null) {
		say({kind: 'failed', message: 'These files describe no node of a cluster.'});
	} else if (open({origin: 'own', design: taken.design, clicks: [], atMs: 0})) {
		say({kind: 'assumed', by: 'import', questions: taken.questions, obstacle: null});
	}
}

async function create({answers}: Request & {readonly kind: 'init'}): Promise<void> {
	const {init} = await import('../../app/init/init.ts');
	const {text, questions, obstacleCause: obstacle = null} = init(answers);
	stage = show(openDesign(text), 'own');
	say({kind: 'assumed', by: 'init', questions: questions.map(asked => asked.text), obstacle});
}

async function change(request: Request & {readonly kind: 'edit' | 'ping'}): Promise<string> {
	if (stage === null) {
		throw new Error('No design is open.');
	}
	if (request.kind === 'ping') {
		const {pastePing} = await import('../edit/paste-ping.ts');
		const {design, html} = pastePing(stage.design, request.ping);
		stage = show(design, 'edit');
		return html;
	}
	const {applyEdit} = await import('../edit/apply-edit.ts');
	const {note, ...design} = applyEdit(stage.design, request.edit);
	stage = show(design, 'edit');
	return note;
}

/** Resolves to `null` if a waiting request would end the run. Replaying a long link must not hold that up. */
async function start(shown: Stage): Promise<Run | null> {
	const {design, clicks, atMs} = shown;
	const {network} = design;
	const isWanted = (): boolean =>
		requests.every(({kind}) => ['act', 'back', 'pace'].includes(kind));
	const goesOn = (): Promise<boolean> => rest(0).then(isWanted);
	const run = await openRun({network, clicks, atMs, goesOn}).catch((error: unknown) => {
		// A shared link may break parts that do not exist. The cluster is then run without its clicks.
		complain(error);
		return openRun({network, clicks: [], atMs: 0});
	});
	if (!isWanted()) {
		return null;
	}
	begin(shown, run);
	return run;
}

function begin(shown: Stage, run: Run): void {
	shown.run = run;
	say({kind: 'renewed', clicks: run.clicks()});
	say(run.news());
}

async function forecast(shown: Stage): Promise<void> {
	shown.isForecast = true;
	const {forecastOf} = await import('../play/forecast.ts');
	say({kind: 'forecast', ...forecastOf(shown.design)});
}

/** The queue of requests. They are handled one at a time, and simulated time passes only between them. */
const requests: Request[] = [];
let wake = (): void => undefined;
addEventListener('message', ({data}: MessageEvent<Request>) => {
	requests.push(data);
	wake();
});

async function mainLoop(): Promise<never> {
	let lastMs = performance.now();
	for (;;) {
		const beganMs = performance.now();
		const dueMs = Math.min(beganMs - lastMs, 3 * FRAME_MS) * pace.factor;
		lastMs = beganMs;
		const request = requests.shift();
		await (request === undefined ? work(dueMs) : handleRequest(request)).catch(complain);
		await rest(FRAME_MS - (performance.now() - beganMs));
	}
}

async function work(dueMs: number): Promise<void> {
	if (stage === null) {
		return;
	}
	if (stage.run === null && pace.isWatched) {
		await start(stage).catch((error: unknown) => {
			pace = {...pace, isWatched: false};
			complain(error);
		});
	} else if (!stage.isForecast) {
		await forecast(stage);
	} else if (stage.run !== null && dueMs > 0 && pace.isWatched) {
		await pass(stage.run, dueMs);
	}
}

/**
 * Simulates for at most one frame, so that clicks are handled at once. A large cluster may fall behind, and the page shows the
 * time that it reached.
 */
async function pass(run: Run, durationMs: number): Promise<void> {
	const endsMs = performance.now() + FRAME_MS;
	const goesOn = (): boolean => performance.now() < endsMs;
	const played = await run.passUntil(run.nowMs() + durationMs, goesOn);
	for (const click of played) {
		say({kind: 'clicked', click});
	}
	say(run.news());
}

/** Waits until the next frame or the next request. */
function rest(durationMs: number): Promise<void> {
	return new Promise(resolve => {
		wake = resolve;
		setTimeout(resolve, requests.length > 0 ? 0 : Math.max(0, durationMs));
	});
}

function complain(error: unknown): void {
	say({kind: 'failed', message: formatErrorForPage(error)});
}

void mainLoop();
