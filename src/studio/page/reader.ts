/** The worker that reads a growing history. Each reading takes all of it, which is too much for a frame of the page. */
import type {ReaderReply, ReaderRequest} from '../play/messages.types.ts';
import {nextReadingMs} from '../play/scene.ts';
import {viewAt} from '../play/view.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';

function follow({network, epoch, evidence}: ReaderRequest & {readonly kind: 'begin'}) {
	const events: HistoryEvent[] = [];
	const read = (atMs: number) => viewAt(network, {history: events, atMs, evidence});
	let [dueMs, clicksRead] = [0, 0];
	return (request: Exclude<ReaderRequest, {kind: 'begin'}>): void => {
		if (request.kind === 'look-back') {
			answerSoon('past', () => ({
				kind: 'past',
				epoch,
				view: read(request.atMs),
			}));
			return;
		}
		const {nowMs, clicks} = request;
		request.events.forEach(event => events.push(event));
		dueMs = request.events.length > 0 || clicks !== clicksRead ? 0 : dueMs;
		if (nowMs >= dueMs) {
			answerSoon('present', () => {
				const view = read(nowMs);
				[dueMs, clicksRead] = [nextReadingMs(view.scene, events.at(-1)?.atMs ?? 0), clicks];
				return {kind: 'present', epoch, view, clicks};
			});
		}
	};
}

const timers = new Map<ReaderReply['kind'], ReturnType<typeof setTimeout>>();

/** Of the requests that have queued up during a reading, only the last is answered. */
function answerSoon(kind: ReaderReply['kind'], answer: () => ReaderReply): void {
	clearTimeout(timers.get(kind));
	timers.set(
		kind,
		setTimeout(() => postMessage(answer())),
	);
}

let take: ReturnType<typeof follow> | undefined;

addEventListener('message', ({data}: MessageEvent<ReaderRequest>) => {
	if (data.kind === 'begin') {
		take = follow(data);
	} else {
		take?.(data);
	}
});
