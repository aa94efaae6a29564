/** Adds a QDevice on a small server, where advice would put it. */
import {joined} from '../../core/text.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {useQdevice} from '../../model/edit/servers.ts';
import {
	writtenDevices,
	freeName,
	networksOf,
	writtenNodes,
	refuseEdit,
} from '../../model/edit/spec.ts';
import {addWitness, placeWitness} from '../../model/edit/witness.ts';

export function addQdevice(spec: DesignSpec): string {
	const device = spec.stack.corosync?.quorum?.device;
	if (device !== undefined) {
		refuseEdit(`The cluster has a QDevice, on \`${device.net.host}\`.`);
	}
	const networks = networksOf(spec).map(port =>
		writtenNodes(spec).map(node => ({device: node, port})),
	);
	const place =
		placeWitness(spec, {networks}) ??
		refuseEdit(
			'The nodes share no network on any of the `switches` or `providers`, so nothing would reach a QDevice.',
		);
	const host = freeName('qdevice', writtenDevices(spec));
	useQdevice(spec, host, addWitness(spec, host, place));
	return `Added ${host}, connected to ${joined(place.via)}.`;
}
