/** Changes a design's text so that all else stays as it was written: comments, layout, aliases and ranges. */
import {cleanPasted, pastedLike} from '../../core/pasted.ts';
import type {Mapping} from '../../core/ranges.ts';
import {inSchemaSpelling} from '../../core/shape.ts';
import {valueAt} from '../../core/shape-problems.ts';
import type {DesignSpec} from '../design/design.types.ts';
import {designSchema} from '../design/schema/design.ts';
import {expanded, fold} from './fold.ts';
import {copyOf} from './spec.ts';
import {rewritten, parseYamlSource} from './text/rewrite.ts';

/**
 * `edit` sees the design written out, with `servers.node7` where the text has `node1..16`. A change to all copies goes into their
 * one entry, a change to one splits the range. The text must be a design that loads.
 */
export function editDesignData(text: string, edit: (spec: DesignSpec) => void): string {
	const source = parseYamlSource(cleanPasted(text));
	const written = source.value;
	const asWritten = expanded(written);
	const normalised = inSchemaSpelling(designSchema, asWritten);
	const spec = copyOf(normalised as DesignSpec);
	edit(spec);
	const edited = withWritersSpelling(copyOf(spec), normalised, asWritten) as Mapping;
	const value = fold(withSectionsInOrder(edited, written), written);
	return pastedLike(text, rewritten(source, value as Mapping));
}

/** Puts back spellings such as `yes` and `10s` where the edit has not changed the value. `normalised` is `asWritten` in the schema's spelling. */
function withWritersSpelling(edited: unknown, normalised: unknown, asWritten: unknown): unknown {
	if (normalised === asWritten) return edited;
	if (typeof edited !== 'object' || edited === null)
		return edited === normalised ? asWritten : edited;
	if (asWritten === null && Object.keys(edited).length === 0) return null;
	for (const [key, inner] of Object.entries(edited)) {
		Reflect.set(
			edited,
			key,
			withWritersSpelling(inner, valueAt(normalised, [key]), valueAt(asWritten, [key])),
		);
	}
	return edited;
}

/** A new section goes where the reference has it, and not to the end of the file. */
function withSectionsInOrder(spec: Mapping, written: unknown): Mapping {
	const order = Object.keys(designSchema.shape);
	const isNew = (name: string): boolean => !Object.hasOwn(written as Mapping, name);
	const names = Object.keys(spec).filter(name => !isNew(name));
	for (const name of Object.keys(spec).filter(isNew)) {
		const next = names.findIndex(other => order.indexOf(other) > order.indexOf(name));
		names.splice(next === -1 ? names.length : next, 0, name);
	}
	return Object.fromEntries(names.map(name => [name, spec[name]]));
}

/** The same design with a range wherever three or more entries differ only in their numbers. */
export function shortenDesign(text: string): string {
	const source = parseYamlSource(text);
	return rewritten(source, fold(expanded(source.value), undefined) as Mapping);
}
