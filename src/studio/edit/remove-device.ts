/** Takes a server or a switch out of a design, with its cables. Its guests move to the other nodes. */
import type {DesignSpec} from '../../model/design/design.types.ts';
import {removeCable} from '../../model/edit/cables.ts';
import {dissolvePair, writtenFirewalls} from '../../model/edit/firewalls.ts';
import {withControllersAsServers} from '../../model/edit/arrays.ts';
import {chassisName} from '../../model/design/arrays.ts';
import {DISK_KINDS, SHARE_KINDS, WRITTEN_KINDS, writtenStores} from '../../model/design/storage.ts';
import {moveGuestsOffServer} from './edit-guests.ts';
import {deviceReferences, dropReferences, replaceInFailures} from '../../model/edit/references.ts';
import {
	writtenDevices,
	drop,
	entryOf,
	linesAt,
	refuseEdit,
	applySetting,
} from '../../model/edit/spec.ts';
import {removeStorage} from './storage.ts';
import {unpair} from '../../model/edit/switches.ts';

/** The references to a device that can be dropped along with it. */
const OPTIONAL = /^services\.[^.]+\.(machine|users|gateway)$|\.tiebreaker_mon$/;
const STORAGE_HOST = new RegExp(
	`^stack\\.(${[...DISK_KINDS, ...SHARE_KINDS].join('|')})\\.([^.]+)\\.(server|target)$`,
);

export function removeDevice(spec: DesignSpec, id: string): string {
	if (!writtenDevices(spec).includes(id)) {
		refuseEdit(`The design has no \`${id}\`.`);
	}
	const notes = [`Removed ${id}.`, ...moveGuestsOffServer(spec, id)];
	dissolvePair(spec, id);
	const providers = providersOfFirewall(spec, id);
	linesAt(spec, id).forEach(({name}) => removeCable(spec, name));
	if (Object.hasOwn(spec.switches ?? {}, id)) {
		unpair(spec, id);
	}
	const quorum = spec.stack.corosync?.quorum;
	if (quorum?.device?.net.host === id) {
		drop(quorum, 'device');
	}
	if (spec.traffic?.backup?.to === id) {
		drop(spec.traffic, 'backup');
		notes.push('The backup job is removed too.');
	}
	dropPings(spec, id);
	notes.push(...releaseDependants(spec, id));
	dropReferences(deviceReferences(spec, id));
	replaceInFailures(spec, id, null);
	dropEmptyRisks(spec);
	// The internet came with the firewall, and goes with the last one.
	for (const provider of providers.filter(name => linesAt(spec, name).length === 0)) {
		dropReferences(deviceReferences(spec, provider));
	}
	return notes.join(' ');
}

function dropPings(spec: DesignSpec, id: string): void {
	if (spec.pings !== undefined && Object.hasOwn(spec.servers, id)) {
		spec.pings = spec.pings.filter(({between}) => !between.includes(id));
	}
}

function providersOfFirewall(spec: DesignSpec, id: string): readonly string[] {
	const lines = writtenFirewalls(spec).includes(id) ? linesAt(spec, id) : [];
	return lines.flatMap(({section, ends}) => (section === 'uplinks' ? ends[1] : []));
}

/** Removes an array with its controllers, and with the disks and shares that it holds unless its mirror goes on serving them. */
export function removeArray(spec: DesignSpec, name: string): string {
	const {controllers, mirror} = entryOf(spec.arrays, name);
	const [mirroredArray] =
		Object.entries(spec.arrays ?? {}).find(([, other]) => other.mirror?.with === name) ?? [];
	const partner = mirror?.with ?? mirroredArray;
	const notes = writtenStores(spec)
		.filter(({holders}) => holders.includes(name))
		.map(({kind, store}) => {
			if (partner === undefined) {
				return removeStorage(spec, store);
			}
			applySetting(spec, {
				path: ['stack', ...store.split(':'), WRITTEN_KINDS[kind].holdersKey],
				value: partner,
			});
			return `${partner} now holds ${store}.`;
		});
	const names = Object.keys(controllers);
	withControllersAsServers(spec, () => names.forEach(controller => removeDevice(spec, controller)));
	drop(spec.arrays?.[mirroredArray ?? ''], 'mirror');
	drop(spec.arrays, name);
	drop(spec.requirements?.accept, `shared-risk:${chassisName(name)}`);
	return [`Removed ${name}.`, ...notes].join(' ');
}

function dropEmptyRisks({sharedRisks = {}}: DesignSpec): void {
	for (const [name, {devices = [], cables = []}] of Object.entries(sharedRisks)) {
		if (devices.length + cables.length === 0) {
			drop(sharedRisks, name);
		}
	}
}

/** Removes a storage that only this device holds. Anything else that cannot do without the device prevents its removal. */
function releaseDependants(spec: DesignSpec, id: string): readonly string[] {
	return deviceReferences(spec, id).flatMap(({path, as}) => {
		const [, kind, name = ''] = STORAGE_HOST.exec(path) ?? [];
		if (as === 'value' && kind !== undefined) {
			return removeStorage(spec, `${kind}:${name}`);
		}
		if (as === 'value' ? !OPTIONAL.test(path) : path.endsWith('.between')) {
			refuseEdit(`\`${path}\` depends on \`${id}\`. Change that in the YAML first.`);
		}
		return [];
	});
}
