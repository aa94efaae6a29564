/** How each known hoster delivers a server's private network and its public address. */
import {ownValueOf} from '../../core/merge-patch.ts';
import type {ProviderSpec} from '../design/design.types.ts';
import {PROVIDER_PRESETS} from '../design/presets/providers.ts';
import type {HosterName} from './answers.types.ts';

export type Hoster = {
	readonly provider: ProviderSpec;
	/** Whether the private network has no NIC of its own, so that it fails and fills with the public one. */
	readonly sharesNic: boolean;
	/** `null`: the private network arrives untagged. */
	readonly vlan: {readonly tag: number; readonly mtu?: number} | null;
	/** The length of the public address's prefix. The gateway is outside a /32. */
	readonly prefixLength: 24 | 32;
	/** A guess of the private network's speed in servers that a company rents for shared storage, if that is above the usual one. */
	readonly storageRate?: string;
	/** Set if all of this is assumed. */
	readonly isGuess?: true;
	/** What the owner has to look up or order. */
	readonly question: string;
};

/** Scaleway assigns the number of a VLAN. */
export const PLACEHOLDER_TAG = 100;

export const HOSTERS: Readonly<Record<HosterName, Hoster>> = {
	// OVHcloud's documentation, "Configuring the vRack on your dedicated servers".
	ovh: {
		provider: {preset: 'ovh-vrack'},
		sharesNic: false,
		vlan: null,
		prefixLength: 24,
		storageRate: '10Gbit',
		question: 'Does your server model have a NIC for the vRack? That is assumed; not all have one.',
	},
	// docs.hetzner.com/robot/dedicated-server/network: "vSwitch" and "Network configuration Debian/Ubuntu".
	hetzner: {
		provider: {preset: 'hetzner-vswitch'},
		sharesNic: true,
		vlan: {tag: 4000, mtu: PROVIDER_PRESETS['hetzner-vswitch'].mtuBytes},
		prefixLength: 32,
		question: 'Which VLAN does the vSwitch have? 4000 is assumed; Hetzner allows up to 4091.',
	},
	// scaleway.com/en/docs/elastic-metal: "Understanding Elastic Metal networking" and "How to use Private Networks".
	scaleway: {
		provider: {preset: 'scaleway-elastic-metal'},
		sharesNic: true,
		vlan: {tag: PLACEHOLDER_TAG},
		prefixLength: 24,
		question: `Which VLAN does Scaleway’s console show for each server? ${PLACEHOLDER_TAG} is a placeholder. Private Networks are a paid option.`,
	},
	// documentation.online.net/en/dedicated-server/network/rpn-v2.
	dedibox: {
		provider: {preset: 'online-rpn'},
		sharesNic: false,
		vlan: {tag: PLACEHOLDER_TAG},
		prefixLength: 24,
		question: `Which VLAN does the RPNv2 group have? ${PLACEHOLDER_TAG} is a placeholder. Not every server model has RPNv2.`,
	},
};

/** Without a name, a draft takes OVHcloud's layout. */
export const findHoster = (name = 'ovh'): Hoster | undefined =>
	ownValueOf(HOSTERS, name) as Hoster | undefined;
