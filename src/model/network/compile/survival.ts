/** Compiles which failures the design has to survive: those of its stated purpose, or of one inferred from its guests, with its exceptions. */
import {suggest} from '../../../core/nearest.ts';
import {parseDurationMs} from '../../../core/units.ts';
import {PROVIDER_PRESETS, type ProviderPreset} from '../../design/presets/providers.ts';
import {
	FAILURE_CLASSES,
	HA_BACK_WITHIN,
	type PurposeName,
	PURPOSES,
} from '../../design/presets/purposes.ts';
import {isPlaceholder} from '../../design/reason.ts';
import type {Cluster} from '../cluster.types.ts';
import {listAcceptableFailureIds} from '../failure-ids.ts';
import type {Device, Network, SurvivalDemands} from '../network.types.ts';
import {fenceAgentOf} from '../queries/fencing.ts';
import {memberIds} from '../queries/lookup.ts';
import {parseRequirement} from '../requirement-line.ts';
import {type Compilation, entryAt, reportKey} from './compilation.ts';
import {hasHaGuests} from './cluster.ts';

type Parts = Pick<Network, 'devices' | 'cables' | 'overlays' | 'cluster' | 'failureDomains'>;

export function compileSurvival(compilation: Compilation, parts: Parts): SurvivalDemands {
	const {purpose: named, survive = {}, accept = {}} = compilation.spec.requirements ?? {};
	const {purpose, why} =
		named === undefined
			? purposeOf(compilation, parts)
			: {purpose: named, why: '`requirements.purpose` names it'};
	// A cluster that is rented from one company has no second network to fall back on.
	const isOnlyProvider = hasOneProvider(compilation, parts);
	checkAccepted(compilation, listAcceptableFailureIds(parts));
	const accepted = Object.fromEntries(
		Object.entries(accept).filter(([, reason]) => !isPlaceholder(reason)),
	);
	const written = FAILURE_CLASSES.filter(kind => survive[kind] !== undefined);
	const ownLimits = awayLimitsMs(compilation);
	const demandsOf = (name: PurposeName): SurvivalDemands => ({
		purpose: name,
		why,
		survive: {
			...PURPOSES[name].survive,
			...(isOnlyProvider && {provider: 'accept'}),
			...survive,
		},
		...(written.length > 0 && {written}),
		backWithinMs: parseDurationMs(PURPOSES[name].backWithin ?? HA_BACK_WITHIN) ?? 0,
		...(ownLimits.length > 0 && {ownBackWithinMs: Math.min(...ownLimits)}),
		accepted,
	});
	const candidates = named === undefined ? CANDIDATES[purpose] : undefined;
	return {...demandsOf(purpose), ...(candidates && {candidates: candidates.map(demandsOf)})};
}

/**
 * A hoster's public and private networks are one provider. The nodes are at one hoster if all are in its private network, or in the
 * only public network that any of them has.
 */
function hasOneProvider({spec}: Compilation, {devices, cables, cluster}: Parts): boolean {
	const nodes = memberIds({cluster});
	const uplinks = cables.filter(({kind, a}) => kind === 'uplink' && nodes.includes(a.device));
	const used = devices
		.filter(device => device.kind !== 'server')
		.filter(({id}) => uplinks.some(({b}) => b.device === id));
	const outward = used.filter(({scope}) => scope !== 'private');
	const hosted = used.filter(({id, scope}) => {
		const preset: ProviderPreset =
			PROVIDER_PRESETS[entryAt(spec.providers, id)?.preset ?? 'routed'];
		return preset.isOfOneHoster === true || (scope === 'public' && outward.length === 1);
	});
	const hasEveryNode = ({id}: Device): boolean =>
		nodes.every(node => uplinks.some(({a, b}) => a.device === node && b.device === id));
	return Object.keys(spec.providers ?? {}).length < 2 || hosted.some(hasEveryNode);
}

/** The design's upper limits on `service-away`. A wrong line is reported with the other requirements. */
const awayLimitsMs = ({spec}: Compilation): readonly number[] =>
	(spec.requirements?.lines ?? [])
		.map(parseRequirement)
		.flatMap(line =>
			'metric' in line && line.metric === 'service-away' && line.relation.startsWith('<')
				? line.value
				: [],
		);

/** The possible purposes for each guessed one. The guess is the strictest that the design's sites and guests allow. */
const CANDIDATES: Partial<Record<PurposeName, readonly PurposeName[]>> = {
	company: ['home', 'company'],
	'company-ha': ['home', 'home-ha', 'company', 'company-ha'],
	'two-sites': ['home', 'company', 'two-sites'],
	'two-sites-ha': ['home', 'home-ha', 'company', 'company-ha', 'two-sites', 'two-sites-ha'],
};

/** Infers a purpose that is not stated. Older designs say with `failures-survived: count >= 0` or the profile `none` that nothing has to be survived. */
function purposeOf(
	{spec}: Compilation,
	{devices, cluster}: Parts,
): {readonly purpose: PurposeName; readonly why: string} {
	const {profile, lines = []} = spec.requirements ?? {};
	if (profile === 'none') {
		return {purpose: 'none', why: 'the design asks for the profile `none`'};
	}
	if (lines.some(line => /^failures-survived:\s*count\s*>=\s*0$/.test(line.trim()))) {
		return {purpose: 'none', why: 'the design requires no failure tolerance'};
	}
	const siteOf = new Map(devices.map(({id, site}) => [id, site]));
	const sites = new Set(cluster?.members.map(({device}) => siteOf.get(device) ?? null));
	const isHa = isHaManaged(spec, cluster);
	if (sites.size > 1) {
		return isHa
			? {purpose: 'two-sites-ha', why: 'HA guests run at several sites'}
			: {purpose: 'two-sites', why: 'nodes are at several sites'};
	}
	return isHa
		? {purpose: 'company-ha', why: whyHa(spec)}
		: {purpose: 'company', why: 'guests are not HA-managed'};
}

/** Pacemaker moves its guests even where it fences nobody. */
function isHaManaged(spec: Compilation['spec'], cluster: Cluster | null): boolean {
	const isPacemaker = (cluster?.fencing ?? null) !== null;
	return (
		cluster?.haFencing === true ||
		fenceAgentOf(cluster) !== null ||
		(isPacemaker && hasHaGuests(spec))
	);
}

const whyHa = ({services = {}}: Compilation['spec']): string =>
	Object.keys(services).length === 0 ? 'the cluster fences its nodes' : 'guests are HA-managed';

function checkAccepted(compilation: Compilation, known: readonly string[]): void {
	for (const id of Object.keys(compilation.spec.requirements?.accept ?? {})) {
		// The ids of checks are validated in `judge`, which has their registry.
		if (!known.includes(id) && !id.startsWith('check:')) {
			reportKey(compilation, ['requirements', 'accept', id], {
				code: 'unknown-name',
				message: `There is no failure \`${id}\` in this design.`,
				remedy: suggest(id, known, 'Valid'),
			});
		}
	}
}
