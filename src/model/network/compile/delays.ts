/** Records what the delay of each cable and tunnel rests on. */
import type {DesignSpec, ProviderSpec, UplinkSpec} from '../../design/design.types.ts';
import type {Medium} from '../../design/presets/media.ts';
import {PROVIDER_PRESETS} from '../../design/presets/providers.ts';
import type {Guesses} from '../assumptions.ts';
import type {CableDelay, DelayPart, Delays} from '../delays/delays.types.ts';
import {exactly} from '../delays/ranges.ts';
import {TUNNEL_DELAYS} from '../delays/table.ts';
import type {Cable, Network, Overlay} from '../network.types.ts';
import {entryAt, type Compilation} from './compilation.ts';
import {cableParts, lengthMs, oneWayMsOf, uplinkParts} from './medium-delay.ts';
import {roundTripMsOf} from './distances.ts';

type Parts = Pick<Network, 'cables' | 'devices' | 'overlays' | 'guesses'>;

export function compileDelays(compilation: Compilation, parts: Parts): Delays {
	const {cables, devices, overlays, guesses} = parts;
	const servers = new Set(devices.flatMap(({id, kind}) => (kind === 'server' ? [id] : [])));
	const entries = cables.map(cable => {
		const serverCount = [cable.a, cable.b].filter(({device}) => servers.has(device)).length;
		const isGuessed = guesses['line-delay'].includes(cable.id);
		return [cable.id, delayOf(compilation, cable, {serverCount, isGuessed})] as const;
	});
	return {
		cables: Object.fromEntries(entries),
		tunnels: Object.fromEntries(
			overlays.map(overlay => [overlay.id, tunnelParts(overlay, guesses)]),
		),
		pings: [],
		pingsSetAside: [],
	};
}

/** `isGuessed`: the line's delay is unstated, or a guess of `init` that nobody has confirmed. */
type Facts = {readonly serverCount: number; readonly isGuessed: boolean};

function delayOf({spec}: Compilation, cable: Cable, {serverCount, isGuessed}: Facts): CableDelay {
	const line = lineOf(spec, cable, serverCount);
	const {aToB, bToA} = cable.impairment;
	const roundTripMs = roundTripMsOf(cable);
	const jitter = jitterParts(aToB.jitterMs + bToA.jitterMs);
	const written = {medium: line.medium, lengthMs: line.lengthMs};
	if (line.isStated && !isGuessed) {
		return {...written, ...statedDelayOf(cable)};
	}
	// The rest is the guess of `init` or of the preset `internet`, or a delay that only `reverse` states.
	const restMs = Math.max(0, roundTripMs - 2 * oneWayMsOf(line.published));
	const isRestStated = line.isReverseStated && !line.isStated;
	return {
		...written,
		parts: [...line.published, ...(isRestStated ? [statedPart(restMs)] : []), ...jitter],
		statedMs: null,
		guessedDistanceMs: isRestStated ? 0 : restMs,
	};
}

/** What is known of a cable whose delay is stated. */
export function statedDelayOf(cable: Cable): Omit<CableDelay, 'medium' | 'lengthMs'> {
	const {aToB, bToA} = cable.impairment;
	const statedMs = roundTripMsOf(cable);
	const parts = [statedPart(statedMs), ...jitterParts(aToB.jitterMs + bToA.jitterMs)];
	return {parts, statedMs, guessedDistanceMs: 0};
}

const statedPart = (ms: number): DelayPart => ({
	id: 'stated',
	kind: 'cable',
	title: 'the stated delays',
	basis: 'stated',
	...exactly(ms),
});

function jitterParts(jitterMs: number): readonly DelayPart[] {
	const range = {...exactly(jitterMs), lowMs: 0};
	return jitterMs === 0
		? []
		: [{id: 'jitter', kind: 'jitter', title: 'jitter', basis: 'stated', ...range}];
}

function tunnelParts(overlay: Overlay, guesses: Guesses): readonly DelayPart[] {
	const {id, kind, addedRttMs, relayDelayMs} = overlay;
	const {lowMs, typicalMs, highMs} = TUNNEL_DELAYS[kind];
	const tunnel = {id: `tunnel:${id}`, kind: 'tunnel', title: `the tunnel ${id}`} as const;
	const relay = {
		id: `relay:${id}`,
		kind: 'tunnel',
		title: `the relay of ${id}`,
		basis: 'stated',
	} as const;
	return [
		guesses['tunnel-delay'].includes(id)
			? {...tunnel, basis: 'published', lowMs, typicalMs, highMs}
			: {...tunnel, basis: 'stated', ...exactly(addedRttMs)},
		...(relayDelayMs === 0 ? [] : [{...relay, ...exactly(2 * relayDelayMs)}]),
	];
}

/** What the design says about the delay of a cable or an uplink, and what is published for it. */
type Line = {
	readonly medium: Medium;
	readonly isStated: boolean;
	readonly isReverseStated: boolean;
	readonly lengthMs: number | null;
	readonly published: readonly DelayPart[];
};

function lineOf(spec: DesignSpec, {id, kind, impairment}: Cable, serverCount: number): Line {
	const uplink = kind === 'uplink' ? entryAt(spec.uplinks, id) : undefined;
	if (uplink !== undefined) {
		return uplinkLine(uplink, entryAt(spec.providers, uplink.to) ?? {preset: 'routed'});
	}
	const cable = entryAt(spec.cables, id) ?? {ends: []};
	return {
		medium: cable.medium ?? 'ethernet',
		isStated: cable.oneWayDelay !== undefined,
		isReverseStated: cable.reverse?.oneWayDelay !== undefined,
		lengthMs: cable.length === undefined ? null : lengthMs(cable),
		published: cableParts(cable, {serverCount, rateBps: impairment.aToB.rateBps}),
	};
}

function uplinkLine(uplink: UplinkSpec, provider: ProviderSpec): Line {
	const {medium = 'ethernet', oneWayDelay, reverse} = uplink;
	// An uplink's own medium comes before the delay that its provider states for all uplinks.
	const isInherited = medium === 'ethernet' && provider.oneWayDelay !== undefined;
	return {
		medium,
		isStated: oneWayDelay !== undefined || isInherited,
		isReverseStated: reverse?.oneWayDelay !== undefined,
		lengthMs: null,
		published: uplinkParts(uplink, 2 * PROVIDER_PRESETS[provider.preset].oneWayDelayMs),
	};
}
