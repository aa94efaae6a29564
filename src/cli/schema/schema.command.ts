/** `ringproof schema`: the JSON Schema of what the tool reads and writes, for editors and for other programs. */
import {Argument} from 'commander';
import {EXIT} from '../../core/errors.ts';
import {jsonSchemaOf, SCHEMA_NAMES, type SchemaName} from '../../app/schema/schema.ts';
import type {CliCommand} from '../command.types.ts';

export const schemaCommand: CliCommand = (program, terminal) => {
	program
		.command('schema')
		.description('print the JSON Schema of a document')
		.addArgument(new Argument('<document>', 'which document').choices(SCHEMA_NAMES))
		.addHelpText(
			'after',
			'\nExamples:\n  ringproof schema design > design.schema.json\n  ringproof schema result',
		)
		.run(async (name: SchemaName) => {
			terminal.out((await jsonSchemaOf(name)).trimEnd());
			return EXIT.ready;
		});
};
