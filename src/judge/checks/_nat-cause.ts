/** Explains that NAT or an IPv6 firewall keeps a tunnel from coming up, and how to fix it. */
import {isIpv6} from '../../core/address-family.ts';
import {joined, oneOrMany} from '../../core/text.ts';
import type {Network, Overlay} from '../../model/network/network.types.ts';
import {courseOf, type Leg} from '../../model/network/queries/legs.ts';
import {overlayOf, segmentAt} from '../../model/network/queries/lookup.ts';
import {type HiddenEnd, natInTheWay} from '../../model/network/queries/nat.ts';
import type {PathQuestion} from '../../model/network/queries/path.types.ts';

type NatCause = {readonly why: string; readonly remedy: string};

/** Returns `null` if NAT blocks no tunnel on the way of these packets. */
export function findNatCause(network: Network, question: PathQuestion): NatCause | null {
	const [cause = null] = courseOf(network, question).legs.flatMap(
		leg => findCauseOnLeg(network, leg) ?? [],
	);
	return cause;
}

function findCauseOnLeg(network: Network, {from, route, target}: Leg): NatCause | null {
	const id = segmentAt(network, {device: from, port: route.port.name})?.overlay ?? null;
	if (id === null) {
		return null;
	}
	const overlay = overlayOf(network, id);
	const ends = [from, target.device];
	const direct = overlay.tunnels.filter(({a, b}) => ends.includes(a) && ends.includes(b));
	const hidden = (direct.length > 0 ? direct : overlay.tunnels)
		.map(({a, b}) => natInTheWay(network, overlay, {from: a, to: b}))
		.find(({length}) => length > 0);
	return hidden === undefined ? null : describeCause(overlay, hidden);
}

const NEEDS: Readonly<Record<Overlay['mayBeBehindNat'], string>> = {
	'no-end': 'a public address at each end',
	client: 'a public address for its server',
	'calling-end': 'a public address at one end',
	'one-end': 'a public address at one end',
	'both-ends': 'no public address',
};

function describeCause(overlay: Overlay, hidden: readonly HiddenEnd[]): NatCause {
	const {id, kind, mayBeBehindNat, members} = overlay;
	const isOverIpv6 = members.some(({underlayAddress}) => isIpv6(underlayAddress));
	const ends = hidden.map(({end}) => end);
	const routers = joined(hidden.map(({router}) => router));
	const where = `${joined(ends)} ${oneOrMany(ends, 'is', 'are')} behind the ${isOverIpv6 ? 'IPv6 firewall' : 'NAT'} of ${routers}`;
	if (mayBeBehindNat === 'calling-end' && hidden.length === 1) {
		return {
			why: `${where} and only answers, so nothing opens the ${kind} tunnel ${id}`,
			remedy: `Give ${id} \`persistentKeepalive: 25s\`, so that ${joined(ends)} opens the tunnel and keeps it open.`,
		};
	}
	if (isOverIpv6) {
		return behindIpv6Firewall(hidden, `the ${kind} tunnel ${id}`);
	}
	return {
		why: `${where}, and the ${kind} tunnel ${id} needs ${NEEDS[mayBeBehindNat]}`,
		remedy:
			`Give ${id} the \`kind\` \`tailscale\` or \`zerotier\`, which pass NAT at both ends, or end the tunnel on ${routers}. ` +
			'Forwarded ports are not modelled.',
	};
}

/** `what` is the connection that has to come in, such as `TCP port 5403`. */
export function behindIpv6Firewall(hidden: readonly HiddenEnd[], what: string): NatCause {
	const ends = joined(hidden.map(({end}) => end));
	const routers = joined(hidden.map(({router}) => router));
	return {
		why: `the firewall of ${routers} is assumed to block incoming IPv6 connections to ${ends}`,
		remedy:
			`Open the firewall of ${routers} for ${what}. Firewall rules are not modelled, ` +
			`so then give ${ends} an uplink of ${oneOrMany(hidden, 'its', 'their')} own in the design.`,
	};
}
