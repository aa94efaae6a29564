/** The keys of a scenario that start the user's containers, and run commands in them. */
import * as z from 'zod';
import {text, wholeNumber} from '../../../core/fields.ts';
import type {DocumentPath} from '../../../core/places.ts';

const nodeNames = z.union([z.string(), z.array(z.string())], {
	error: 'a node, a range such as `node1..3`, or a list of them',
});

export const placementSchema = z.record(z.string(), nodeNames, {
	error: 'a mapping of services to nodes',
});

export const composeSchema = z.strictObject({
	file: text(
		'The compose file, relative to this scenario. Default: what `docker compose` finds from this scenario’s folder, with its override file.',
	).optional(),
	place: placementSchema.describe(
		'The node of each service. With a list or a range (`node1..3`), it runs once on each. `[]` leaves it out.',
	),
});

export type Placement = z.output<typeof placementSchema>;

function isPattern(source: string): boolean {
	try {
		return new RegExp(source) instanceof RegExp;
	} catch {
		return false;
	}
}

/** Matches paths such as `steps.2.run`, `steps.2.expect.run.0` and `expect.output`. */
const COMMAND_TEXT =
	/^(steps\.\d+(\.expect)?|expect|expectAfterRepair)\.(run(\.\d+)?|output|outputMatches)$/;

/** A command's words and its expected output count as they are written, although YAML reads `1.10` as a number. */
export const isCommandText = (path: DocumentPath): boolean => COMMAND_TEXT.test(path.join('.'));

/** A test in JavaScript may give a number. */
const scalar = z.union([z.string(), z.number(), z.boolean()], {error: 'a text'}).transform(String);

export const commandKeys = {
	run: z
		.union([z.string().min(1), z.array(scalar).min(1)], {
			error: 'a line for `sh`, or a list of words',
		})
		.describe(
			'A command: a line for `sh`, or a list of words. Several lines stop at the first that fails.',
		),
	in: text('The command’s container: `SERVICE@NODE`, or `SERVICE` for each of its containers.'),
	exitCode: wholeNumber('The command’s exit code. Default: 0.', {min: 0, max: 255}).optional(),
	output: scalar
		.describe('The command’s whole standard output, without white space at its ends.')
		.optional(),
	outputMatches: z
		.string()
		.min(1)
		.refine(isPattern, {error: 'a regular expression'})
		.describe(
			'A regular expression that is found in the command’s standard output or error. `^` and `$` match at each line.',
		)
		.optional(),
};

export type WrittenCommand = z.output<z.ZodObject<typeof commandKeys>>;
