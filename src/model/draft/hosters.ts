/** How each hoster delivers a server's private network and its public address. */
import {joined} from '../../core/text.ts';
import type {ProviderSpec} from '../design/design.types.ts';
import {PROVIDER_PRESETS} from '../design/presets/providers.ts';
import type {Answers, HosterName} from './answers.types.ts';
import {
	type DraftMachine,
	hasHomeHardware,
	hasNetworkStorage,
	hosterNames,
	isTunnelOnly,
	nodeNames,
	spansHosters,
} from './machines.ts';
import {SLOW_RATE} from './rates.ts';

type Hoster = {
	readonly provider: ProviderSpec;
	/** Whether the private network has no NIC of its own, so that it fails and fills with the public one. */
	readonly sharesNic: boolean;
	/** `null`: the private network arrives untagged. */
	readonly vlan: {readonly tag: number; readonly mtu?: number} | null;
	/** The length of the public address's prefix. The gateway is outside a /32. */
	readonly prefixLength: 24 | 32;
	/** A guess of the private network's speed in servers that a company rents for shared storage. */
	readonly storageRate: string;
	/** Set if all of this is assumed. */
	readonly isGuess?: true;
	/** What the owner has to look up or order. */
	readonly question: string;
};

/** Scaleway assigns the number of a VLAN. */
const PLACEHOLDER_TAG = 100;

const HOSTERS: Readonly<Record<HosterName, Hoster>> = {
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
		storageRate: SLOW_RATE,
		question: 'Which VLAN does the vSwitch have? 4000 is assumed; Hetzner allows up to 4091.',
	},
	// scaleway.com/en/docs/elastic-metal: "Understanding Elastic Metal networking" and "How to use Private Networks".
	scaleway: {
		provider: {preset: 'scaleway-elastic-metal'},
		sharesNic: true,
		vlan: {tag: PLACEHOLDER_TAG},
		prefixLength: 24,
		storageRate: SLOW_RATE,
		question: `Which VLAN does Scaleway’s console show for each server? ${PLACEHOLDER_TAG} is a placeholder. Private Networks are a paid option.`,
	},
	// documentation.online.net/en/dedicated-server/network/rpn-v2.
	dedibox: {
		provider: {preset: 'online-rpn'},
		sharesNic: false,
		vlan: {tag: PLACEHOLDER_TAG},
		prefixLength: 24,
		storageRate: SLOW_RATE,
		question: `Which VLAN does the RPNv2 group have? ${PLACEHOLDER_TAG} is a placeholder. Not every server model has RPNv2.`,
	},
};

/** Servers that have only their public port, at any hoster. */
const PUBLIC_ONLY: Hoster = {
	provider: {preset: 'routed'},
	sharesNic: true,
	vlan: null,
	prefixLength: 24,
	storageRate: SLOW_RATE,
	question:
		'Does the hoster’s firewall let the tunnel and corosync pass between the public addresses? That is assumed.',
};

const unknownHoster = (name: string): Hoster => ({
	provider: {preset: 'hoster-private', title: `Private network at ${name}`},
	sharesNic: false,
	vlan: null,
	prefixLength: 24,
	storageRate: SLOW_RATE,
	isGuess: true,
	question:
		`Does ${name} have a private network on a NIC of its own? That is assumed, because Ringproof knows only ${joined(Object.keys(HOSTERS))}. ` +
		'Without one, give `--vpn` in place of `--hoster`.',
});

export function hosterOf(answers: Answers): Hoster {
	const [name = 'ovh'] = hosterNames(answers);
	if (isTunnelOnly(answers)) return PUBLIC_ONLY;
	return Object.hasOwn(HOSTERS, name) ? HOSTERS[name as HosterName] : unknownHoster(name);
}

/** Names the public network of a machine. Beside nodes at several hosters, a QDevice or a backup server is at yet another. */
export function publicProviderOf({name}: Pick<DraftMachine, 'name'>, answers: Answers): string {
	const hosters = hosterNames(answers);
	const index = Math.min(nodeNames(answers).indexOf(name), hosters.length - 1);
	return spansHosters(answers) ? (hosters[index] ?? 'other-hoster') : 'public';
}

/** The speed of a node's port to the private network. */
export function privateRate(answers: Answers): string {
	const needsSpeed = hasNetworkStorage(answers) && !hasHomeHardware(answers);
	return answers.rate ?? (needsSpeed ? hosterOf(answers).storageRate : SLOW_RATE);
}

/** The interface that has the address in the private network. */
export const privatePort = ({vlan}: Hoster): string =>
	vlan === null ? 'eth0' : `eth0.${vlan.tag}`;
