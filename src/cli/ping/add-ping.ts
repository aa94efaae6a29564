/** Runs `ping`: reads the output, rewrites the design, and prints what the replies show and the new answer on latency. */
import {isUtf8} from 'node:buffer';
import {isIP} from 'node:net';
import {FOLDERS_DESIGN} from '../../core/design-commands.ts';
import {check} from '../../app/check/check.ts';
import {addPing, type PingOptions} from '../../app/ping/ping.ts';
import {pingedBlocks} from '../../app/ping/words.ts';
import {EXIT, usage} from '../../core/errors.ts';
import {FILE_LIMITS} from '../../core/files/limits.ts';
import {readPathKind, readAscii, readBytes} from '../../core/files/read.ts';
import {readText} from '../../core/input.ts';
import {rewriteIfUnchanged} from '../../core/files/rewrite.ts';
import {stableJson} from '../../core/stable-json.ts';
import {settlingPing} from '../../model/design/schema/pings.ts';
import {documentText} from '../../report/document/terminal.ts';
import {answersOf} from '../../report/summary/answers.ts';
import {hasFoldersDesign} from '../options/design.ts';
import {readDesign} from '../runs/read-design.ts';
import {writeAsItIs} from '../runs/write-output.ts';
import type {Terminal} from '../text/terminal.ts';
import {keptOnError, standardInput} from './keep-input.ts';

export type PingFlags = {
	readonly between?: readonly string[];
	readonly over?: string;
	readonly target?: string;
	readonly json?: boolean;
};

type Files = {readonly design: string; readonly file: string | undefined};

const STDIN = '-';

export async function addPingToFile(
	named: Files,
	flags: PingFlags,
	terminal: Terminal,
): Promise<number> {
	const between = pairOf(flags);
	const {design: file, file: outputFile = STDIN} = await filesOf(named);
	// A mistake in the design is reported before anybody waits for a ping.
	await readDesign(file);
	const output =
		outputFile === STDIN
			? await standardInput(terminal)
			: await readAscii(outputFile, 'ping', FILE_LIMITS.imported);
	if (output === null) {
		return EXIT.interrupted;
	}
	const options = {...flags, between, file, ...(outputFile !== STDIN && {outputFile})};
	const write = () => writePing(output, options, terminal);
	const pinged =
		outputFile === STDIN ? await keptOnError(output, {...options, terminal}, write) : await write();
	const answer = answersOf(check(pinged.design).result).find(({id}) => id === 'latency');
	if (flags.json === true) {
		const latency =
			answer === undefined ? null : {tone: answer.tone, headline: answer.text, text: answer.text};
		terminal.out(stableJson({design: file, pings: pinged.pings, notes: pinged.notes, latency}, 2));
		return EXIT.ready;
	}
	const blocks = [
		...pingedBlocks(pinged),
		answer === undefined ? null : ({kind: 'text', tone: answer.tone, text: answer.text} as const),
	];
	const {columns: width, outColour: colour} = terminal;
	terminal.out(documentText({title: `Written to ${file}`, blocks}, {width, colour}));
	return EXIT.ready;
}

async function writePing(
	output: string,
	options: PingOptions & {readonly file: string},
	terminal: Terminal,
) {
	const {file} = options;
	// The design may be edited while a piped ping runs, and another `ping` may write first.
	for (;;) {
		const original = await readBytes(file, 'design');
		const text = readText(original, file);
		const pinged = addPing(text, output, options);
		// A copy is kept only if a line of the design is gone or its encoding changes, so that a series of pings leaves no pile of them.
		const force = isUtf8(original) && keepsEveryLine(text, pinged.design.text);
		const write = () => writeAsItIs(file, pinged.design.text, {command: 'ping', force, terminal});
		if (await rewriteIfUnchanged(file, original, write)) return pinged;
	}
}

function keepsEveryLine(before: string, after: string): boolean {
	const kept = new Set(after.split(/\r?\n/));
	return before.split(/\r?\n/).every(line => kept.has(line));
}

function pairOf({between}: PingFlags): readonly string[] | undefined {
	const names = between?.flatMap(name => name.split(','));
	if (names === undefined || names.length === 2) return names;
	throw usage(
		'usage',
		'`--between` takes two servers or two sites.',
		'Name the files before it: `ringproof ping DESIGN FILE --between A B`.',
	);
}

/** A single argument that is no design is the ping's file, for the folder's design. */
async function filesOf(named: Files): Promise<Files> {
	const {design, file} = named;
	const kind = await readPathKind(design);
	if (kind === 'missing' && isIP(design) !== 0) {
		throw usage(
			'usage',
			'`ringproof ping` reads the output of a ping, and sends none.',
			`Pipe one into it: \`${settlingPing(design)} | ringproof ping\`.`,
		);
	}
	if (file !== undefined || kind !== 'file' || /\.(?:ya?ml|json)$/i.test(design)) return named;
	const isDesign = (await readAscii(design, 'file', FILE_LIMITS.imported)).includes(
		'schemaVersion',
	);
	return isDesign || !(await hasFoldersDesign()) ? named : {design: FOLDERS_DESIGN, file: design};
}
