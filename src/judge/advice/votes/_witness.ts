/** Puts all third votes that are missing or badly placed on one server: one that the design has, or a small new one. */
import {uniq} from 'es-toolkit/array';
import {asName, joined} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {writtenDevices, drop, freeName, linesAt, refuseEdit} from '../../../model/edit/spec.ts';
import {
	addWitness,
	LINKS_MUST_DROP,
	moveToSite,
	placeWitness,
	siteWithoutNodes,
	thirdSite,
	type WitnessPlace,
} from '../../../model/edit/witness.ts';
import type {PortRef} from '../../../model/network/network.types.ts';
import {deviceOf, portOf} from '../../../model/network/queries/lookup.ts';
import {guestMachines} from '../../../model/workload/guest-machines.ts';
import {siteOf} from '../cabling/_cabling.ts';
import {isDeviceLost} from '../_caused-losses.ts';
import type {DesignAsWritten, Repair} from '../_change.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {
	QDEVICE_VOTE_NAME,
	type WitnessAccess,
	type ThirdVote,
	listThirdVotes,
} from './_third-votes.ts';
import {isOnlyWitness, listWitnessHosts, findWitnessAccess} from './_witness-hosts.ts';
import {allowsManualTakeover} from '../../impact/demands.ts';
import {joinSentences} from '../../checks/_sentences.ts';
import {hasKey} from '../_sections.ts';
import {REPAIRS} from '../_repair-names.ts';

/** Proposes a server that the design has first, and then one that has to be bought or moved. */
export function proposeWitnessRepairs(
	design: DesignAsWritten,
	problem: ProblemToRepair,
): readonly Repair[] {
	const all = listThirdVotes(design, problem);
	const isLost = (server = ''): boolean => problem.losses.some(loss => isDeviceLost(loss, server));
	const misplaced = all.filter(vote => isMisplaced(design, vote));
	const unplaced = all.filter(
		vote => vote.isMissing || misplaced.includes(vote) || isLost(vote.holder),
	);
	if (unplaced.length === 0) {
		return [];
	}
	const votes = atOneSiteIfEnough(design, unplaced);
	const [onExisting] = listWitnessHosts(design, votes)
		.filter(host => !isLost(host))
		.flatMap(host => proposeOnExistingServer(design, votes, host) ?? []);
	const present = all
		.flatMap(({holder}) => holder ?? [])
		.find(holder => isOnlyWitness(design, holder));
	const isServed = present !== undefined && onExisting?.id === `witness:${present}`;
	if (isServed || (misplaced.length === 0 && !unplaced.some(({isMissing}) => isMissing))) {
		return onExisting === undefined ? [] : [onExisting];
	}
	const staying = all.filter(vote => !unplaced.includes(vote) && vote.holder === (present ?? null));
	const moving = [...staying, ...votes];
	const placed =
		proposeOtherLocation(design, moving, present) ??
		proposeOnNewOrMovedServer(design, moving, {present, isLost});
	return [onExisting ?? [], placed ?? []].flat();
}

const guestOf = ({network}: DesignAsWritten, server: string | undefined) =>
	guestMachines(network).find(({machine}) => machine === server);

/** Whether a vote is lost just when it is needed: its holder is a guest, which fails with its node, or stands at one of the voters' several sites. */
function isMisplaced(design: DesignAsWritten, {holder, networks: [ends = []]}: ThirdVote): boolean {
	const sites = uniq(ends.map(({device}) => deviceOf(design.network, device).site));
	const site = siteOf(design.spec, holder ?? '');
	return (
		guestOf(design, holder) !== undefined ||
		(sites.length > 1 && sites.some(voterSite => voterSite === site))
	);
}

/**
 * Restricts the votes' networks to the first site if a lost site is taken over by hand. A new QDevice then only has to outlive a node, and can
 * stand beside one.
 */
function atOneSiteIfEnough(
	{spec, network}: DesignAsWritten,
	votes: readonly ThirdVote[],
): readonly ThirdVote[] {
	const isEnough =
		votes.every(({name, isMissing}) => name === QDEVICE_VOTE_NAME && isMissing) &&
		network.workload.services.some(({replication}) => replication !== null) &&
		allowsManualTakeover(network.requirements.survival);
	const atFirstSite = (ends: readonly PortRef[]) =>
		ends.filter(({device}) => siteOf(spec, device) === siteOf(spec, ends[0]?.device ?? ''));
	return isEnough
		? votes.map(vote => ({...vote, networks: vote.networks.map(atFirstSite)}))
		: votes;
}

