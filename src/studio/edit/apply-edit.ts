/** Writes an edit into a design's text, and keeps its comments and ranges. If the result would not load, the edit is refused with the reason. */
import type {Design} from '../../app/design/design.ts';
import {loadNetwork} from '../../app/design/load-network.ts';
import {RingproofError} from '../../core/errors.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {editDesignData} from '../../model/edit/edit-design.ts';
import {editAndSetAside, type SetAside} from '../../model/edit/set-aside.ts';
import {QUALITY_KEYS, settlePrices} from '../../model/edit/prices.ts';
import {
	addFirewall,
	addSecondFirewall,
	addUplink,
	writtenFirewalls,
} from '../../model/edit/firewalls.ts';
import {addController, withControllersAsServers} from '../../model/edit/arrays.ts';
import {addUps, removePowerFeed} from '../../model/edit/power.ts';
import {addBond, removeBond} from '../../model/edit/bonds.ts';
import {addCable, moveCable, removeCable} from '../../model/edit/cables.ts';
import type {StudioEdit} from './edit.types.ts';
import {changeGuests, removeGuest, setGuestCount} from './edit-guests.ts';
import {removeArray, removeDevice} from './remove-device.ts';
import {rename} from './rename.ts';
import {addServer} from '../../model/edit/servers.ts';
import {addQdevice} from './qdevice.ts';
import {copyOf, dropEmptySections, refuseEdit, applySetting} from '../../model/edit/spec.ts';
import {addBackupServer, addIscsiArray, removeStorage} from './storage.ts';
import {withNewCablesAtSpeed} from '../../model/edit/speeds.ts';
import {addLink, addSwitch, pair} from '../../model/edit/switches.ts';
import {connectServerToSwitch} from './connect.ts';
import {applyNamedRepair} from './repair.ts';
import {describeSideEffects, dropEmptiedLists} from './side-effects.ts';
import {recountTitle} from './title.ts';

export type Edited = Design & {
	/** What else the edit changed. It is empty if there is nothing to say. */
	readonly note: string;
};

type Context = Design & {readonly setAside: SetAside};

type Editors = {
	readonly [Kind in StudioEdit['kind']]: (
		spec: DesignSpec,
		edit: StudioEdit & {readonly kind: Kind},
		context: Context,
	) => string;
};

const EDITORS: Editors = {
	set: (spec, {settings}) => {
		settings.forEach(setting => applySetting(spec, setting));
		return '';
	},
	rename,
	repair: applyNamedRepair,
	'add-server': (spec, {like}) => addServer(spec, like),
	'add-switch': spec => `Added ${addSwitch(spec, {})}.`,
	'add-qdevice': addQdevice,
	'add-firewall': (spec, _edit, {network}) => {
		const [first] = writtenFirewalls(spec);
		return first === undefined ? addFirewall(spec, network) : addSecondFirewall(spec, first);
	},
	'add-uplink': (spec, {firewall}) => addUplink(spec, firewall),
	'add-array': spec => `${addIscsiArray(spec).note} Move guests to it under Guests’ disks.`,
	'add-controller': (spec, {array}) => addController(spec, array),
	'remove-array': (spec, {array}) => removeArray(spec, array),
	'add-backup-server': addBackupServer,
	'add-ups': addUps,
	'remove-feed': (spec, {feed}) => removePowerFeed(spec, feed),
	'remove-device': (spec, {id}) => removeDevice(spec, id),
	'add-cable': (spec, {between}) => `Added the cable ${addCable(spec, between)}.`,
	connect: connectServerToSwitch,
	'move-cable': moveCable,
	'remove-cable': (spec, {cable}) => removeCable(spec, cable),
	'add-link': (spec, _edit, {network}) => addLink(spec, network),
	'add-bond': addBond,
	'bond-mode': setBondMode,
	'remove-bond': (spec, {bond}) => removeBond(spec, bond),
	pair,
	'guest-count': (spec, {count}) => setGuestCount(spec, count),
	'change-guests': (spec, edit, {setAside}) => changeGuests(spec, edit, setAside),
	'remove-guest': (spec, {name}) => removeGuest(spec, name),
	'remove-storage': (spec, {storage}) => removeStorage(spec, storage),
};

function setBondMode(
	spec: DesignSpec,
	{servers, bond, mode}: StudioEdit & {kind: 'bond-mode'},
): string {
	const values = {mode, lacpRate: mode === '802.3ad' ? 'fast' : undefined};
	for (const server of servers) {
		for (const [key, value] of Object.entries(values)) {
			applySetting(spec, {path: ['servers', server, 'interfaces', bond, key], value});
		}
	}
	return '';
}

/** These edits treat an array's controller like any other machine. */
const WIRING_EDITS: ReadonlySet<StudioEdit['kind']> = new Set([
	'rename',
	'remove-device',
	'add-cable',
	'move-cable',
	'add-bond',
	'remove-bond',
]);

/** Whether an edit removes nothing but what it names. Another cable or switch loses the price of the old one. */
const isExactEdit = (edit: StudioEdit): boolean =>
	edit.kind === 'set'
		? !edit.settings.some(
				({path}) => path.length === 3 && ['kind', ...QUALITY_KEYS].includes(String(path[2])),
			)
		: edit.kind === 'rename';

/** @throws RingproofError (65) that names what is in the way */
export function applyEdit(design: Design, edit: StudioEdit): Edited {
	const {text: before, file} = design;
	const editor = EDITORS[edit.kind] as (
		spec: DesignSpec,
		edit: StudioEdit,
		context: Context,
	) => string;
	const isExact = isExactEdit(edit);
	let note = '';
	const editSpec = (spec: DesignSpec, setAside: SetAside = {}): void => {
		const unedited = copyOf(spec);
		const change = (): string =>
			withNewCablesAtSpeed(spec, () => editor(spec, edit, {...design, setAside}));
		note = WIRING_EDITS.has(edit.kind) ? withControllersAsServers(spec, change) : change();
		// A repair has settled its prices itself.
		if (edit.kind !== 'repair' && edit.kind !== 'rename') {
			settlePrices(unedited, spec);
		}
		dropEmptySections(spec);
		recountTitle(spec, unedited);
		if (!isExact) {
			dropEmptiedLists({before: unedited, after: spec});
			note = [note, ...describeSideEffects(edit, {before: unedited, after: spec})].join(' ').trim();
		}
	};
	const text = (isExact ? editDesignData : editAndSetAside)(before, editSpec);
	try {
		return {file, text, network: loadNetwork(text, file), note};
	} catch (error) {
		const [problem] = error instanceof RingproofError ? error.problems : [];
		if (problem === undefined) {
			throw error;
		}
		const opening = edit.kind === 'set' ? '' : 'That would leave a mistake in the design.';
		return refuseEdit([opening, problem.message, problem.remedy].join(' ').trim());
	}
}
