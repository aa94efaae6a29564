/** The schemas of the hardware: sites, providers, servers, cables and uplinks. */
import * as z from 'zod';
import {exercised} from '../../../core/key-marks.ts';
import {choice, length} from '../../../core/fields.ts';
import {MEDIA} from '../presets/media.ts';
import {NETWORK_SCOPES, PROVIDER_PRESETS} from '../presets/providers.ts';
import {
	address,
	bool,
	deviceName,
	duration,
	interfaceName,
	memorySize,
	monthlyPrice,
	mtuBytes,
	portVlansSchema,
	purchasePrice,
	addedSincePriced,
	rate,
	ratio,
	reference,
	siteName,
	size,
	subnet,
	text,
	thingName,
	wholeNumber,
} from './fields.ts';
import {interfaceSchema} from './interfaces.ts';
import {suppliesSchema} from './power.ts';
import {reliabilitySchema} from './reliability.ts';
import {asDescription, withoutWork} from './key-effects.ts';
import {required, section} from '../../../core/section.ts';

export const siteSchema = section('A place whose power, cooling or entry point fails as a whole.', {
	title: asDescription(text('The site in words, such as `Paris DC3`.')),
	place: exercised(
		withoutWork(
			z
				.union([text('A town or a code.'), z.array(z.number()).length(2)], {
					error: 'a town, a hoster’s location, or coordinates such as `[50.48, 12.34]`',
				})
				.describe(
					'Where it is: a city, a hoster’s location such as `fsn1`, coordinates, or its distance from the first site, such as `15km`. ' +
						'The distance between two sites gives their round trip.',
				),
		),
	),
	reliability: reliabilitySchema,
	price: purchasePrice,
});

const burstLossSchema = section('Loss in bursts (Gilbert–Elliott model), on top of `loss`.', {
	goodToBad: required(exercised(ratio('Chance that a frame starts a burst.'))),
	badToGood: required(exercised(ratio('Chance that a frame ends it.'))),
	badLoss: exercised(ratio('Loss during a burst. Default: 100%.')),
});

/** What a line does to frames, in one direction; every key may be left out. */
const impairmentShape = {
	oneWayDelay: exercised(duration('Delay of a frame in one direction; half of what a ping shows.')),
	jitter: exercised(duration('Spread: each frame takes `oneWayDelay` ± this. At most the delay.')),
	loss: exercised(ratio('Frames lost, independently of each other.')),
	burstLoss: burstLossSchema,
	duplicate: exercised(ratio('Frames that arrive twice.')),
	reorder: exercised(ratio('Frames that are overtaken by later ones.')),
	corrupt: exercised(ratio('Frames with a flipped bit.')),
	rate: exercised(rate('Bandwidth.')),
	queue: exercised(
		size(
			'Buffer of the switch port or modem in front of the line; what does not fit is dropped. ' +
				'Bulk traffic fills it, and corosync waits behind that. Default: 250kB, which is an assumption.',
		),
	),
	mtu: exercised(mtuBytes('The largest packet that passes; larger ones are dropped silently.')),
	multicast: exercised(bool('Whether frames to multicast groups pass.'), {weakerIf: [false]}),
};

const mediumSchema = choice(
	MEDIA,
	'What carries the frames. It gives the round trip unless `oneWayDelay` or a ping does. `usb`: Ethernet with a USB NIC in each server. ' +
		'`ftth`, `docsis` (TV cable), `dsl`, `mobile` and `starlink` are access lines. Default: `ethernet`.',
);

const reverseSchema = section(
	'The settings of the other direction, where they differ.',
	impairmentShape,
);

export const providerSchema = section(
	'A hosting company’s network. Its line settings apply to all uplinks that do not set their own.',
	{
		preset: required(
			exercised(
				choice(
					Object.keys(PROVIDER_PRESETS) as (keyof typeof PROVIDER_PRESETS)[],
					'Supplies all values that are not given here.',
				),
				{weakerIf: 'never'},
			),
		),
		title: asDescription(text('The provider in words.')),
		site: exercised(reference('The site of this network, if it has only one.')),
		kind: exercised(
			choice(
				['routed', 'switched'],
				'`routed`: layer 3, every server its own segment; `switched`: one layer-2 network.',
			),
			{weakerIf: 'never'},
		),
		scope: exercised(
			choice(
				NETWORK_SCOPES,
				'Who else uses it. `private`: nobody; `public`: other customers, who can read unencrypted traffic; ' +
					'`internet`: everybody, and it does not fail as a whole. ' +
					'Routed providers that are neither private nor `encrypted` reach each other. ' +
					'Default: the preset’s, and `internet` for a provider of that name.',
			),
			{weakerIf: 'never'},
		),
		encrypted: exercised(
			bool(
				'Whether it stands for a VPN that encrypts everything between its uplinks, on routers that the design leaves out. Default: no.',
			),
			{weakerIf: [false]},
		),
		reliability: reliabilitySchema,
		price: purchasePrice,
		...impairmentShape,
	},
);

const resourcesSchema = section(
	'Capacity, to check whether guests fit on the remaining servers. What is left out is unknown.',
	{
		cpuCores: exercised(wholeNumber('Cores. Guests may overcommit them.', {min: 1, max: 4096})),
		memory: exercised(memorySize('Main memory, of which the host and each OSD take their share.')),
		hostMemory: exercised(
			memorySize(
				'The host’s share, with ZFS’s cache and a Ceph monitor. Default: 2GB, or 3GB with a monitor, which is an assumption.',
			),
		),
		disk: exercised(size('Disk space for guests and replicas; on a Ceph host, that of its OSDs.')),
	},
);

