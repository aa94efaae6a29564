/** What the command line and the studio say of a ping that was added. */
import {capital, counted, oneOrMany} from '../../core/text.ts';
import {REPLIES_FOR_P99, SLOW_REPLY_MS} from '../../model/design/schema/pings.ts';
import {repliesIn} from '../../operations/pings/later-run.ts';
import {commands, section, text} from '../../report/document/blocks.ts';
import type {Blocks, SectionBlock} from '../../report/document/document.types.ts';
import {latencyText} from '../../report/words.ts';
import type {AddedPing, Pinged} from './ping.ts';

const SYSTEMS = {unix: 'Linux or macOS', windows: 'Windows'};

export const pingedBlocks = ({pings, notes}: Pinged): Blocks => [
	...pings.map(pingSection),
	...notes.map(note => ({...text(note), tone: 'risk' as const})),
];

function pingSection(ping: AddedPing): SectionBlock {
	const {between, over, program, replaced, settlingCommands} = ping;
	const path =
		over === null ? 'on the path of corosync’s first link, beneath any tunnel' : `over ${over}`;
	return section(
		`Between ${between[0]} and ${between[1]}, ${path}`,
		text(repliesText(ping)),
		text(slowText(ping)),
		program === 'windows'
			? text(
					'Windows cuts times down to whole milliseconds, so the mean and the slowest are rounded up. Linux and macOS measure finer.',
				)
			: null,
		...replaced.map(({mean}) =>
			text(`It replaces the older ping of this path, whose mean was ${mean}.`),
		),
		text(proofText(ping)),
		...settlingCommands.map(({system, command}) => commands([command], SYSTEMS[system])),
	);
}

const repliesOf = (count: number): string => `${count} ${oneOrMany(count, 'reply', 'replies')}`;

function repliesText(ping: AddedPing): string {
	const {sent, received, minMs, meanMs, p99Ms, maxMs, countedFrom} = ping;
	const figures = [
		`fastest ${latencyText(minMs)}`,
		`mean ${latencyText(meanMs)}`,
		...(p99Ms === null ? [] : [`p99 ${latencyText(p99Ms)}`]),
		`slowest ${latencyText(maxMs)}`,
	].join(', ');
	if (countedFrom === 'none') return `${capital(figures)}.`;
	const loss =
		sent === received ? 'none lost' : `${sent - received} of ${counted(sent, 'request')} lost`;
	const origin =
		countedFrom === 'replies' ? ' A summary is missing, so the single lines were counted.' : '';
	return `${repliesOf(received)}, ${loss}: ${figures}.${origin}`;
}

/** Where all replies are slow, the figures say it. */
function slowText({slow, received}: AddedPing): string | null {
	return slow === null || slow === 0 || slow === received
		? null
		: `${repliesOf(slow)} took ${SLOW_REPLY_MS} ms or more.`;
}

function proofText({received, p99AtMostMs, addedTo, settlingCommands}: AddedPing): string {
	if (addedTo.length > 0) {
		const together = `With the older pings of this path, that makes ${repliesOf(received + repliesIn(addedTo))}.`;
		return settlingCommands.length === 0
			? `${together} If the path has changed since, delete those.`
			: `${together} Fewer than ${REPLIES_FOR_P99} are too few to catch spikes. Run this instead:`;
	}
	if (p99AtMostMs !== null) {
		return `With 95 % confidence, the p99 of this path is at most ${latencyText(p99AtMostMs)}.`;
	}
	return received >= REPLIES_FOR_P99
		? 'The text does not have each reply’s time, so the slowest reply is the bound for the p99.'
		: `Fewer than ${REPLIES_FOR_P99} replies are too few to catch spikes. Run this instead:`;
}