/** Returns a text such as `a QDevice (corosync-qnetd) and the third Ceph monitor`. */
const votesText = (votes: readonly ThirdVote[]): string =>
	joined(uniq(votes.map(({name, isMissing}) => `${isMissing ? 'a' : 'the'} ${name}`)));

type Step = {
	readonly id: string;
	readonly host: string;
	readonly sentences: readonly (string | undefined)[];
	readonly suffices?: 'slow-line';
	readonly change: (draft: DesignSpec) => void;
};

function buildWitnessRepair(votes: readonly ThirdVote[], {host, sentences, ...step}: Step): Repair {
	const missing = votes.filter(({isMissing}) => isMissing);
	const weakens = uniq(missing.flatMap(vote => vote.weakens ?? [])).join(' ');
	const title = uniq([...sentences, ...missing.map(({further}) => further?.(host))]);
	return {
		...step,
		title: joinSentences(...title),
		namedOptions: missing.flatMap(({namedOptions = []}) => namedOptions),
		weakens: weakens || null,
		...(missing.some(({addsCopies}) => addsCopies === true) && {addsCopies: true}),
	};
}

/** Returns `null` if the voters cannot reach this server. */
function proposeOnExistingServer(
	design: DesignAsWritten,
	votes: readonly ThirdVote[],
	host: string,
): Repair | null {
	const reachable = votes.flatMap(vote => {
		const access = findWitnessAccess(design, host, vote);
		return access === undefined ? [] : [{vote, seat: access}];
	});
	// Volumes that share a network join it once.
	const joins = new Map(reachable.map(({seat: access}) => [access.how, access.join]));
	return reachable.length < votes.length
		? null
		: buildWitnessRepair(votes, {
				id: `${REPAIRS.witness}:${host}`,
				host,
				sentences: [`Run ${votesText(votes)} on ${asName(host)}.`, ...joins.keys()],
				change(draft) {
					joins.forEach(join => join?.(draft));
					reachable.forEach(({vote, seat: access}) => vote.assign(draft, host, access));
				},
			});
}

/** The kinds of place at which the witness is a rented VPS, so that the owner needs no further site. */
const ON_VPS: ReadonlySet<WitnessPlace['kind']> = new Set(['vps', 'internet']);

type Situation = {
	/** The witness that the design has, which is moved. */
	readonly present: string | undefined;
	readonly isLost: (device: string) => boolean;
};

/**
 * Puts the votes on a new server, or moves the present witness. The first vote that is bound to a network chooses it, and the other votes use
 * that network too.
 */
function proposeOnNewOrMovedServer(
	design: DesignAsWritten,
	votes: readonly ThirdVote[],
	{present, isLost}: Situation,
): Repair | null {
	const {spec, network} = design;
	const guest = guestOf(design, present);
	const mostDemanding = votes.find(({isBound}) => isBound) ?? votes[0];
	if (mostDemanding === undefined) {
		return null;
	}
	const isInWritePath = votes.some(vote => vote.isInWritePath === true);
	const networks = mostDemanding.networks.map(ends =>
		ends.map(end => ({...end, port: portOf(network, end).overlay ?? end.port})),
	);
	const place = placeWitness(spec, {
		networks,
		isBound: mostDemanding.isBound,
		isInWritePath,
		worksBehindNat: votes.every(({name}) => name === QDEVICE_VOTE_NAME),
		isLost,
	});
	if (place === null) {
		return null;
	}
	const host = present ?? freeName('arbiter', writtenDevices(spec));
	const isMoved = present !== undefined && guest === undefined;
	return buildWitnessRepair(votes, {
		id: REPAIRS.witness,
		host,
		sentences: isMoved
			? [movedText(design, votes, {host, site: place.site}), pathText(place, isInWritePath)]
			: addedText(design, votes, {place, guest: guest?.name, isInWritePath}),
		...(!isInWritePath && {suffices: 'slow-line'}),
		change(draft) {
			if (isMoved && !Object.hasOwn(draft.servers, host)) {
				refuseEdit(`The design has no witness \`${host}\` to move.`);
			}
			// The guest stays, since it may do other work too.
			drop(draft.services?.[guest?.name ?? ''], 'machine');
			const address = addWitness(draft, host, place);
			for (const {assign, networks: voteNetworks} of votes) {
				const ends = voteNetworks === mostDemanding.networks ? place.ends : (voteNetworks[0] ?? []);
				assign(draft, host, {ends, port: place.port, address} satisfies WitnessAccess);
			}
		},
	});
}

