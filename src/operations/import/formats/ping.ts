/** `ping`: how far away another node is, and whether packets of a size arrive there. */
import {readPings} from '../../pings/output/read-pings.ts';
import {countsOf, findPingFlaw} from '../../pings/runs.ts';
import type {Excerpt, Format, MachineFacts} from '../facts.types.ts';
import {originOf} from './_lines.ts';

export const pingFormat: Format = {
	name: 'ping',
	command: /^ping6? (-.* )?[\w.:-]+$/,
	isLike: lines =>
		readPings(lines.filter(line => line.startsWith('PING '))).runs.some(
			run => run.packetBytes !== null,
		),
	keys: null,
	read: pingsIn,
};

function pingsIn(excerpt: Excerpt): Partial<MachineFacts> {
	const at = (line: number) => originOf(excerpt, line - 1);
	const {runs, unread} = readPings(excerpt.lines);
	const flaws = [
		...unread.map(({number}) => number),
		...runs.flatMap(run => (findPingFlaw(run) === null ? [] : run.line)),
	];
	// An unread line may belong to any run that has no counts of its own.
	const usableRuns = runs.filter(({counts}) => counts !== null || unread.length === 0);
	return {
		pings: usableRuns.flatMap(run =>
			run.to.slice(0, 1).map(to => ({
				to,
				packetBytes: run.packetBytes ?? 0,
				...countsOf(run),
				run,
				from: at(run.line),
			})),
		),
		dropped: flaws.slice(0, 1).map(line => ({
			value: `A ping in ${excerpt.file} is left out, because a part of it is missing or not understood.`,
			from: at(line),
			checks: ['*'],
		})),
	};
}
