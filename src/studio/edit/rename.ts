/** Gives a device, a cable or a guest another name, wherever the design has the old one. */
import type {DesignSpec} from '../../model/design/design.types.ts';
import {deviceName, thingName} from '../../model/design/schema/fields.ts';
import type {StudioEdit} from './edit.types.ts';
import {
	cableReferences,
	deviceReferences,
	guestReferences,
	replaceAll,
	replaceInFailures,
} from '../../model/edit/references.ts';
import {writtenDevices, lineNames, linesAt, refuseEdit} from '../../model/edit/spec.ts';

const KINDS = {
	device: {form: deviceName, namesOf: writtenDevices, referencesOf: deviceReferences},
	cable: {form: thingName, namesOf: lineNames, referencesOf: cableReferences},
	guest: {
		form: thingName,
		namesOf: ({services = {}}: DesignSpec) => Object.keys(services),
		referencesOf: guestReferences,
	},
};

export function rename(spec: DesignSpec, {what, from, to}: StudioEdit & {kind: 'rename'}): string {
	const {form, namesOf, referencesOf} = KINDS[what];
	const [issue] = form.safeParse(to).error?.issues ?? [];
	if (issue !== undefined) {
		refuseEdit(`“${to}” cannot be a name. Write ${issue.message}.`);
	}
	if (!namesOf(spec).includes(from)) {
		refuseEdit(`The design has no ${what} \`${from}\`.`);
	}
	if (namesOf(spec).includes(to)) {
		refuseEdit(`Another ${what} is called \`${to}\`.`);
	}
	if (what === 'device') {
		renameCablesOf(spec, from, to);
	}
	replaceAll(referencesOf(spec, from), from, to);
	if (what !== 'guest') {
		replaceInFailures(spec, from, to);
	}
	return '';
}

/** Cables that are named after the device follow it. */
function renameCablesOf(spec: DesignSpec, from: string, to: string): void {
	for (const {name} of linesAt(spec, from)) {
		const renamed = name.replace(new RegExp(`(?<=^|-)${from}(?=$|-)`), to);
		if (!lineNames(spec).includes(renamed) && thingName.safeParse(renamed).success) {
			rename(spec, {kind: 'rename', what: 'cable', from: name, to: renamed});
		}
	}
}