/** Moves a witness that has only uplinks to a third site, where it keeps its addresses. Returns `null` for any other witness. */
function proposeOtherLocation(
	design: DesignAsWritten,
	votes: readonly ThirdVote[],
	host = '',
): Repair | null {
	const {spec} = design;
	const lines = linesAt(spec, host);
	const isRemote = lines.length > 0 && lines.every(({section}) => section === 'uplinks');
	const onHost =
		isRemote && guestOf(design, host) === undefined
			? proposeOnExistingServer(design, votes, host)
			: null;
	const site = thirdSite(spec);
	return (
		onHost &&
		buildWitnessRepair(votes, {
			id: REPAIRS.witness,
			host,
			sentences: [movedText(design, votes, {host, site})],
			change(draft) {
				moveToSite(draft, host, site);
				onHost.change(draft);
			},
		})
	);
}

const siteText = ({spec}: DesignAsWritten, site: string): string =>
	hasKey(spec.sites, site) ? asName(site) : 'a third site';

function movedText(
	design: DesignAsWritten,
	votes: readonly ThirdVote[],
	{host, site}: {readonly host: string; readonly site: string | undefined},
): string {
	return site === undefined || site === siteOf(design.spec, host)
		? `Run ${votesText(votes)} on ${asName(host)}.`
		: `Move the witness ${asName(host)} to ${siteText(design, site)}, and run ${votesText(votes)} on it.`;
}

type Added = {
	readonly place: WitnessPlace;
	/** The guest that has held the votes. */
	readonly guest: string | undefined;
	readonly isInWritePath: boolean;
};

function addedText(
	design: DesignAsWritten,
	votes: readonly ThirdVote[],
	{place, guest, isInWritePath}: Added,
): readonly string[] {
	const isPlugged = place.kind === 'switch' || place.kind === 'provider';
	const plugged = isPlugged ? ` connected to ${formatNamesBriefly(place.via)}` : '';
	const what = `${votesText(votes)} on ${machineText(design, votes, place)}${plugged}`;
	return [
		guest === undefined ? `Add ${what}.` : `Run ${what}, instead of in the guest ${asName(guest)}.`,
		...(isPlugged ? [] : [pathText(place, isInWritePath)]),
	];
}

/** Returns a text such as `the smallest VPS at another location` or `one small server at a third site`. */
function machineText(
	design: DesignAsWritten,
	votes: readonly ThirdVote[],
	{kind, site, ends}: WitnessPlace,
): string {
	const isElsewhere =
		site !== undefined && ends.every(({device}) => siteOf(design.spec, device) !== site);
	if (ON_VPS.has(kind)) {
		const emptySite = siteWithoutNodes(design.spec);
		return `the smallest VPS at ${emptySite === undefined ? (kind === 'vps' ? 'another location' : 'a third site') : asName(emptySite)}`;
	}
	const isSeveral = uniq(votes.map(({name}) => name)).length > 1;
	return `${isSeveral ? 'one' : 'a'} small server${isElsewhere ? ` at ${siteText(design, site)}` : ''}`;
}

const OWN_ROUTES = ' Give each node a route to the witness through its own site’s firewall.';

function pathText(place: WitnessPlace, isInWritePath: boolean): string {
	const {kind, via} = place;
	switch (kind) {
		case 'vps':
			return 'The nodes reach the witness over their public addresses.';
		case 'internet':
			return 'Each site reaches the witness over its own internet line.';
		case 'vpn':
			return `Make the witness another peer of ${formatNamesBriefly(via)}; a rented VM will do.${place.needsRoutes === true ? OWN_ROUTES : ''}`;
		case 'provider':
		case 'switch':
			return `Connect the witness to ${formatNamesBriefly(via)}.`;
		case 'lines':
			return linesText(place, isInWritePath);
	}
}

function linesText({via, isBonded}: WitnessPlace, isInWritePath: boolean): string {
	const ends = joined(via.map(name => `to ${asName(name)}`));
	const bonded = isBonded === true ? 'bonded ' : '';
	const lines = `${via.length === 2 ? 'two' : via.length} ${bonded}${isInWritePath ? 'fibres' : 'lines'}`;
	return joinSentences(
		`Connect the witness ${ends}, with ${lines}${isInWritePath ? ', because every write waits for the witness' : ' of 100 Mbit/s or more'}.`,
		isBonded === true && LINKS_MUST_DROP,
	);
}
