/** Parses and validates the text of a design file, and collects every mistake in its form. */
import {invalidInput, RingproofError, type Problem} from '../../core/errors.ts';
import {type DocumentPath, NO_PLACES, type PlaceOf} from '../../core/places.ts';
import {expandRanges} from '../../core/ranges.ts';
import {checkShape} from '../../core/shape.ts';
import {readYaml} from '../../core/yaml.ts';
import type {DesignSpec} from './design.types.ts';
import {DESIGN_HINTS} from './key-hints.ts';
import {limitProblems} from './limits.ts';
import {withHostsAsServers, withNamedStores} from './misplaced-keys.ts';
import {designSchema} from './schema/design.ts';
import {partialDesign} from './unfinished.ts';

/** A design whose mistakes are not thrown yet, so that compiling can add its own to the same list. */
export type DesignDraft = {
	/** The parsed design, or `null` if it is too malformed to continue. */
	readonly spec: DesignSpec | null;
	/** The well-formed part of the design, if `spec` is `null`. Its names can then be checked in the same run. */
	readonly partial?: DesignSpec | undefined;
	readonly placeOf: PlaceOf;
	readonly problems: readonly Problem[];
	/** The paths at which `spec` differs from the file because the written value was refused. */
	readonly mended: readonly DocumentPath[];
};

/** Parses a design without throwing for its mistakes. A file that is not YAML gives a draft without a spec. */
export function parseDesignDraft(text: string, file: string): DesignDraft {
	try {
		const {document, problems} = withNamedStores(
			withHostsAsServers(expandRanges(readYaml(text, file))),
		);
		const shaped = checkShape(designSchema, document, DESIGN_HINTS);
		const {placeOf, mended} = shaped;
		const partial = partialDesign(shaped.unfinished);
		return {
			spec: shaped.value,
			partial:
				partial && limitProblems(partial.spec, placeOf).length === 0 ? partial.spec : undefined,
			placeOf,
			problems: [...problems, ...shaped.problems],
			mended: [...mended, ...(partial?.filled ?? [])],
		};
	} catch (error) {
		if (error instanceof RingproofError) {
			return {spec: null, placeOf: NO_PLACES, problems: error.problems, mended: []};
		}
		throw error;
	}
}

/** Parses a design and expands its ranges. Throws invalid input (exit code 65) if it is malformed. */
export function specOf(text: string): DesignSpec {
	const {spec, problems} = parseDesignDraft(text, 'design.yaml');
	if (spec === null) {
		throw invalidInput(problems);
	}
	return spec;
}
