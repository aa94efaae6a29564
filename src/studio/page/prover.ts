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

function onProgress(progress: Progress): void {
	if (progress.kind === 'begin' && progress.isSkipped !== true) {
		say({kind: 'progress', text: progress.title});
	} else if (progress.kind === 'share') {
		say({kind: 'progress', text: `${progress.done} of ${progress.total} done`});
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
