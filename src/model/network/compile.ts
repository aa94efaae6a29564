/**
 * From the document to the network: one pass after the other, each in its own file, all mistakes collected.
 *
 * arrays' parts → devices → lines → aggregates → routing → overlays → stacked ports → segments → routers'
 * addresses → address plan → gateways → cluster → storage and guests → failure domains → requirements →
 * distances → pings → answered questions
 */
import type {DocumentPath, PlaceOf} from '../../core/places.ts';
import type {DesignSpec} from '../design/design.types.ts';
import {checkAddressPlan, giveRoutersAddresses} from './compile/address-plan.ts';
import {compileAggregates} from './compile/aggregates.ts';
import {withoutAnsweredQuestions} from './compile/answered.ts';
import {withArrayParts} from './compile/array-parts.ts';
import {compileArrays} from './compile/arrays.ts';
import {checkBroadcastBonds} from './compile/broadcast-bonds.ts';
import {compileCluster} from './compile/cluster.ts';
import type {Compilation, CompileProblem} from './compile/compilation.ts';
import {compileDelays} from './compile/delays.ts';
import {withDistances} from './compile/distances.ts';
import {withCompiledPings} from './compile/pings.ts';
import {compileSites, draftDevices} from './compile/devices.ts';
import type {DraftDevices} from './compile/draft.types.ts';
import {compileFailureDomains} from './compile/failure-domains.ts';
import {finishDevices} from './compile/finish-devices.ts';
import {withUsersBehindFirewalls} from './compile/firewalls.ts';
import {compileGateways} from './compile/gateways.ts';
import {compileGuesses} from './compile/guesses.ts';
import {numberHbas} from './compile/hbas.ts';
import {compileLines} from './compile/lines.ts';
import {compileNames} from './compile/names.ts';
import {separateOddTags} from './compile/odd-tags.ts';
import {compileOverlays} from './compile/overlays.ts';
import {compilePower, powerAssumptions} from './compile/power.ts';
import {compilePrices} from './compile/prices.ts';
import {compileRequirements} from './compile/requirements.ts';
import {natAssumptions} from './compile/nat-assumptions.ts';
import {compileSegments} from './compile/segments.ts';
import {compileFloatingAddresses, compileGuests} from './compile/compile-guests.ts';
import {compileSurvival} from './compile/survival.ts';
import {chooseStandIns} from './compile/stand-ins.ts';
import {withRouterCables} from './compile/router-cables.ts';
import {compileRouting} from './compile/routing.ts';
import {compileStacks} from './compile/stacks.ts';
import {compileSharedDisks} from './compile/shared-disks.ts';
import {compileCeph} from './compile/ceph.ts';
import {joinDefaultVlan} from './compile/default-vlan.ts';
import {compileDrbd, withSideConnections} from './compile/drbd.ts';
import {compileGluster, compileSanlock} from './compile/storage.ts';
import {compileTimes} from './compile/times.ts';
import {compileTraffic} from './compile/traffic.ts';
import {withWorkingPaths} from './compile/zoning.ts';
import {withCopiedSettings} from './copied/lines.ts';
import type {Network} from './network.types.ts';

export type CompileOptions = {
	/** Finds a key's place in the file. Pass `NO_PLACES` for a generated design. */
	readonly placeOf: PlaceOf;
	/** The parts of the document that the loader has already refused and reported. */
	readonly refused?: readonly DocumentPath[];
};

const listAssumptions = (spec: DesignSpec, guessed: Network['unconfirmed']): readonly string[] => [
	...(spec.assumptions ?? []).map(assumption =>
		typeof assumption === 'string' ? assumption : assumption.text,
	),
	...guessed.filter(({confirmed}) => !confirmed).map(({text}) => text),
];

