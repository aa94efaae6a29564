/** `ip route show`: default routes, for nodes whose addresses come by DHCP, and routes to subnets and single addresses. */
import type {Format, Sourced} from '../facts.types.ts';
import type {HostRoute, SubnetRoute} from '../routing.types.ts';
import {
	factsIn,
	hasLines,
	readSourced,
	type SourceLine,
	wordAfter,
	writtenLines,
} from './_lines.ts';
import {canonical, prefixOf, withPrefixLength} from '../addresses.ts';

const DEFAULT_ROUTE = /^(?:unicast )?default via (\S+) dev (\S+)/;

export const routesFormat: Format = {
	name: 'ip route',
	command: /^ip (-\S+ )*r(oute)?( show)?$/,
	isLike: hasLines(DEFAULT_ROUTE),
	keys: null,
	read: excerpt => {
		const lines = writtenLines(excerpt);
		return {
			defaultRoutes: factsIn(lines, DEFAULT_ROUTE, (via, device) => ({via, device})),
			subnetRoutes: subnetRoutesIn(lines),
			hostRoutes: readSourced(lines, hostRoute),
		};
	},
};

/** `10.15.15.2 nhid 14 via 10.15.15.2 dev eth1 proto openfabric metric 20 onlink` */
export function hostRoute(text: string): HostRoute | null {
	const [, to] =
		/^(?:unicast )?(\d+\.\d+\.\d+\.\d+|[\da-f]+:[\da-f:]+)(?:\/32|\/128)? /.exec(text) ?? [];
	const [via, device, proto] = [
		wordAfter(text, 'via'),
		wordAfter(text, 'dev'),
		wordAfter(text, 'proto'),
	];
	const protocol = proto === 'openfabric' || proto === 'ospf' ? proto : 'static';
	return to === undefined || device === null
		? null
		: {to: canonical(to) ?? to, device, protocol, via: via === to ? null : via};
}

/** Matches a route as `ip route` shows one, or as a script adds it. */
const SUBNET_ROUTE =
	/(?:^(?:unicast )?|\bip (?:-[46] )?r\w* (?:add|replace) )([\d.:a-f]+(?:\/\d+)?) via ([\d.:a-f]+)/;

export function subnetRoutesIn(lines: readonly SourceLine[]): readonly Sourced<SubnetRoute>[] {
	return readSourced(lines, text => {
		const [, subnet, via] = SUBNET_ROUTE.exec(text) ?? [];
		const isLearnt = / proto (?!static|boot|dhcp)/.test(text);
		return subnet === undefined || via === undefined || isLearnt
			? null
			: {subnet: withPrefixLength(subnet, prefixOf(subnet)), via};
	});
}
