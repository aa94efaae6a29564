import {uniq} from 'es-toolkit/array';
import {wanOf} from '../../../model/edit/firewalls.ts';
import {entryOf} from '../../../model/edit/spec.ts';
import type {RepairKind} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {listEntries} from '../_sections.ts';

/** Makes keepalived track each firewall's uplink and its gateway. Otherwise a firewall that loses its uplink keeps the shared address. */
export const trackUplink: RepairKind = ({spec}) =>
	listEntries(spec.addresses).flatMap(([name, {kind, probe, holders}]) => {
		const wans = Object.keys(holders).flatMap(holder => {
			const [nic] = wanOf(spec, holder) ?? [];
			return nic === undefined ? [] : [[holder, nic] as const];
		});
		if (kind !== 'keepalived' || probe === true || wans.length < Object.keys(holders).length) {
			return [];
		}
		const nics = uniq(wans.map(([, nic]) => nic));
		const value = nics.length === 1 ? nics[0] : Object.fromEntries(wans);
		return {
			id: `track-uplink:${name}`,
			title:
				`Let keepalived on ${formatNamesBriefly(Object.keys(holders))} release the address ${name} when ` +
				`${formatNamesBriefly(nics)} has no link or its gateway does not answer.`,
			change: draft => Object.assign(entryOf(draft.addresses, name), {track: value, probe: true}),
		};
	});