/** Compiles a design and returns its mistakes instead of throwing. With mistakes, the network may be incomplete. */
export function compileDraft(
	spec: DesignSpec,
	options: CompileOptions,
): {readonly network: Network; readonly problems: readonly CompileProblem[]} {
	const written = withArrayParts({refused: [], ...options, spec, problems: []});
	const copied = withCopiedSettings(written.spec);
	const compilation = {...written, spec: copied.spec};
	const sites = compileSites(compilation);
	const drafts = draftDevices(compilation);
	const cables = compileLines(compilation, drafts);
	joinDefaultVlan(drafts, cables);
	compileAggregates(compilation, drafts);
	const routing = compileRouting(compilation, drafts);
	const overlays = compileOverlays(compilation, drafts);
	compileStacks(compilation, drafts);
	separateOddTags(compilation, drafts, cables);
	checkBroadcastBonds(compilation, drafts, cables);
	chooseStandIns(compilation, drafts);
	const wired = compileSegments({devices: drafts, cables, overlays});
	compileGateways(compilation, drafts, wired);
	giveRoutersAddresses(drafts, wired);
	const segments = compileSegments({devices: drafts, cables, overlays});
	checkAddressPlan(compilation, drafts, {segments, cables});
	const cluster = compileCluster(compilation, drafts);
	numberHbas(compilation, drafts, segments);
	const devices = finishDevices(drafts);
	const power = compilePower(compilation, drafts);
	const failureDomains = compileFailureDomains(compilation, {
		sites,
		devices,
		cables,
		overlays,
		power,
	});
	const unconfirmed = unconfirmedOf(spec);
	const guesses = compileGuesses(compilation, {cables, devices});
	const network: Network = {
		name: spec.name,
		title: spec.title ?? spec.name,
		...(spec.remarks && {remarks: spec.remarks}),
		assumptions: listAssumptions(spec, unconfirmed),
		unconfirmed,
		...(copied.untested.length > 0 && {untestedLines: copied.untested}),
		guesses,
		delays: compileDelays(compilation, {cables, devices, overlays, guesses}),
		sites,
		devices,
		cables,
		overlays,
		routing,
		segments,
		cluster,
		names: compileNames(compilation, drafts),
		workload: compileWorkload(compilation, drafts, cluster),
		traffic: compileTraffic(compilation, drafts, cluster),
		...compilePrices(compilation),
		...compileTimes(compilation),
		power,
		failureDomains,
		requirements: {
			...compileRequirements(compilation, {cluster}),
			survival: compileSurvival(compilation, {devices, cables, overlays, cluster, failureDomains}),
		},
	};
	const {problems, refused} = compilation;
	if (problems.length > 0 || refused.length > 0) {
		return {network, problems};
	}
	return {network: withDerivedParts(compilation, network), problems};
}

/** Adds what can only be worked out on a valid network. */
function withDerivedParts(compilation: Compilation, network: Network): Network {
	const assumptions = [
		...network.assumptions,
		...powerAssumptions(network),
		...natAssumptions(network),
	];
	const delayed = withCompiledPings(compilation, withDistances({...network, assumptions}));
	const connected = withSideConnections(
		withWorkingPaths(withoutAnsweredQuestions(compilation, delayed)),
	);
	return withRouterCables(withUsersBehindFirewalls(connected));
}

function unconfirmedOf(spec: DesignSpec): Network['unconfirmed'] {
	return (spec.unconfirmed ?? []).map(
		({kind, text, assumption, worstCase, confirmed = false, failures = [], checks = []}) => ({
			kind,
			text,
			...(assumption !== undefined && {assumption}),
			// A registered assumption is judged at its worse end too.
			worstCase: worstCase ?? assumption !== undefined,
			confirmed,
			failures,
			checks,
		}),
	);
}

function compileWorkload(
	compilation: Compilation,
	drafts: DraftDevices,
	cluster: Network['cluster'],
): Network['workload'] {
	return {
		ceph: compileCeph(compilation, drafts),
		gluster: compileGluster(compilation, drafts),
		arrays: compileArrays(compilation, drafts),
		sharedDisks: compileSharedDisks(compilation, drafts),
		drbd: compileDrbd(compilation, drafts, cluster),
		sanlock: compileSanlock(compilation, drafts),
		addresses: compileFloatingAddresses(compilation, drafts),
		services: compileGuests(compilation, drafts),
	};
}
