/** The lines of `ping` that have no time and no counts. They may stand for a request without a reply, or for lines that were left out. */
import {openPingRun} from './_runs.ts';
import {fieldsIn, replyIn, senderIn} from './ping-lines.ts';
import {
	type At,
	beginReading,
	countedOn,
	type Reader,
	type PingReading,
	textAt,
	unfinished,
	windowsCountsAt,
} from './ping-reading.ts';

const ICMP_SEQUENCE = /(?:icmp_[sr]eq|\bseq)[= ](\d{1,9})/;
/** Windows prints no number for a lost request. In other languages, only the summary shows it. */
const WINDOWS_FAILURE =
	/Request timed out|berschreitung der Anforderung|attente de la demande d|^Destination \w+ unreachable|^Ziel\w+ nicht erreichbar|^Impossible de joindre|General failure|Allgemeiner Fehler|faillance g/;
/** A whole sentence without a number, as all of Windows's messages are. */
const MESSAGE = /^\D+(?:\w\.|[^\0-\x7F]\.?)$/;
/** Somebody left lines out, so a gap in the sequence is no loss. */
const ELLIPSIS = /^[[(<]?(?:\.{3,}|…|snip)[\])>]?$/;

const LIKE_REPLY =
	/[\w\u0080-\uFFFF][=<] ?\d[\d.,]{0,20} ?(?:[muµμ]s|msec)\b|\b(?:ttl|hlim) ?[=:] ?\d/i;
/** Counts or times of another program, such as a router's. */
const LIKE_SUMMARY =
	/\d percent \(\d|=\d.{1,40}=\d.{1,40}=[\d.]+%|min\S{0,4}\/\w+\/\w+.{0,20}[=:] ?[\d.]+\w{0,2}\/\d/i;
/** What Ctrl-\ prints. */
const SUMMARY_SO_FAR = 'ewma/max';
/** A loss, or the beginning of counts that were cut off. */
export const LIKE_COUNTS =
	/\d ?%(?!\w)|%\d|\d percent|^\D{0,30}\d+ ?\D{0,30}[,，] ?\D{0,30}\d|= \d+\D{1,30}= \d/;

export function readOther(line: At, reader: Reader): void {
	const {text} = line;
	const open = unfinished(reader, line);
	if (text.includes(SUMMARY_SO_FAR)) return;
	if (LIKE_SUMMARY.test(text)) {
		reader.unread.push(line);
	} else if (open === undefined) {
		readOutsideRuns(line, reader);
	} else if (open.run.program === 'windows') {
		readWindowsMessage(line, open, reader);
	} else if (!LIKE_REPLY.test(text)) {
		readGap(line, open);
	} else if (!isLast(line, reader) || open.answered.size === 0) {
		open.unread ??= line;
	}
}

/** A text that was cut off ends in half a reply, which is no error. */
const isLast = ({index}: At, {lines}: Reader): boolean => index === lines.length - 1;

function readOutsideRuns(line: At, reader: Reader): void {
	const {text, index} = line;
	// A run of Windows without its head may begin with a request that failed.
	if ((WINDOWS_FAILURE.test(text) || isErrorReply(text)) && isAboveWindows(reader, index)) {
		readWindowsMessage(line, beginReading(reader, openPingRun('windows', line, []), line), reader);
	} else if (LIKE_REPLY.test(text) && /\d ?[muµμ]s/.test(text)) {
		reader.stray ??= line;
	}
}

/** Windows's "Reply from" with a message in place of a time. */
const isErrorReply = (text: string): boolean =>
	senderIn(text) !== undefined && MESSAGE.test(/[:：] ?([^:=<]+)$/.exec(text)?.[1] ?? '');

/** Returns whether a reply or the counts of Windows follow, with only its messages in between. */
export function isAboveWindows(reader: Reader, index: number): boolean {
	for (let next = index + 1; next <= index + MESSAGES_AHEAD_MAX; next += 1) {
		const text = textAt(reader, next);
		const isReply = replyIn(text, fieldsIn(text))?.program === 'windows';
		const hasCounts = [next, next + 1].some(at => windowsCountsAt(reader, at) !== null);
		if (isReply || hasCounts || WINDOWS_FAILURE.test(text)) return true;
		if (!MESSAGE.test(text) && !isErrorReply(text)) return false;
	}
	return true;
}

/** No prose goes on for this many lines that look like Windows's messages. */
const MESSAGES_AHEAD_MAX = 8;

function readWindowsMessage(line: At, open: PingReading, reader: Reader): void {
	const {text} = line;
	// Half a reply can look like a message, but has no full stop.
	if (isErrorReply(text) && (!isLast(line, reader) || /[.。]$/.test(text))) {
		open.errorReplies += 1;
		open.run.unanswered += 1;
	} else if (WINDOWS_FAILURE.test(text)) {
		open.run.unanswered += 1;
	} else if (ELLIPSIS.test(text)) {
		open.isAbridged = true;
	} else if (mayBelongToPing(line, reader)) {
		open.unread ??= line;
	}
}

/** Whether a line that was not understood looks like a reply, the counts, or a message in place of a reply. */
function mayBelongToPing(line: At, reader: Reader): boolean {
	const {text} = line;
	const isNextLine = reader.lines[line.index - 1]?.number === line.number - 1;
	const isSuspect = (LIKE_REPLY.test(text) && !isLast(line, reader)) || LIKE_COUNTS.test(text);
	return isSuspect || (isNextLine && MESSAGE.test(text));
}

function readGap(line: At, open: PingReading): void {
	const {text, fields} = line;
	const [, english] = ICMP_SEQUENCE.exec(text) ?? [];
	const number =
		english === undefined
			? fields.find(({key}) => key === open.sequenceKey)?.value
			: Number(english);
	if (number !== undefined) {
		open.sequence.add(countedOn(open, number));
	} else if (ELLIPSIS.test(text)) {
		open.isAbridged = true;
	} else if (LIKE_COUNTS.test(text)) {
		open.unread ??= line;
	}
}
