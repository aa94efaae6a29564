/** The example designs that users can copy as their first file. */
import {EXAMPLES} from '../network/placeholders.ts';

/** The names of the gallery's designs, with the most common kinds of cluster first. */
export const GALLERY = [
	'three-mini-pcs',
	'two-nodes-and-a-pi',
	'rented-wireguard',
	'vswitch',
	'five-nodes-two-switches',
	'company',
	'company-san',
	'full-mesh-ceph',
	'routed-mesh-ceph',
	'san-two-controllers',
	'two-rooms',
	'stretched-ceph',
	'site-to-site-vpn',
	'two-firewalls',
	'gluster-pair-arbiter',
	'drbd-pair',
	'old-pcs',
	'two-sites-10ms',
] as const;

export type GalleryName = (typeof GALLERY)[number];

export const galleryPlace = (name: GalleryName): string => `topology/gallery/${name}.yaml`;

/**
 * Returns a user's copy of a gallery design. The link to the schema would be broken there, so a note on the file's
 * origin replaces it.
 */
export const ownCopy = (text: string, command: string): string =>
	withAddressQuestion(text).replace(
		/^# yaml-language-server:.*$/m,
		`# Made by \`${command}\`. Change what is different; \`ringproof check\` says at once what it means.`,
	);

const withAddressQuestion = (text: string): string =>
	EXAMPLES.nets.some(net => text.includes(net))
		? `${text}assumptions:\n  - Which public addresses do the servers have? ${EXAMPLES.mark}\n`
		: text;
