/** The worker that runs `prove` and `advise` beside the running cluster. It is separate, so that it can be ended when the design changes. */
import {advise} from '../../app/advise/advise.ts';
import {type Proof, prove} from '../../app/prove/prove.ts';
import {report} from '../../app/report/report.ts';
import type {Progress} from '../../app/progress.types.ts';
import {specOf} from '../../model/design/load-design.ts';
import {editDesignData} from '../../model/edit/edit-design.ts';
import {recountTitle} from '../edit/title.ts';
import {prepareResultForPage} from '../play/assessment.ts';
import {formatErrorForPage} from '../play/error-text.ts';
import type {ProverReply, ProverRequest} from '../play/messages.types.ts';

const say = (reply: ProverReply): void => {
	postMessage(reply);
};

let last: {readonly design: string; readonly proof: Proof} | null = null;

/** The title of the scenario that the page shows as running, and the one before it. */
let titles = {shown: '', before: ''};

function onProgress(progress: Progress): void {
	if (progress.kind === 'begin') {
		titles = {shown: progress.title, before: titles.shown};
		say({kind: 'trying', title: titles.shown});
	} else if (progress.kind === 'end' && progress.status === 'not-applicable') {
		// The last title stays on the page while the runs are judged, so it has to be of one that ran.
		titles.shown = titles.before;
		say({kind: 'trying', title: titles.shown});
	} else if (progress.kind === 'share') {
		say({kind: 'share', done: progress.done, total: progress.total});
	}
}

async function handleRequest({kind, design, file}: ProverRequest): Promise<void> {
	if (kind === 'advise') {
		const {advice, changedTexts} = await advise(design, {file, onProgress});
		const before = specOf(design);
		const retitled = changedTexts.map(text =>
			editDesignData(text, spec => recountTitle(spec, before)),
		);
		say({kind: 'advised', advice, changedTexts: retitled});
		return;
	}
	const proof = last?.design === design ? last.proof : await prove(design, {file, onProgress});
	last = {design, proof};
	say({kind: 'proved', ...prepareResultForPage(proof.result)});
	if (kind === 'report') {
		say({kind: 'reported', html: await report(proof, 'html')});
	}
}

addEventListener('message', ({data}: MessageEvent<ProverRequest>) => {
	handleRequest(data).catch((error: unknown) =>
		say({kind: 'failed', message: formatErrorForPage(error)}),
	);
});
