/** The schema of switches, with their stacks and MLAG pairs. */
import {exercised, notJudged} from '../../../core/key-marks.ts';
import {
	choice,
	bool,
	duration,
	mtuBytes,
	purchasePrice,
	addedSincePriced,
	siteName,
	text,
	thingName,
	wholeNumber,
} from './fields.ts';
import {bridging} from './interfaces.ts';
import {suppliesSchema} from './power.ts';
import {reliabilitySchema} from './reliability.ts';
import {asDescription} from './key-effects.ts';
import {section} from '../../../core/section.ts';

const packetsPerSecond = (description: string) =>
	wholeNumber(description, {min: 1, max: 100_000_000});

export const switchSchema = section('A layer-2 switch.', {
	title: asDescription(text('The switch in words.')),
	site: siteName,
	kind: notJudged(
		choice(
			['managed', 'unmanaged', 'linux-bridge', 'openvswitch'],
			'`unmanaged`: it forwards frames and has no settings. ' +
				'Default: `managed`. The lab chooses what the switch runs as; ' +
				'`linux-bridge` or `openvswitch` set that by hand. Without a spanning tree, only `openvswitch` drops BPDUs.',
		),
	),
	...bridging,
	stack: exercised(
		thingName.describe(
			'The stack that it belongs to: its switches act as one, also for bonds, and restart together.',
		),
	),
	mlag: exercised(
		thingName.describe(
			'The pair that it belongs to (MLAG, vPC, VLT): two switches that are one for bonds, and restart one at a time.',
		),
	),
	keepalive: exercised(
		bool(
			'Whether its pair or stack has a heartbeat apart from the peer link (peer keepalive, ' +
				'backup IP, dual-active detection). If the peer link fails, ' +
				'the switch that is listed second then shuts its MLAG ports; without it both stay active. Default: no.',
		),
		{weakerIf: [false]},
	),
	initDelay: exercised(
		duration(
			'How long a switch of an MLAG pair keeps its MLAG ports down after a boot, ' +
				'while its peer runs (reload delay, delay restore). Default: 180s, as on Cumulus Linux.',
		),
	),
	reloadTimer: exercised(
		duration(
			'How long it keeps them down after a boot if its peer does not appear. Default: 300s, as on Cumulus Linux.',
		),
		{weakerIf: 'higher'},
	),
	lacpIdFallback: exercised(
		bool(
			'Whether the secondary of an MLAG pair uses its own LACP system id while the primary is dead, as Cumulus Linux does. ' +
				'All bonds then renegotiate, and forward nothing for 2 s. It needs `keepalive`. Default: no.',
		),
		{weakerIf: [true]},
	),
	corosyncPriority: exercised(
		bool(
			'Whether it sends corosync’s frames ahead of all others (a strict priority queue), so that bulk traffic on its cables does not delay them. Default: no.',
		),
		{weakerIf: [false]},
	),
	stormControl: section('Limits above which the switch drops frames.', {
		broadcast: exercised(packetsPerSecond('Broadcast frames a second and port.')),
		multicast: exercised(packetsPerSecond('Multicast frames a second and port.')),
	}),
	multicast: exercised(bool('Whether it forwards frames to multicast groups. Default: yes.'), {
		weakerIf: [false],
	}),
	mtu: exercised(
		mtuBytes(
			'The largest IP packet that its ports pass. Subtract the Ethernet header if the vendor counts it, as Juniper does. Default: 1500.',
		),
	),
	power: exercised(suppliesSchema),
	reliability: reliabilitySchema,
	price: purchasePrice,
	addedSincePriced,
});
