/** A new cable. From a server to a switch, the visitor is first asked which network it is for. */
import {signal} from '@preact/signals';
import type {NewCableEnds} from '../../edit/networks.ts';
import {opened} from '../store.ts';
import {edit} from './editing.ts';

export const askedCable = signal<NewCableEnds | null>(null);

export function layCable(between: readonly [string, string]): void {
	const {spec, network} = opened.value ?? {};
	const to = between.find(id => Object.hasOwn(spec?.switches ?? {}, id));
	const server = between.find(
		id => network?.devices.some(device => device.id === id && device.kind === 'server') === true,
	);
	if (to === undefined || server === undefined) {
		void edit({kind: 'add-cable', between});
	} else {
		askedCable.value = {server, to};
	}
}
