/** The written forms that the design's fields share. Each `error` is the phrase that completes "Write …" in a message. */
import * as z from 'zod';
import {exercised, notJudged} from '../../../core/key-marks.ts';
import {
	deviceName,
	form,
	price,
	reference,
	wholeNumber,
	type WrittenForm,
} from '../../../core/fields.ts';

export {
	bool,
	choice,
	deviceName,
	duration,
	rate,
	rateLimit,
	memorySize,
	ratio,
	reference,
	size,
	text,
	udpPort,
	wholeNumber,
} from '../../../core/fields.ts';
import {asDescription, withoutWork} from './key-effects.ts';
import {section} from '../../../core/section.ts';

/** An IPv4 or IPv6 address with its prefix length. The longest form ends in an IPv4 address. The compiler of the network checks the digits. */
const ADDRESS_WITH_PREFIX: WrittenForm = {
	pattern: /^[0-9A-Fa-f.:]{2,45}\/\d{1,3}$/,
	title: 'address with prefix length',
	phrase: 'an address with its prefix length such as `10.1.0.1/24`',
	examples: ['10.1.0.1/24'],
};

const ADDRESS: WrittenForm = {
	pattern: /^[0-9A-Fa-f.:]{2,45}$/,
	title: 'address',
	phrase: 'an address without prefix length such as `10.1.0.1`',
	examples: ['10.1.0.1'],
};

const SUBNET: WrittenForm = {
	...ADDRESS_WITH_PREFIX,
	title: 'subnet',
	phrase: 'a subnet such as `10.1.0.0/24`',
	examples: ['10.1.0.0/24'],
};

export const addressWithPrefix = (description: string) => form(ADDRESS_WITH_PREFIX, description);
export const address = (description: string) => form(ADDRESS, description);
export const subnet = (description: string) => form(SUBNET, description);

/** The rent of a server, an uplink or a leased line. */
export const monthlyPrice = notJudged(
	withoutWork(z.number().min(0).describe('What it costs a month, in euro.')),
);

/** The `price` of a part. `compilePrices` finds it in every section of the design. */
export const purchasePrice = asDescription(
	price('What it costs to buy, such as `4200 EUR`. Write `0 EUR` for what you already own.'),
);

export const addedSincePriced = asDescription(
	z
		.record(
			z
				.string()
				.regex(/^[A-Za-z]+(?: [A-Za-z]+){0,9}$/, {error: 'a kind of part, such as `NIC port`'}),
			z.int({error: 'a whole number'}).describe('How many were added, or removed if negative.'),
		)
		.describe(
			'What the price does not include, such as `{NIC port: 1, GiB of memory: 64}`. ' +
				'Ringproof’s edits write it, and the total is then incomplete. Delete it when you write the new price.',
		),
);

/** A name that exists only in the design, such as that of a site, provider, cable or overlay. */
export const thingName = z
	.string({error: 'a name, such as `core`'})
	.regex(/^[A-Za-z0-9][A-Za-z0-9_-]{0,62}$/, {
		error: 'a name of at most 63 letters, digits, `-` and `_` that starts with a letter or digit',
	});

/**
 * The kernel allows 15 bytes (IFNAMSIZ − 1, include/uapi/linux/if.h). Each machine has a loopback `lo`, and `all` and
 * `default` are taken by its settings for interfaces (net/ipv4/devinet.c, devinet_sysctl_register).
 */
const INTERFACE_NAME = /^(?!(?:lo|all|default)$)[A-Za-z][A-Za-z0-9_.-]{0,14}$/;

export const interfaceName = z.string().regex(INTERFACE_NAME, {
	error:
		'an interface name of at most 15 characters such as `eth0`, and not `lo`, `all` or `default`',
});

/** The schema of the network that daemons use: one name for all servers, or one interface for each. */
export const over = (what: string) =>
	z
		.union(
			[
				reference('An overlay, or an interface that every server of it has.'),
				z.record(deviceName, reference('The interface of this server.')),
			],
			{error: 'the name of an overlay or interface, or a mapping of servers to interface names'},
		)
		.meta({
			title: 'interface or overlay',
			description: `${what}. One name for all servers, or one for each.`,
		});

/** The schema of a corosync boolean, which may also be written as 0, 1, yes, no, on or off. */
export const corosyncFlag = (description: string) =>
	z
		.union([z.boolean(), z.literal([0, 1, 'yes', 'no', 'on', 'off'])], {
			error: '`true` or `false` (or corosync’s own 1, 0, yes, no, on, off)',
		})
		.describe(description);

/** The schema of a VLAN tag. IEEE 802.1Q reserves 0 and 4095. */
export const vlanTag = (description: string) => wholeNumber(description, {min: 1, max: 4094});

export const portVlansSchema = section(
	'What passes the port: an access port has `untagged` only, a trunk has `tagged`.',
	{
		untagged: exercised(vlanTag('The VLAN of frames without a tag. Default: they are dropped.')),
		tagged: exercised(
			z
				.union([z.literal('all'), z.array(vlanTag('A VLAN.')).max(4094)], {
					error: '`all`, or a list of VLANs from 1 to 4094',
				})
				.describe('The VLANs whose frames pass with their tag. Default: none.'),
		),
	},
);

export const mtuBytes = (description: string) =>
	wholeNumber(`${description} In bytes.`, {min: 576, max: 65_535});

/** A list of one to `most` entries. `noun` names one of them in an error. */
export const listOf = <Entry extends z.ZodType>(entry: Entry, noun: string, most: number) =>
	z
		.array(entry)
		.min(1, {error: `at least one ${noun}`})
		.max(most, {error: `at most ${most} ${noun}s`});

/** The site of a server, a switch or an array. */
export const siteName = exercised(reference('Its site: a name under `sites`.'));
