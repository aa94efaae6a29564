/** Puts all third votes that are missing or badly placed on one server: one that the design has, or a small new one. */
import {asName, joined} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {devicesOf, drop, freeName, linesAt, refuse} from '../../../model/edit/spec.ts';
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
import {allowsManualTakeover} from '../../impact/judging.ts';
import {siteOf} from '../cabling/_cabling.ts';
import {isDead} from '../_caused-losses.ts';
import type {DesignAsWritten, Repair} from '../_change.ts';
import type {Flaw} from '../_problems.ts';
import {named, repair, unique} from '../_repair.ts';
import {QDEVICE, type Seat, type ThirdVote, thirdVotes} from './_third-votes.ts';
import {isOnlyWitness, possibleHosts, seatOf} from './_witness-hosts.ts';

/** Proposes the server that is there first, and then the one that has to be bought or moved. */
export function witnessRepairs(design: DesignAsWritten, problem: Flaw): readonly Repair[] {
	const all = thirdVotes(design, problem);
	const isLost = (server = ''): boolean => problem.hits.some(hit => isDead(hit, server));
	const misplaced = all.filter(vote => isMisplaced(design, vote));
	const open = all.filter(
		vote => vote.isMissing || misplaced.includes(vote) || isLost(vote.holder),
	);
	if (open.length === 0) {
		return [];
	}
	const votes = atOneSiteIfEnough(design, open);
	const [own] = possibleHosts(design, votes)
		.filter(host => !isLost(host))
		.flatMap(host => onOwnServer(design, votes, host) ?? []);
	const present = all
		.flatMap(({holder}) => holder ?? [])
		.find(holder => isOnlyWitness(design, holder));
	const isServed = present !== undefined && own?.id === `witness:${present}`;
	if (isServed || (misplaced.length === 0 && !open.some(({isMissing}) => isMissing))) {
		return own === undefined ? [] : [own];
	}
	const staying = all.filter(vote => !open.includes(vote) && vote.holder === (present ?? null));
	const moving = [...staying, ...votes];
	const placed =
		atOtherLocation(design, moving, present) ?? onPlacedServer(design, moving, {present, isLost});
	return [own ?? [], placed ?? []].flat();
}

const guestOf = ({network}: DesignAsWritten, server: string | undefined) =>
	guestMachines(network).find(({machine}) => machine === server);

/** A guest is lost with its node, and a server at one of the voters' sites with that site, just when its vote is needed. */
function isMisplaced(design: DesignAsWritten, {holder, networks: [ends = []]}: ThirdVote): boolean {
	const sites = unique(ends.map(({device}) => deviceOf(design.network, device).site));
	const site = siteOf(design.spec, holder ?? '');
	return (
		guestOf(design, holder) !== undefined || (sites.length > 1 && sites.some(one => one === site))
	);
}

/** Where a lost site is taken over by hand, a new QDevice only has to outlive a node, and can stand beside one. */
function atOneSiteIfEnough(
	{spec, network}: DesignAsWritten,
	votes: readonly ThirdVote[],
): readonly ThirdVote[] {
	const isEnough =
		votes.every(({name, isMissing}) => name === QDEVICE && isMissing) &&
		network.workload.services.some(({replication}) => replication !== null) &&
		allowsManualTakeover(network.requirements.survival);
	const atFirstSite = (ends: readonly PortRef[]) =>
		ends.filter(({device}) => siteOf(spec, device) === siteOf(spec, ends[0]?.device ?? ''));
	return isEnough
		? votes.map(vote => ({...vote, networks: vote.networks.map(atFirstSite)}))
		: votes;
}

/** `a QDevice (corosync-qnetd) and the third Ceph monitor`. */
const votesText = (votes: readonly ThirdVote[]): string =>
	joined(unique(votes.map(({name, isMissing}) => `${isMissing ? 'a' : 'the'} ${name}`)));

type Step = {
	readonly id: string;
	readonly host: string;
	readonly sentences: readonly (string | undefined)[];
	readonly suffices?: 'slow-line';
	readonly change: (draft: DesignSpec) => void;
};

function stepFor(votes: readonly ThirdVote[], {host, sentences, ...step}: Step): Repair {
	const missing = votes.filter(({isMissing}) => isMissing);
	const weakens = unique(missing.flatMap(vote => vote.weakens ?? [])).join(' ');
	const title = unique([...sentences, ...missing.map(({further}) => further?.(host))]);
	const own = step.id === `witness:${host}` ? host : undefined;
	const formerIds = unique(votes.map(({formerId}) => formerId(own)));
	return repair({
		...step,
		formerIds,
		title: title.filter(Boolean).join(' '),
		namedOptions: missing.flatMap(({namedOptions = []}) => namedOptions),
		weakens: weakens || null,
		...(missing.some(({addsCopies}) => addsCopies === true) && {addsCopies: true}),
	});
}

/** Returns `null` if the voters cannot reach this server. */
function onOwnServer(
	design: DesignAsWritten,
	votes: readonly ThirdVote[],
	host: string,
): Repair | null {
	const seated = votes.flatMap(vote => {
		const seat = seatOf(design, host, vote);
		return seat === undefined ? [] : [{vote, seat}];
	});
	// Volumes that share a network join it once.
	const joins = new Map(seated.map(({seat}) => [seat.how, seat.join]));
	return seated.length < votes.length
		? null
		: stepFor(votes, {
				id: `witness:${host}`,
				host,
				sentences: [`Run ${votesText(votes)} on ${asName(host)}.`, ...joins.keys()],
				change(draft) {
					joins.forEach(join => join?.(draft));
					seated.forEach(({vote, seat}) => vote.assign(draft, host, seat));
				},
			});
}

