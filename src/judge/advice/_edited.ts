/** Applies a repair to the parsed design. Writing it as text and loading that again would take longer than a forecast. */
import {NO_PLACES} from '../../core/places.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {designSchema} from '../../model/design/schema/design.ts';
import {copyOf, unlessRefused} from '../../model/edit/spec.ts';
import {compileDraft} from '../../model/network/compile.ts';
import type {DesignAsWritten, Proposal} from './_change.ts';

type Edit = Pick<Proposal, 'change'>;

const applyEditToSpec = ({spec}: DesignAsWritten, {change}: Edit): DesignSpec | null =>
	unlessRefused(() => {
		const draft = copyOf(spec);
		change(draft);
		return draft;
	});

/** Returns `null` unless the draft is a valid design. */
export const compileSpecIfValid = (draft: DesignSpec): DesignAsWritten | null =>
	unlessRefused(() => {
		const {data} = designSchema.safeParse(copyOf(draft));
		const compiled = data && compileDraft(data, {placeOf: NO_PLACES});
		return data && compiled?.problems.length === 0 ? {spec: data, network: compiled.network} : null;
	});

export function applyEditToDesign(design: DesignAsWritten, edit: Edit): DesignAsWritten | null {
	const draft = applyEditToSpec(design, edit);
	return draft && compileSpecIfValid(draft);
}
