/** The aspects in which one server's cables can differ from those of a model, a server that is taken to be correct. A "plug" is a NIC with its cable. */
import {memoize} from '../../../core/memoize.ts';
import {formatRateBps} from '../../../core/quantity-text.ts';
import {asName, capital, joined} from '../../../core/text.ts';
import {addCableLike} from '../../../model/edit/cables.ts';
import {copyOf, entryOf, applySetting} from '../../../model/edit/spec.ts';
import {findSlowCables} from '../../../model/edit/speeds.ts';
import {lookupOf} from '../../../model/network/queries/lookup.ts';
import {isNic} from '../../../model/network/queries/nics.ts';
import {DEFAULT_VLAN} from '../../../model/network/vlan.ts';
import {addLegs} from '../cabling/_bond.ts';
import {isWithinReach, replug} from '../cabling/_other-switch.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {
	type EndpointAspect,
	farOf,
	type Fix,
	endpointInterfaceOf,
	nicNamesOf,
	type Endpoint,
	switchPlugs,
	describeEndpointPorts,
} from './_endpoint.ts';
import {type CabledNic, plugsOf} from '../cabling/_cabling.ts';
import {writtenRateBps} from '../_sections.ts';

/** Returns the plugs without a counterpart in `others`, each of which matches only once. For the keys `a, a, b` and `a, b`, one `a` is left. */
function unmatched(
	plugs: readonly CabledNic[],
	others: readonly CabledNic[],
	keyOf: (plug: CabledNic) => string,
) {
	const keys = others.map(keyOf);
	return plugs.filter(plug => {
		const index = keys.indexOf(keyOf(plug));
		return index === -1 || keys.splice(index, 1).length === 0;
	});
}

/** Returns a key for the switch and VLANs that a cable leads to. All direct cables get the same key, since each ends at another server. */
const destinationOf = ({far, cable: {vlans}}: CabledNic): string =>
	far.includes('.')
		? 'direct'
		: `${far} ${vlans?.untagged ?? DEFAULT_VLAN} ${String(vlans?.tagged)}`;

/** The server has the same cables as the model, but two of them in each other's NIC. `keyOf` says which cables are the same. */
const swapBy = (keyOf: (plug: CabledNic) => string): EndpointAspect => ({
	id: 'swap',
	valueOf: ({plugs}) => plugs.map(keyOf).toSorted().join(),
	fix(endpoint, model) {
		const all = plugsOf(endpoint.design.spec, endpoint.server);
		const modelsAll = plugsOf(model.design.spec, model.server);
		const [wrong] = unmatched(endpoint.plugs, model.plugs, keyOf);
		const [wanted] = unmatched(model.plugs, endpoint.plugs, keyOf).map(keyOf);
		const other = unmatched(all, modelsAll, plug => `${plug.nic} ${keyOf(plug)}`).find(
			plug => keyOf(plug) === wanted && !nicNamesOf(endpoint.plugs).includes(plug.nic),
		);
		if (!wrong || !other || unmatched(all, modelsAll, keyOf).length > 0) {
			return undefined;
		}
		const ports = nicNamesOf([wrong, other]).toSorted();
		return {
			words: `Swap the cables in ${formatNamesBriefly(ports)} of ${asName(endpoint.server)}`,
			ports,
			change(draft) {
				const endOf = ({server, nic}: CabledNic): string => `${server}.${nic}`;
				replug(draft, {...wrong, far: endOf(wrong)}, endOf(other));
				replug(draft, {...other, far: endOf(other)}, endOf(wrong));
			},
		};
	},
});

export const swapAspect: EndpointAspect = {...swapBy(destinationOf), isLocal: true};

/**
 * Finds a direct cable that is swapped with a cable to a switch. This works across sites, where switches and VLANs differ, because a network
 * is on direct cables for all servers or for none.
 */
export const directSwapAspect = swapBy(({far}) => (far.includes('.') ? 'direct' : 'switch'));

