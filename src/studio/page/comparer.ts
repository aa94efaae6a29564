/** The worker that tests two designs in the simulator and compares them, as `ringproof compare` does. */
import {compareOffers} from '../../app/compare/compare-offers.ts';
import {proveToCompare} from '../../app/prove/prove.ts';
import {comparisonDocument} from '../../report/comparison/document.ts';
import {formatErrorForPage} from '../play/error-text.ts';
import {htmlOf} from '../play/html.ts';
import type {ComparerReply} from '../play/messages.types.ts';

type Designs = readonly [first: string, second: string];

async function compare([first, second]: Designs): Promise<ComparerReply> {
	try {
		const judgeText = (text: string, file: string) => proveToCompare(text, {file});
		const pair = [await judgeText(first, 'Design A'), await judgeText(second, 'Design B')] as const;
		const {ranked, written} = await compareOffers(pair, judgeText);
		const {title, blocks} = comparisonDocument(ranked, written, {
			all: false,
			changes: [],
			isPage: true,
		});
		return {kind: 'compared', conclusion: title, html: htmlOf(blocks)};
	} catch (error) {
		return {kind: 'failed', message: formatErrorForPage(error)};
	}
}

addEventListener('message', ({data}: MessageEvent<Designs>) => {
	void compare(data).then(reply => postMessage(reply));
});
