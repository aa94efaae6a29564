/** What a new cable between two sites takes from those that are there. It never gets a delay that the design does not state. */
import {parseDurationMs, parseLengthKm} from '../../core/units.ts';
import type {CableSpec, DesignSpec} from '../design/design.types.ts';
import {copyOf, deviceOfEnd} from './spec.ts';

/** The keys of a cable that describe its way. */
export type CableRoute = Pick<CableSpec, 'oneWayDelay' | 'length' | 'medium'>;

export function siteOf(spec: DesignSpec, end: string): string | undefined {
	const device = deviceOfEnd(end);
	return (spec.servers[device] ?? spec.switches?.[device])?.site;
}

export function joinsSites(spec: DesignSpec, ends: readonly string[]): boolean {
	const [site, otherSite] = ends.map(end => siteOf(spec, end));
	return site !== undefined && otherSite !== undefined && site !== otherSite;
}

/** Returns the route of the slowest of these cables: by their stated delays, and then by their lengths. */
export function longestRoute(cables: readonly CableRoute[]): CableRoute {
	const delayMsOf = ({oneWayDelay = ''}: CableRoute): number => parseDurationMs(oneWayDelay) ?? 0;
	const kmOf = ({length = ''}: CableRoute): number => parseLengthKm(length) ?? 0;
	const [longest] = cables.toSorted((a, b) => delayMsOf(b) - delayMsOf(a) || kmOf(b) - kmOf(a));
	const {oneWayDelay, length, medium} = longest ?? {};
	return copyOf({oneWayDelay, length, medium});
}

/** Returns the route for a new cable with these ends. It is empty within a site, and where no cable joins their sites yet. */
export function routeBetween(spec: DesignSpec, ends: readonly string[]): CableRoute {
	const sites = ends.map(end => siteOf(spec, end));
	const neighbours = Object.values(spec.cables ?? {}).filter(
		cable =>
			joinsSites(spec, cable.ends) && cable.ends.every(end => sites.includes(siteOf(spec, end))),
	);
	return longestRoute(neighbours);
}
