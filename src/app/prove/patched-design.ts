/** Applies a scenario's `designPatch`, which changes the design for that scenario's run only. */
import {invalidInput} from '../../core/errors.ts';
import {keysOf, mergePatch} from '../../core/merge-patch.ts';
import type {Mapping} from '../../core/ranges.ts';
import {editDesignData} from '../../model/edit/edit-design.ts';
import type {Scenario} from '../../engines/scenario/scenario.types.ts';
import {type Design, openDesign} from '../design/design.ts';

/** @throws RingproofError (65) if such a scenario comes with others, which would run on a design that nobody wrote */
export function designFor(design: Design, scenarios: readonly Scenario[] = []): Design {
	const patching = scenarios.find(({designPatch}) => designPatch !== undefined);
	if (patching?.designPatch === undefined) {
		return design;
	}
	if (scenarios.length > 1) {
		const place = patching.placeOf(['designPatch'], 'key');
		throw invalidInput([
			{
				code: 'conflicting-keys',
				message: `The scenario "${patching.name}" changes the design, so it cannot run together with others.`,
				remedy: 'Run it in a `prove` of its own.',
				...(place && {place}),
			},
		]);
	}
	return patchedDesign(design, patching.designPatch);
}

/** @throws RingproofError (65) with the mistakes of the result */
export function patchedDesign({file, text, settings}: Design, patch: Mapping): Design {
	const patched = editDesignData(text, spec => {
		const merged = mergePatch(spec, patch);
		for (const key of keysOf(spec).filter(name => !Object.hasOwn(merged, name))) {
			Reflect.deleteProperty(spec, key);
		}
		Object.defineProperties(spec, Object.getOwnPropertyDescriptors(merged));
	});
	return {...openDesign(patched, `${file} with designPatch`), file, ...(settings && {settings})};
}
