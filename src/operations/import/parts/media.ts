/** Finds the NICs that are not plain Ethernet, such as a radio, and gives their cables that `medium`. */
import {groupBy} from '../../../core/group-by.ts';
import {listed, oneOrMany} from '../../../core/text.ts';
import {noteMinor, type Notes} from '../../../model/draft/import-notes.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import type {Interface} from '../facts.types.ts';
import type {Wiring} from './wiring.types.ts';

const WORDS = {
	wifi: 'Wi-Fi',
	mobile: 'a mobile network',
	thunderbolt: 'Thunderbolt',
	usb: 'USB',
} as const;

type SlowMedium = keyof typeof WORDS;

/** The names that the kernel and systemd.net-naming-scheme(7) give to each kind of NIC. */
const WIFI_NAME = /^wl(an\d|[ospPud]\d|x[\da-f]{12})/;
const MODEM_NAME = /^ww(an\d|[ospPud]\d|x[\da-f]{12})/;
const THUNDERBOLT_NAME = /^thunderbolt\d/;
const USB_PORT_NAME = /^(usb\d|en([Ppsf]\d+)*u\d)/;

/** Debian names a USB NIC after its MAC address (73-usb-net-by-mac.link). Any NIC may have that as an alternative name. */
const MAC_NAME = /^enx[\da-f]{12}$/;

/** From this speed on, a NIC that is named after its MAC address was given that name by its owner. */
const FASTER_THAN_USB_MEGABITS = 10_000;

/** Sets the `medium` of each cable and uplink that has such a NIC, and notes them. */
export function addMedia(wiring: Wiring, nodes: readonly ImportedNode[], notes: Notes): void {
	const nics = nodes.flatMap(node =>
		node.interfaces.flatMap(nic => {
			const medium = mediumOf(nic, node);
			return medium === null ? [] : [{end: `${node.name}.${nic.name}`, medium, from: nic.from}];
		}),
	);
	const lines = [
		...Object.values(wiring.cables).map(line => ({line, ends: line.ends})),
		...Object.values(wiring.uplinks).map(line => ({line, ends: [line.from]})),
	];
	const used = nics.filter(({end}) => lines.some(({ends}) => ends.includes(end)));
	for (const [medium, mediumNics] of groupBy(used, nic => nic.medium)) {
		const names = listed(mediumNics.map(({end}) => end));
		const fact = `${names} ${oneOrMany(mediumNics, 'runs', 'run')} over ${WORDS[medium]}`;
		const text = `${fact}, which can be slower than plain Ethernet. The design has \`medium: ${medium}\` there.`;
		noteMinor(notes, text, mediumNics[0].from);
	}
	for (const {line, ends} of lines) {
		const nic = used.find(({end}) => ends.includes(end));
		if (nic !== undefined) line.medium = nic.medium;
	}
}

/** A radio on USB counts as a radio. */
function mediumOf(nic: Interface, node: ImportedNode): SlowMedium | null {
	const isCalled = (pattern: RegExp): boolean =>
		[nic.name, ...nic.otherNames].some(name => pattern.test(name));
	if (nic.isWireless === true || isCalled(WIFI_NAME)) {
		return 'wifi';
	}
	if (isCalled(MODEM_NAME)) {
		return 'mobile';
	}
	if (nic.bus !== null) {
		return nic.bus === 'usb' || nic.bus === 'thunderbolt' ? nic.bus : null;
	}
	if (isCalled(THUNDERBOLT_NAME)) {
		return 'thunderbolt';
	}
	return isCalled(USB_PORT_NAME) || hasUsbMacName(nic, node) ? 'usb' : null;
}

function hasUsbMacName({name, otherNames}: Interface, {facts}: ImportedNode): boolean {
	const megabits = facts.speeds.find(speed => speed.nic === name)?.megabits ?? 0;
	// An alternative name that is not a USB port's is a place on another bus.
	return MAC_NAME.test(name) && otherNames.length === 0 && megabits < FASTER_THAN_USB_MEGABITS;
}
