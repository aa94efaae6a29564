/** The private network and the public addresses that a draft's rented servers get. */
import {joined} from '../../core/text.ts';
import type {Answers} from './answers.types.ts';
import {findHoster, type Hoster, HOSTERS, PLACEHOLDER_TAG} from './known-hosters.ts';
import {
	type DraftMachine,
	hasHomeHardware,
	hasNetworkStorage,
	hasOnePort,
	hosterNames,
	isTunnelOnly,
	nodeNames,
	spansHosters,
} from './machines.ts';
import {SLOW_RATE} from './rates.ts';

/** Servers that have only their public port, at any hoster. */
const PUBLIC_ONLY: Hoster = {
	provider: {preset: 'routed'},
	sharesNic: true,
	vlan: null,
	prefixLength: 24,
	question:
		'Does the hoster’s firewall let the tunnel and corosync pass between the public addresses? That is assumed.',
};

const unknownHoster = (name: string): Hoster => ({
	provider: {preset: 'hoster-private', title: `Private network at ${name}`},
	sharesNic: false,
	vlan: null,
	prefixLength: 24,
	isGuess: true,
	question:
		`Does ${name} have a private network on a NIC of its own? That is assumed, because Ringproof knows only ${joined(Object.keys(HOSTERS))}. ` +
		'Without one, give `--ports 1`.',
});

export function hosterOf(answers: Answers): Hoster {
	const [name = 'ovh'] = hosterNames(answers);
	if (isTunnelOnly(answers)) return PUBLIC_ONLY;
	const hoster = findHoster(name) ?? unknownHoster(name);
	return hasOnePort(answers) && !hoster.sharesNic ? onOnePort(hoster) : hoster;
}

/** Other answers may need the private network, although the server has no NIC for it. */
const onOnePort = (hoster: Hoster): Hoster => ({
	...hoster,
	sharesNic: true,
	vlan: hoster.vlan ?? {tag: PLACEHOLDER_TAG},
	isGuess: true,
	question: `Does the hoster deliver a private network as a VLAN on the only NIC? That is assumed, and ${PLACEHOLDER_TAG} is a placeholder for its number.`,
});

/** Names the public network of a machine. Beside nodes at several hosters, a QDevice or a backup server is at yet another. */
export function publicProviderOf({name}: Pick<DraftMachine, 'name'>, answers: Answers): string {
	const hosters = hosterNames(answers);
	const index = Math.min(nodeNames(answers).indexOf(name), hosters.length - 1);
	return spansHosters(answers) ? (hosters[index] ?? 'other-hoster') : 'public';
}

/** The speed of a node's port to the private network. */
export function privateRate(answers: Answers): string {
	const needsSpeed = hasNetworkStorage(answers) && !hasHomeHardware(answers);
	return answers.rate ?? (needsSpeed ? hosterOf(answers).storageRate : undefined) ?? SLOW_RATE;
}

/** The interface that has the address in the private network. */
export const privatePort = ({vlan}: Hoster): string =>
	vlan === null ? 'eth0' : `eth0.${vlan.tag}`;
