/** The two halves of `loadNetwork`, for tests that have or want a design as it is written. Each throws all its mistakes at once. */
import {invalidInput} from '../../src/core/errors.ts';
import type {PlaceOf} from '../../src/core/places.ts';
import type {DesignSpec} from '../../src/model/design/design.types.ts';
import {parseDesignDraft} from '../../src/model/design/load-design.ts';
import {compileDraft, type CompileOptions} from '../../src/model/network/compile.ts';
import type {Network} from '../../src/model/network/network.types.ts';

export function loadDesign(
	text: string,
	file: string,
): {readonly spec: DesignSpec; readonly placeOf: PlaceOf} {
	const {spec, placeOf, problems} = parseDesignDraft(text, file);
	if (problems.length > 0 || spec === null) {
		throw invalidInput(problems);
	}
	return {spec, placeOf};
}

export function compileNetwork(spec: DesignSpec, options: CompileOptions): Network {
	const {network, problems} = compileDraft(spec, options);
	if (problems.length > 0) {
		throw invalidInput(problems);
	}
	return network;
}
