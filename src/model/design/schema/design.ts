/** The whole design document. */
import * as z from 'zod';
import {exercised} from '../../../core/key-marks.ts';
import {choice, price} from '../../../core/fields.ts';
import {PROFILES} from '../presets/profiles.ts';
import {FAILURE_CLASSES, PURPOSES, SURVIVALS} from '../presets/purposes.ts';
import {arraySchema} from './arrays.ts';
import {addedSincePriced, deviceName, duration, text, thingName, address} from './fields.ts';
import {
	cableSchema,
	extraSchema,
	providerSchema,
	serverSchema,
	sharedRiskSchema,
	siteSchema,
	uplinkSchema,
} from './hardware.ts';
import {switchSchema} from './switches.ts';
import {overlaySchema} from './overlays.ts';
import {pingsSchema} from './pings.ts';
import {powerFeedSchema} from './power.ts';
import {reliabilityDefaultsSchema} from './reliability.ts';
import {floatingAddressSchema, serviceSchema} from './services.ts';
import {stackSchema} from './stack.ts';
import {timesSchema} from './times.ts';
import {trafficSchema} from './traffic.ts';
import {unconfirmedSchema} from './unconfirmed.ts';
import {asDescription, withoutWork} from './key-effects.ts';
import {required, section} from '../../../core/section.ts';

/** The schema of one name in `/etc/hosts` or the DNS. */
const hostSchema = section('What one server’s name resolves to, by `/etc/hosts` or by the DNS.', {
	address: required(exercised(address('The address that every server finds for the name.'))),
	except: exercised(
		z
			.record(deviceName, address('What this server finds instead.'))
			.describe('Servers that find another address, in an `/etc/hosts` of their own.'),
	),
});

const premiseSchema = section('An assumption, and what rests on it.', {
	text: required(text('One assumption.')),
	checks: required(
		z
			.array(z.string().max(200))
			.max(50)
			.describe(
				'The checks that rest on it. If one of them blocks, the first screen names the assumption.',
			),
	),
});

const requirementsSchema = section('What the cluster has to survive, and limits for its network.', {
	profile: exercised(
		choice(
			Object.keys(PROFILES) as (keyof typeof PROFILES)[],
			'A platform’s own limits, such as round trips. Default: the stack’s, and also idle round trips below 2 ms.',
		),
	),
	purpose: exercised(
		choice(
			Object.keys(PURPOSES) as (keyof typeof PURPOSES)[],
			'What the cluster is for, and so which failures it has to survive. Default: derived from what runs on it.',
		),
	),
	survive: exercised(
		z
			.partialRecord(z.enum(FAILURE_CLASSES), z.enum(SURVIVALS))
			.describe(
				'What a failure may cost, where it differs from the purpose. ' +
					'Failures: `component` (a server, NIC, cable, tunnel, daemon), `shared` (a switch, a power strip), ' +
					'`site`, `provider`, `array` (a storage box), `cold-start` (a server is missing after a power cut). ' +
					'Costs: `restart`: guests stay up or restart in time; `run`: other guests stay up, ' +
					'lost ones can be started; `frozen`: other guests stay up; `accept`: anything but damaged data.',
			),
	),
	accept: exercised(
		z
			.record(z.string().max(200), text('Why the owner lives with it.'))
			.describe(
				'Accepted risks, each with its reason: a single failure such as `switch:core1`, any one tunnel of an overlay such as `tunnel:vpn`, ' +
					'or a check that is not mandatory, such as `check:even-votes`.',
			),
	),
	maxRtt: exercised(
		duration(
			'The same as `--max-rtt`: the p99 round trip has to stay below this when idle, after any single failure and under load.',
		),
	),
	lines: exercised(
		z
			.array(
				text(
					'`<metric>: <statistic> <relation> <quantity>`, such as `rtt: p99 < 2ms` (in quotes).',
				),
			)
			.max(50)
			.describe(
				'Further limits. A line replaces the profile’s line for the same metric and statistic.',
			),
	),
});

export const designSchema = section(
	'A cluster’s network, written by hand: what is bought, plugged, tunnelled and run on it.',
	{
		schemaVersion: required(
			exercised(
				withoutWork(
					z
						.literal([1, 2], {error: '2, or 1 for an older design'})
						.describe(
							'The version of this format. Write 2. A design of version 1 is read as if it had its stack’s `profile`.',
						),
				),
			),
		),
		name: required(asDescription(thingName.describe('The design’s name in reports and labels.'))),
		title: asDescription(text('The design in one line. Default: its name.')),
		builtBy: asDescription(text('Who built it, and when.')),
		remarks: asDescription(
			z
				.array(text('One paragraph.'))
				.max(5)
				.describe(
					'Your own words for the report’s first page, such as conditions for the supplier.',
				),
		),
		quote: asDescription(
			section(
				'A vendor’s quote with one total. In reports, it replaces the sum of the parts’ prices. Update it when you change parts by hand.',
				{
					price: required(price('What all parts together cost, such as `73900 EUR`.')),
					addedSincePriced,
				},
			),
		),
		assumptions: asDescription(
			z
				.array(
					z.union([text('One assumption.'), premiseSchema], {
						error: 'a text in quotes, or a mapping with `text` and `checks`',
					}),
				)
				.max(50)
				.describe('Assumptions, repeated in reports.'),
		),
		unconfirmed: exercised(withoutWork(unconfirmedSchema)),
		sites: z.record(thingName, siteSchema).describe('Places that fail as a whole.'),
		providers: z.record(deviceName, providerSchema).describe('Hosting companies’ networks.'),
		servers: required(z.record(deviceName, serverSchema).describe('The servers.')),
		arrays: z.record(deviceName, arraySchema).describe('Storage arrays.'),
		switches: z.record(deviceName, switchSchema).describe('Layer-2 switches.'),
		cables: z.record(thingName, cableSchema).describe('Cables.'),
		uplinks: z.record(thingName, uplinkSchema).describe('Lines into providers’ networks.'),
		overlays: z.record(thingName, overlaySchema).describe('Tunnel networks.'),
		pings: exercised(withoutWork(pingsSchema)),
		hosts: z
			.record(deviceName, hostSchema)
			.describe(
				'What the servers’ names resolve to. Default: the addresses of the first corosync link, unchecked.',
			),
		power: z
			.record(thingName, powerFeedSchema)
			.describe('Power feeds. Each device names its own under `power`.'),
		sharedRisks: z
			.record(thingName, sharedRiskSchema)
			.describe('Further components that fail together.'),
		extras: asDescription(z.record(thingName, extraSchema).describe('Further parts to buy.')),
		reliability: withoutWork(reliabilityDefaultsSchema),
		times: withoutWork(timesSchema),
		stack: required(stackSchema),
		addresses: z
			.record(thingName, floatingAddressSchema)
			.describe('Addresses that move from server to server.'),
		services: z.record(thingName, serviceSchema).describe('Virtual machines and containers.'),
		traffic: trafficSchema,
		requirements: withoutWork(requirementsSchema),
		acceptRegressions: asDescription(
			z
				.record(
					z.string().max(1000),
					text('Why it is accepted.').regex(/^$|\S/, {error: 'a reason'}),
				)
				.describe(
					'Regressions that this edit accepts, by the lines that a comparison prints, each with a reason. An entry counts only while the baseline lacks it.',
				),
		),
	},
).meta({title: 'Ringproof design'});
