/** Parameters that several faults have in common. */
import * as z from 'zod';

export const directionSchema = z
	.enum(['both', 'aToB', 'bToA'])
	.default('both')
	.describe("Which way the cable is affected; a and b are its ends in the design's order.");

export const linkLossSchema = z
	.enum(['silent', 'no-carrier'])
	.describe(
		'silent: frames are lost while the interfaces stay up. no-carrier: both ends see the link go down, as with a pulled plug.',
	);

export const networksSchema = z
	.enum(['corosync', 'all'])
	.default('corosync')
	.describe(
		'corosync, the default: only the networks of corosync’s links are parted, so a separate storage network stays connected. all: every network is.',
	);
