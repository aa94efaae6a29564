/** Which parts of the plan are single points of failure. */
import {listOpenFindings} from '../judge/scoring/findings/read.ts';
import type {FailureDomain, Network} from '../model/network/network.types.ts';
import type {Result} from '../judge/scoring/result.types.ts';

/** Names as the plan's parts carry them: `device:serveur1`, `cable:uplink-1`, `overlay:vpn`, `site:paris`, `shared-risk:ups1`. */
export type WeakPoints = ReadonlySet<string>;

/** Returns the parts whose loss blocks or is to decide. */
export function weakPoints(network: Network, result: Result): WeakPoints {
	const named = new Set(listOpenFindings(result).flatMap(({failures}) => failures));
	return new Set(network.failureDomains.filter(domain => named.has(domain.id)).flatMap(partsOf));
}

/** A site or a shared risk is marked itself; marking each of its devices would say that each alone is a weak point. */
function partsOf({id, kind, devices, cables, overlays}: FailureDomain): readonly string[] {
	if (kind === 'site' || kind === 'shared-risk') {
		return [id];
	}
	return kind === 'cable'
		? cables.map(cable => `cable:${cable}`)
		: [
				...(kind === 'overlay' ? [] : devices).map(device => `device:${device}`),
				...overlays.map(overlay => `overlay:${overlay}`),
			];
}
