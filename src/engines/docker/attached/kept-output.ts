/** The end of what a command has printed, with the time at which each piece arrived. */
import type {CommandOutput, OutputSpan} from '../../interface/containers.ts';
import {OUTPUT_LIMITS} from '../../interface/output-limits.ts';
import {keepNewest} from '../newest.ts';

type Piece = {readonly atMs: number; readonly text: string};

export type KeptOutput = {
	readonly add: (stream: 'stdout' | 'stderr', text: string) => void;
	readonly read: (span?: OutputSpan) => CommandOutput;
};

export function keepOutput(nowMs: () => number): KeptOutput {
	const streams = {
		stdout: keepNewest<Piece>(OUTPUT_LIMITS.command),
		stderr: keepNewest<Piece>(OUTPUT_LIMITS.command),
	};
	return {
		add: (stream, text) => streams[stream].push({atMs: nowMs(), text}, text.length),
		read: ({fromMs = -Infinity, toMs = Infinity} = {}) => {
			const readOne = ({items, forgotten}: typeof streams.stdout) => {
				const text = items()
					.flatMap(piece => (fromMs <= piece.atMs && piece.atMs < toMs ? piece.text : []))
					.join('');
				const {last} = forgotten();
				const isCut = last !== undefined && last.atMs >= fromMs;
				// The rest of a line must not pass for a complete one.
				const isInLine = isCut && !last.text.endsWith('\n');
				return {isCut, text: isInLine ? text.slice(text.indexOf('\n') + 1) : text};
			};
			const [stdout, stderr] = [readOne(streams.stdout), readOne(streams.stderr)];
			return {stdout: stdout.text, stderr: stderr.text, isCut: stdout.isCut || stderr.isCut};
		},
	};
}