/** A cable is missing, or in another switch. */
export const switchAspect: EndpointAspect = {
	id: 'switch',
	isLocal: true,
	valueOf: endpoint => switchPlugs(endpoint).map(farOf).toSorted().join(),
	fix(endpoint, model) {
		// If two cables are in one switch, the one in the same NIC as on the model stays. Sorting it first makes it match first.
		const differing = unmatched(
			switchPlugs(endpoint),
			switchPlugs(model),
			({nic, far}) => `${nic} ${far}`,
		);
		const sortedPlugs = switchPlugs(endpoint).toSorted(
			(a, b) => Number(differing.includes(a)) - Number(differing.includes(b)),
		);
		const wrong = unmatched(sortedPlugs, switchPlugs(model), farOf);
		const bare = endpoint.layers.filter(port => isNic(port) && port.cable === null);
		const fixes = unmatched(switchPlugs(model), switchPlugs(endpoint), farOf).flatMap(
			(like, index) => {
				const [plug, nic] = [wrong[index], bare[index - wrong.length]?.name];
				if (plug !== undefined) {
					return isWithinReach(endpoint.design, plug.far, like.far)
						? fixByMoving(endpoint, plug, like)
						: [];
				}
				return nic === undefined
					? (fixByBonding(endpoint, like) ?? [])
					: fixByCabling(endpoint, nic, like);
			},
		);
		return fixes.length === 0
			? undefined
			: {
					words: capital(joined(fixes.map(({words}) => words))),
					ports: fixes.flatMap(({ports}) => ports),
					change: draft => fixes.forEach(({change}) => change(draft)),
				};
	},
};

const placeOf = ({far, cable: {vlans}}: CabledNic): string =>
	`${asName(far)}${(vlans?.untagged ?? DEFAULT_VLAN) === DEFAULT_VLAN ? '' : `, in VLAN ${vlans?.untagged ?? ''}`}`;

const fixByMoving = (endpoint: Endpoint, plug: CabledNic, like: CabledNic): Fix => ({
	words: `move ${describeEndpointPorts(endpoint, [plug.nic])} from ${asName(plug.far)} to ${placeOf(like)}`,
	ports: [plug.nic],
	change(draft) {
		replug(draft, plug, like.far);
		applySetting(draft, {
			path: ['cables', plug.name, 'vlans'],
			value: like.cable.vlans && copyOf(like.cable.vlans),
		});
	},
});

const fixByCabling = (endpoint: Endpoint, nic: string, like: CabledNic): Fix => ({
	words: `cable ${describeEndpointPorts(endpoint, [nic])} to ${placeOf(like)}`,
	ports: [nic],
	change: draft => void addCableLike(draft, [`${endpoint.server}.${nic}`, like.far], like.cable),
});

/** Adds the member that a bond lacks: a NIC that is cabled and unused, or else one that has yet to be cabled. */
function fixByBonding(endpoint: Endpoint, like: CabledNic): Fix | undefined {
	const {design, server, layers, plugs} = endpoint;
	const bond = layers.find(({over}) => over?.kind === 'bond')?.name;
	const [first] = plugs;
	if (bond === undefined || first === undefined) {
		return undefined;
	}
	const unusedNic = plugsOf(design.spec, server).find(
		plug =>
			destinationOf(plug) === destinationOf(like) &&
			!lookupOf(design.network).masters.has(`${server}.${plug.nic}`) &&
			endpointInterfaceOf(design.spec, endpoint, plug.nic).address === undefined,
	)?.nic;
	return {
		words: `add ${unusedNic === undefined ? `a port on ${asName(like.far)}` : asName(unusedNic)} to ${describeEndpointPorts(endpoint, [bond])}`,
		ports: [bond],
		change: draft =>
			unusedNic === undefined
				? addLegs(draft, [{server, nic: first.nic, to: like.far}])
				: void endpointInterfaceOf(draft, endpoint, bond).ports?.push(unusedNic),
	};
}

const GIGABIT_BPS = 1e9;

const slowCablesOf = memoize(findSlowCables);

/** A port that is slower than its peers is broken, which the empty value marks. Below 1 Gbit/s a bad cable is likely, and otherwise a slower NIC. */
export const rateAspect: EndpointAspect = {
	id: 'rate',
	valueOf: ({design, plugs}) =>
		plugs.some(({cable}) => slowCablesOf(design.spec).has(cable)) ? '' : 'fast',
	fix(endpoint) {
		const slowCables = slowCablesOf(endpoint.design.spec);
		const slow = endpoint.plugs.find(({cable}) => slowCables.has(cable));
		const rate = slow && slowCables.get(slow.cable);
		if (slow === undefined || rate === undefined) {
			return undefined;
		}
		const needsNic = writtenRateBps(slow.cable.rate) >= GIGABIT_BPS;
		const parts = needsNic ? 'NIC and cable' : 'cable or NIC';
		return {
			words: `Replace the ${parts} of ${describeEndpointPorts(endpoint, [slow.nic])}, so that it runs at ${formatRateBps(writtenRateBps(rate))}`,
			ports: [slow.nic],
			needsNic,
			change: draft => void (entryOf(draft.cables, slow.name).rate = rate),
		};
	},
};
