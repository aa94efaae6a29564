/** Compares what a command has done so far with what a claim expects of it. */
import type {CommandOutput, CommandState} from '../../interface/containers.ts';
import type {CommandClaim} from '../../interface/expectation.types.ts';
import type {Happening} from '../../interface/history.types.ts';
import {NOT_FOUND_LINE} from '../../readings/commands.ts';

export type CommandOutcome = Pick<
	Extract<Happening, {kind: 'command'}>,
	'progress' | 'exitCode' | 'output' | 'isMet' | 'remark'
> & {
	/** Whether waiting longer cannot change it. */
	readonly isFinal: boolean;
};

const OUTPUT_CHARACTERS_KEPT = 1000;

export function answerOf(claim: CommandClaim, state: CommandState): CommandOutcome {
	const {progress, exitCode, stdout, stderr, isCut} = state;
	const fitsBesidesPattern = hasExpectedEnd(claim, state);
	const isMet = fitsBesidesPattern && (claim.outputMatches === null || matches(claim, state));
	const both = `${stdout}\n${stderr}`;
	const telling = isMet ? (NOT_FOUND_LINE.exec(both)?.[0] ?? matchingLine(claim, both)) : undefined;
	return {
		progress,
		exitCode,
		output: (telling ?? stdout + stderr).trim().slice(-OUTPUT_CHARACTERS_KEPT),
		isMet,
		isFinal: isMet || progress !== 'running',
		...(fitsBesidesPattern && !isMet && isCut && {remark: 'output-cut'}),
	};
}

const hasExpectedEnd = (
	claim: CommandClaim,
	{progress, exitCode, stdout, isCut}: CommandState,
): boolean =>
	progress !== 'not-started' &&
	(claim.exitCode === null || claim.exitCode === exitCode) &&
	(claim.output === null || (!isCut && claim.output.trim() === stdout.trim()));

const patternOf = ({outputMatches}: CommandClaim): RegExp | null =>
	outputMatches === null ? null : new RegExp(outputMatches, 'm');

export function matches(claim: CommandClaim, {stdout, stderr}: CommandOutput): boolean {
	const pattern = patternOf(claim);
	return pattern !== null && (pattern.test(stdout) || (stderr !== '' && pattern.test(stderr)));
}

function matchingLine(claim: CommandClaim, text: string): string | undefined {
	const pattern = patternOf(claim);
	return pattern === null ? undefined : text.split('\n').find(line => pattern.test(line));
}
