/** Reads the output of a ping program, and refuses it unless all of it is understood. */
import {invalid, invalidInput, type Problem} from '../../core/errors.ts';
import {FILE_LIMITS} from '../../core/files/limits.ts';
import {readLines, refuseRichText} from '../../core/input.ts';
import {formatBytes} from '../../core/quantity-text.ts';
import type {PingRun} from '../../operations/pings/output/ping-run.types.ts';
import {readPings} from '../../operations/pings/output/read-pings.ts';
import {countsOf, findPingFlaw, hasTimes, pingTargetOf} from '../../operations/pings/runs.ts';

const WHAT_IS_READ =
	'Give the whole output of `ping` on Linux, macOS or Windows, or that of `fping -c`, `mtr --report` or `omping`.';

/** @throws RingproofError (65) if the text is too large, has no ping, or has one that is only half understood */
export function runsIn(output: string, file: string | undefined): readonly PingRun[] {
	const name = file ?? 'The text';
	if (output.length > FILE_LIMITS.imported) {
		throw invalid(
			'file-too-large',
			`${name} has more than ${formatBytes(FILE_LIMITS.imported)}.`,
			'Give a part of it. A ping of 1000 requests is enough.',
		);
	}
	const {runs, unread} = readPings(readLines(output, file));
	const sent = runs.filter(run => hasTimes(run) || countsOf(run).sent > 0);
	const [unreadLine] = unread;
	if (sent.length > 0 && unreadLine === undefined) return sent;
	refuseRichText(output, file);
	if (sent.length === 0 || unreadLine === undefined) {
		const message = `${name} ${output.trim() === '' ? 'is empty' : 'has no reply and no summary of a ping'}.`;
		const remedy = `${WHAT_IS_READ} fping prints its summary on standard error, so add \`2>&1\`.`;
		throw invalid('no-ping', message, remedy);
	}
	const message = `Line ${unreadLine.number} looks like a part of a ping, but is not understood. Lost or slow replies may be in it.`;
	const remedy = `${WHAT_IS_READ} Copy it to its last line. For any other program, write the figures under \`pings\`.`;
	throw invalidInput([at(file, unreadLine.number, {code: 'unread-ping', message, remedy})]);
}

/** @throws RingproofError (65) if one of the runs of a path is damaged, or if none has a reply */
export function requireReplies(
	runs: readonly [PingRun, ...PingRun[]],
	file: string | undefined,
): void {
	for (const run of runs) {
		const flaw = findPingFlaw(run);
		if (flaw !== null) throw invalidInput([at(file, run.line, flaw)]);
	}
	if (runs.some(hasTimes)) return;
	throw invalidInput([
		at(file, runs[0].line, {
			code: 'no-reply',
			message: `No reply came from ${pingTargetOf(runs[0])}, so the ping shows no round trip.`,
			remedy: 'Check the address, and that no firewall drops ICMP. Then ping again.',
		}),
	]);
}

const at = (file: string | undefined, line: number, problem: Problem): Problem =>
	file === undefined ? problem : {...problem, place: {file, line, column: 1}};
