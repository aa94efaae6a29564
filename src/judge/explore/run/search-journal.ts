/**
 * Reads and writes a search's journal: a first line that identifies the search, and then one line for each answer. An interrupted search
 * resumes from its journal. Each shard of a search writes one too, and `ringproof merge` combines them.
 */
import {dirname} from 'node:path';
import * as z from 'zod';
import {invalidInput} from '../../../core/errors.ts';
import {readJson, readLines, RECORD_LIMITS} from '../../../core/input.ts';
import {stableJson} from '../../../core/stable-json.ts';
import {addTo, makeFolder, writeAtomically} from '../../../core/files/write.ts';
import {caseFindingSchema, guestsFindingSchema} from '../cases/finding.schema.ts';
import {PROPERTIES} from '../random/properties.ts';
import {SIMULATE_CHOICES} from './search-plan.ts';
import type {TaskResult} from './tasks.ts';
import {amountSchema, countSchema} from '../../../engines/interface/parts.schema.ts';
import {DEPTHS} from '../exhaustive.ts';

const headSchema = z.object({
	journal: z.literal('ringproof-search'),
	schemaVersion: z.literal(1),
	toolVersion: z.string(),
	/** The build of the code that gave the answers. Only answers of the running build are taken over. */
	build: z.string().optional(),
	design: z.object({file: z.string(), text: z.string()}),
	options: z.object({
		depth: z.literal(DEPTHS),
		simulate: z.enum(SIMULATE_CHOICES),
		schedules: countSchema,
		seed: z.number(),
	}),
});

const answerSchema = z.union([
	caseFindingSchema,
	guestsFindingSchema,
	z.object({
		eventCount: countSchema,
		violations: z.array(z.object({property: z.enum(PROPERTIES), figureMs: amountSchema})),
	}),
]) satisfies z.ZodType<TaskResult>;

const lineSchema = z.object({key: z.string(), answer: answerSchema});

/** Identifies a search, whichever machine runs it. */
export type JournalHead = z.infer<typeof headSchema>;

export type SearchJournal = {
	readonly head: JournalHead;
	readonly answers: ReadonlyMap<string, TaskResult>;
};

/**
 * Throws an error for invalid input (exit code 65) if the text is no journal. `file` is only for that error's message. The answers of another
 * `build` are left out, since it may judge differently, and write them in another form.
 */
export function parseJournal(text: string, file: string, build: string): SearchJournal {
	const [first = '', ...rest] = readLines(text, file, RECORD_LIMITS);
	const head = headSchema.safeParse(readJson(first));
	if (!head.success) {
		throw brokenJournalError(file, 1);
	}
	const answers = new Map<string, TaskResult>();
	(head.data.build === build ? rest : []).forEach((line, index) => {
		const read = lineSchema.safeParse(readJson(line));
		if (read.success) {
			answers.set(read.data.key, read.data.answer);
		} else if (index < rest.length - 1) {
			// Only the last line may be cut off, where the search was killed while it wrote.
			throw brokenJournalError(file, index + 2);
		}
	});
	return {head: head.data, answers};
}

export async function beginJournal(file: string, head: JournalHead): Promise<void> {
	await makeFolder(dirname(file));
	await writeAtomically(file, `${stableJson(head)}\n`);
}

/** The file must end with a complete line. A resumed search therefore begins its journal anew, which drops a line that was cut off. */
export async function appendAnswers(
	file: string,
	answers: readonly (readonly [key: string, answer: TaskResult])[],
): Promise<void> {
	const lines = answers.map(([key, answer]) => `${stableJson({key, answer})}\n`);
	await addTo(file, lines.join(''));
}

export function isSameSearch(head: JournalHead, other: JournalHead): boolean {
	const keyOf = ({toolVersion, design, options}: JournalHead): string =>
		stableJson({toolVersion, text: design.text, options});
	return keyOf(head) === keyOf(other);
}

function brokenJournalError(file: string, line: number): Error {
	return invalidInput([
		{
			code: 'broken-journal',
			message: 'This is not what a search writes.',
			remedy: 'Name the files that `ringproof explore --shard` wrote, or start the search afresh.',
			place: {file, line, column: 1},
		},
	]);
}
