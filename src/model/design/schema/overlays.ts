/** The schema of overlays: the keys that all kinds share, and those that `src/model/overlays` defines for each. */
import * as z from 'zod';
import {exercised, notJudged} from '../../../core/key-marks.ts';
import {duration, rate} from '../../../core/fields.ts';
import {OVERLAYS} from '../../overlays/index.ts';
import {address, deviceName, interfaceName, mtuBytes, reference, subnet, text} from './fields.ts';
import {reliabilitySchema} from './reliability.ts';
import {asDescription, withoutWork} from './key-effects.ts';
import {
	type Keys,
	required,
	type RequiredKey,
	section,
	type Section,
} from '../../../core/section.ts';

/** The keys that all kinds of overlay share. */
const commonShape = {
	title: asDescription(text('The overlay in words.')),
	subnet: exercised(
		subnet('The subnet inside the tunnels; without one all ports belong to bridges.'),
	),
	addresses: exercised(
		z
			.record(deviceName, address('The server’s address inside the tunnels.'))
			.describe(
				'Server to its address in `subnet`; a server whose tunnel interface belongs to a bridge needs none.',
			),
	),
	underlay: exercised(
		z
			.union(
				[
					interfaceName,
					z.record(
						deviceName,
						reference('The interface that the tunnel packets of this server leave through.'),
					),
				],
				{error: 'an interface name, or a mapping of servers to interface names'},
			)
			.describe(
				'The interface that tunnel packets leave through: one name for all, or one for each server. The interface with the default gateway if not given.',
			),
	),
	device: notJudged(
		interfaceName.describe(
			'The name of the tunnel interface on each server. Default: the first free one (`tap0`, `gre0`, …).',
		),
	),
	addedRtt: exercised(
		duration(
			'What the tunnel’s software adds to a round trip through one tunnel, on your hardware. Default: the published range of its kind.',
		),
	),
	rate: exercised(
		withoutWork(
			rate(
				'What the tunnel’s software on one server handles for all its peers together, as iperf3 shows it through the tunnel. ' +
					'Default: an assumption, from published tests of its kind.',
			),
		),
	),
	reliability: reliabilitySchema,
	mtu: exercised(mtuBytes('The MTU of the tunnel interface. Default: the kind’s own default.')),
};

type Kind = {
	readonly kind: string;
	readonly about: string;
	readonly description: string;
	readonly shape: Keys;
};

type Schema<Of extends Kind> = Section<
	{readonly kind: RequiredKey<z.ZodLiteral<Of['kind']>>} & typeof commonShape & Of['shape']
>;

type Schemas<List extends readonly Kind[]> = {readonly [Index in keyof List]: Schema<List[Index]>};

/** The schema of each kind of overlay. The cast is needed because TypeScript loses the individual types in `map`. */
const schemas = OVERLAYS.map(({kind, about, description, shape}: Kind) =>
	section(description, {
		kind: required(exercised(z.literal(kind).describe(about))),
		...commonShape,
		...shape,
	}),
) as unknown as Schemas<typeof OVERLAYS>;

export const overlaySchema = z.discriminatedUnion('kind', schemas);