/** A VPS comes with its site. */
const ON_VPS: ReadonlySet<WitnessPlace['kind']> = new Set(['vps', 'internet']);

type Situation = {
	/** The witness that the design has, which is moved. */
	readonly present: string | undefined;
	readonly isLost: (device: string) => boolean;
};

/** The most demanding vote chooses the network, and the others reach the witness there too. */
function onPlacedServer(
	design: DesignAsWritten,
	votes: readonly ThirdVote[],
	{present, isLost}: Situation,
): Repair | null {
	const {spec, network} = design;
	const guest = guestOf(design, present);
	const leader = votes.find(({isBound}) => isBound) ?? votes[0];
	if (leader === undefined) {
		return null;
	}
	const isInWritePath = votes.some(vote => vote.isInWritePath === true);
	const networks = leader.networks.map(ends =>
		ends.map(end => ({...end, port: portOf(network, end).overlay ?? end.port})),
	);
	const place = placeWitness(spec, {
		networks,
		isBound: leader.isBound,
		isInWritePath,
		worksBehindNat: votes.every(({name}) => name === QDEVICE),
		isLost,
	});
	if (place === null) {
		return null;
	}
	const host = present ?? freeName('arbiter', devicesOf(spec));
	const isMoved = present !== undefined && guest === undefined;
	return stepFor(votes, {
		id: 'witness',
		host,
		sentences: isMoved
			? [movedText(design, votes, {host, site: place.site}), pathText(place, isInWritePath)]
			: addedText(design, votes, {place, guest: guest?.name, isInWritePath}),
		...(!isInWritePath && {suffices: 'slow-line'}),
		change(draft) {
			if (isMoved && !Object.hasOwn(draft.servers, host)) {
				refuse(`The design has no witness \`${host}\` to move.`);
			}
			// The guest stays, since it may do other work too.
			drop(draft.services?.[guest?.name ?? ''], 'machine');
			const address = addWitness(draft, host, place);
			for (const {assign, networks: own} of votes) {
				const ends = own === leader.networks ? place.ends : (own[0] ?? []);
				assign(draft, host, {ends, port: place.port, address} satisfies Seat);
			}
		},
	});
}

/** A witness that is reached through a provider keeps its addresses, and only changes its location. */
function atOtherLocation(
	design: DesignAsWritten,
	votes: readonly ThirdVote[],
	host = '',
): Repair | null {
	const {spec} = design;
	const lines = linesAt(spec, host);
	const isRemote = lines.length > 0 && lines.every(({section}) => section === 'uplinks');
	const there =
		isRemote && guestOf(design, host) === undefined ? onOwnServer(design, votes, host) : null;
	const site = thirdSite(spec);
	return (
		there &&
		stepFor(votes, {
			id: 'witness',
			host,
			sentences: [movedText(design, votes, {host, site})],
			change(draft) {
				moveToSite(draft, host, site);
				there.change(draft);
			},
		})
	);
}

const siteText = ({spec}: DesignAsWritten, site: string): string =>
	Object.hasOwn(spec.sites ?? {}, site) ? asName(site) : 'a third site';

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
	const plugged = isPlugged ? ` connected to ${named(place.via)}` : '';
	const what = `${votesText(votes)} on ${machineText(design, votes, place)}${plugged}`;
	return [
		guest === undefined ? `Add ${what}.` : `Run ${what}, instead of in the guest ${asName(guest)}.`,
		...(isPlugged ? [] : [pathText(place, isInWritePath)]),
	];
}

/** `the smallest VPS at another location`, `one small server at a third site`. */
function machineText(
	design: DesignAsWritten,
	votes: readonly ThirdVote[],
	{kind, site, ends}: WitnessPlace,
): string {
	const isElsewhere =
		site !== undefined && ends.every(({device}) => siteOf(design.spec, device) !== site);
	if (ON_VPS.has(kind)) {
		const own = siteWithoutNodes(design.spec);
		return `the smallest VPS at ${own === undefined ? (kind === 'vps' ? 'another location' : 'a third site') : asName(own)}`;
	}
	const isSeveral = unique(votes.map(({name}) => name)).length > 1;
	return `${isSeveral ? 'one' : 'a'} small server${isElsewhere ? ` at ${siteText(design, site)}` : ''}`;
}

const OWN_ROUTES = ' Give each node a route to it through its own site’s firewall.';

function pathText(place: WitnessPlace, isInWritePath: boolean): string {
	const {kind, via} = place;
	switch (kind) {
		case 'vps':
			return 'The nodes reach it over their public addresses.';
		case 'internet':
			return 'Each site reaches it over its own internet line.';
		case 'vpn':
			return `Make it another peer of ${named(via)}; a rented VM will do.${place.needsRoutes === true ? OWN_ROUTES : ''}`;
		case 'provider':
		case 'switch':
			return `Connect it to ${named(via)}.`;
		case 'lines':
			return linesText(place, isInWritePath);
	}
}

function linesText({via, isBonded}: WitnessPlace, isInWritePath: boolean): string {
	const lines = isInWritePath
		? `Every write waits for it, so give each site its own fibre to it, from ${named(via)}`
		: `Give each site its own line to it, from ${named(via)} (100 Mbit/s is enough)`;
	return isBonded === true ? `${lines}, and bond the two. ${LINKS_MUST_DROP}` : `${lines}.`;
}