export const serverSchema = section('A node, or another server that runs daemons.', {
	title: asDescription(text('The server in words.')),
	site: siteName,
	role: exercised(
		choice(
			['member', 'arbiter', 'firewall', 'bystander'],
			'`member`: runs corosync (the default with a stack); `arbiter`: runs qnetd only; ' +
				'`firewall`: routes between the guests on its network and their users behind its ' +
				'uplinks (a pair shares an entry under `addresses`); `bystander`: none of these.',
		),
		{weakerIf: 'never'},
	),
	nodeid: exercised(
		wholeNumber('corosync’s nodeid. Default: numbered in the order of the file.', {
			min: 1,
			max: 4_294_967_295,
		}),
	),
	votes: exercised(wholeNumber('Votes in votequorum. Default: 1.', {min: 0, max: 1000})),
	interfaces: required(
		z.record(interfaceName, interfaceSchema).describe('Its network interfaces.'),
	),
	extraStanzas: exercised(
		z
			.array(
				z
					.string()
					.max(20_000)
					.regex(/^[\t\n -~\u00a0-\uffff]+$/, {
						error: 'lines of /etc/network/interfaces without control characters',
					}),
			)
			.max(1000)
			.describe(
				'Stanzas of /etc/network/interfaces that Ringproof does not model, such as a bridge for guests only. ' +
					'`export` writes them unchanged; no verdict covers them.',
			),
		{weakerIf: 'lines-unread'},
	),
	forwards: exercised(
		bool(
			'Whether it routes for others. Then it may be their gateway. Default: only a firewall does.',
		),
		{weakerIf: 'never'},
	),
	strictArp: exercised(
		bool(
			'Whether each NIC answers ARP only for its own addresses (`arp_ignore = 1`, `arp_announce = 2`). Default: no, as in Linux.',
		),
		{weakerIf: [false]},
	),
	routes: exercised(
		z
			.record(subnet('A subnet.'), address('The next hop.'))
			.describe(
				'Static routes, such as `{10.2.0.0/24: 10.99.0.2}`: a subnet to the server that forwards there, also through a tunnel, or to the router of a provider.',
			),
	),
	resources: resourcesSchema,
	power: exercised(suppliesSchema),
	reliability: reliabilitySchema,
	price: purchasePrice,
	addedSincePriced,
	monthlyPriceEur: monthlyPrice,
});

export const cableSchema = section(
	'A cable; its settings hold for both directions unless `reverse` differs.',
	{
		ends: required(
			exercised(
				z
					.array(reference('`server.interface`, or a switch.'))
					.length(2, {error: 'a list of two ends such as `[serveur1.eth1, sw1]`'})
					.describe('What it connects: `server.interface` or the name of a switch.'),
			),
		),
		vlans: portVlansSchema.describe(
			'What the switch ports at its ends pass. Default: frames pass as they are, tagged or not.',
		),
		lag: exercised(
			thingName.describe(
				'The aggregate (LAG, port channel) of cables between switches that it belongs to: they act as one, by LACP.',
			),
		),
		lacpRate: exercised(
			choice(
				['slow', 'fast'],
				'With `lag`: the LACP rate at both ends. One cable may state it for its whole LAG. Default: `slow` (a dead link is noticed after 90 s).',
			),
			{weakerIf: ['slow']},
		),
		medium: exercised(mediumSchema, {weakerIf: 'never'}),
		length: exercised(
			withoutWork(
				length(
					'The length of its route. Between two sites, it replaces the distance of their places.',
				),
			),
		),
		...impairmentShape,
		serverQueue: exercised(
			size(
				'What a server’s NIC queues ahead of corosync on this cable. Default: 128kB, which is an assumption.',
			),
		),
		reverse: reverseSchema,
		reliability: reliabilitySchema,
		price: purchasePrice,
		monthlyPriceEur: monthlyPrice,
	},
);

export const uplinkSchema = section('The line from a server or switch into a provider’s network.', {
	from: required(
		exercised(
			reference(
				'`server.interface`, or a switch. A `vlan` too, for a hoster’s private network (vSwitch, ' +
					'vRack) on the NIC that has the public line: both are lost with that NIC.',
			),
		),
	),
	to: required(exercised(reference('A name under `providers`.'))),
	medium: exercised(mediumSchema, {weakerIf: 'never'}),
	...impairmentShape,
	reverse: reverseSchema,
	reliability: reliabilitySchema,
	price: purchasePrice,
	monthlyPriceEur: monthlyPrice,
});

export const sharedRiskSchema = section(
	'Components that fail together for a reason that the design does not show, such as a rack. Power feeds have their own section, `power`.',
	{
		title: asDescription(text('What is shared, such as `rack 12` or `duct under the street`.')),
		kind: exercised(
			withoutWork(
				choice(
					['chassis', 'power', 'rack', 'other'],
					'`chassis`: one box. If it holds the controllers of an array, its failure has the class `array`. ' +
						'`power`: a feed, which advice may double. `rack`: a rack or a room. `other`: a duct, a card or anything else. ' +
						'Default: unknown, which is judged like `rack`.',
				),
			),
		),
		devices: exercised(
			z.array(deviceName).max(100).describe('Servers and switches that fail with it.'),
		),
		cables: exercised(z.array(thingName).max(100).describe('Cables and uplinks.')),
		reliability: reliabilitySchema,
		price: purchasePrice,
	},
);

export const extraSchema = section(
	'A part to buy that no other section can show. It is listed in the order, and not judged.',
	{
		title: required(text('What it is, such as `Switched PDU`.')),
		count: wholeNumber('How many. Default: 1.', {min: 1, max: 500}),
		price: purchasePrice,
	},
);
