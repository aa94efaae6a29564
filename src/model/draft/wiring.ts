/** Servers, switches and cables on the owner's premises. */
import type {DesignSpec} from '../design/design.types.ts';
import {LAN_QUESTION} from '../network/placeholders.ts';
import type {Notes, Question} from './import-notes.ts';
import {type Answers, hasOneSwitch} from './answers.types.ts';
import {withArrays} from './arrays.ts';
import {plugRoute, trunkRoute, withAccessLines, withPlaces} from './distance.ts';
import {withFibreChannel} from './fibre-channel.ts';
import {withUplinks} from './firewalls.ts';
import {
	type DraftMachine,
	draftFirewalls,
	hasHomeHardware,
	isTunnelOnly,
	isUnmanaged,
	draftMachines,
	draftRoleOf,
} from './machines.ts';
import {withMesh} from './mesh.ts';
import {backupsStorageInterface, draftNics, storageInterfaces} from './nics.ts';
import {portPlanOf} from './port-plan.ts';
import {withPower} from './power.ts';
import {fastRate, guestRate} from './rates.ts';
import {withTunnel} from './tunnel.ts';
import type {DraftWiring} from './wiring.types.ts';
import {withWitness} from './witness.ts';

type Cables = NonNullable<DesignSpec['cables']>;

/** `site` is missing where there is only one place. */
type Place = {readonly site?: string; readonly switches: readonly string[]};

/** The arbiter is connected last, when the network that it joins is complete. */
const UNCONNECTED = {interfaces: {}, plugs: []};

export function ownWiring(answers: Answers, notes: Notes): DraftWiring {
	const places = placesOf(answers);
	const isSingle = hasOneSwitch(answers);
	const servers: DraftWiring['servers'] = {};
	const cables: Cables = {};
	for (const machine of draftMachines(answers)) {
		const {switches, ...site} = placeOf(machine, places);
		const {interfaces, plugs} =
			machine.kind === 'arbiter' ? UNCONNECTED : draftNics(machine, answers);
		servers[machine.name] = {...draftRoleOf(machine, answers), ...site, interfaces};
		for (const {nic, use, side, settings} of plugs) {
			const ends = [`${machine.name}.${nic}`, switches[isSingle ? 0 : side] ?? ''];
			cables[`${machine.name}-${use}`] = {ends, ...plugRoute(machine, answers), ...settings};
		}
	}
	notes.questions.push(
		isTunnelOnly(answers) ? PUBLIC_ADDRESSES : ADDRESSES,
		...(hasHomeHardware(answers) && !isSingle ? [MANAGED] : []),
	);
	const wiring: DraftWiring = {
		sites: Object.fromEntries(
			Object.values(servers).flatMap(({site}) => (site === undefined ? [] : [[site, {}]])),
		),
		// Empty sections keep their place in the file for the steps below.
		providers: {},
		power: {},
		servers,
		arrays: {},
		switches: switchesOf(places, answers),
		cables: {...cables, ...peerLinks(places, answers), ...trunks(places, answers)},
		links: linksOf(places, answers),
		forStorage: storageInterfaces(answers),
		forArbitersStorage: backupsStorageInterface(answers),
		access: accessAt(places, answers, notes),
	};
	const steps = [
		withMesh,
		withFibreChannel,
		withUplinks,
		withPower,
		withArrays,
		withPlaces,
		withAccessLines,
		withWitness,
	];
	const cabled = steps.reduce((before, step) => step(before, answers, notes), wiring);
	const [underlay = 'vmbr0', beside = underlay] = cabled.links;
	return withTunnel(cabled, answers, {underlay, beside});
}

/** The users come in at every switch, unless a firewall implies where they are. */
function accessAt(places: readonly Place[], answers: Answers, notes: Notes): DraftWiring['access'] {
	if (draftFirewalls(answers).length > 0) {
		return {};
	}
	const users = places.flatMap(({switches}) => switches);
	if (users.length === 1) {
		notes.questions.push(USERS_AT_ONE_SWITCH);
	}
	return {network: 'vmbr0', users};
}

/**
 * Corosync has two links where a node has two networks, and prefers the quieter one. Active-backup bonds send over the first line
 * between two places, so there it prefers the second.
 */
function linksOf(places: readonly Place[], answers: Answers): readonly string[] {
	const {corosync, storage} = portPlanOf(answers);
	const corosyncNics = corosync.map(({name}) => name);
	if (answers.network === 'mesh') {
		// The direct cables keep quorum when the switch fails.
		return [corosyncNics[0] ?? 'vmbr0', corosyncNics[1] ?? 'lo'];
	}
	const shared = ['vmbr0', ...(storage.length > 0 ? storageInterfaces(answers).toReversed() : [])];
	return [...(places.length > 1 ? corosyncNics.toReversed() : corosyncNics), ...shared].slice(0, 2);
}

function placesOf(answers: Answers): readonly [Place, ...Place[]] {
	const {where} = answers;
	const switches = hasOneSwitch(answers) ? ['switch1'] : ['switch1', 'switch2'];
	const place = (number: number): Place => {
		const site = `${where === 'rooms' ? 'room' : 'site'}${number}`;
		return {site, switches: switches.map(name => `${site}-${name}`)};
	};
	return where === 'room' ? [{switches}] : [place(1), place(2)];
}

/** An arbiter is in a third place. */
function placeOf({kind, place}: DraftMachine, places: readonly [Place, ...Place[]]): Place {
	return kind === 'arbiter' && places.length > 1
		? {site: 'witness', switches: []}
		: (places[place] ?? places[0]);
}

/** The bridge priorities of the root and of the switch that takes over from it. Without them, hardware addresses choose the root. */
const ROOT_PRIORITIES = [4096, 8192];

/** Two pairs without MLAG form a ring, which spanning tree has to open. Its root is in the first place. */
function switchesOf(places: readonly Place[], answers: Answers): DraftWiring['switches'] {
	const {network} = answers;
	const isRing = network === 'redundant' && places.length > 1;
	return Object.fromEntries(
		places.flatMap(({switches, ...place}, placeIndex) =>
			switches.map((name, side) => [
				name,
				{
					...place,
					...(isUnmanaged(answers) && {kind: 'unmanaged' as const}),
					...(network === 'mlag' && {mlag: `${place.site ?? 'core'}-pair`, keepalive: true}),
					...(isRing && {spanningTree: 'rstp' as const}),
					...(isRing && placeIndex === 0 && {priority: ROOT_PRIORITIES[side]}),
				},
			]),
		),
	);
}

function peerLinks(places: readonly Place[], answers: Answers): Cables {
	const cables: Cables = {};
	for (const {
		site,
		switches: [first = '', second],
	} of places) {
		const lag = site === undefined ? 'peer' : `${site}-peer`;
		if (second !== undefined) {
			for (const number of [1, 2]) {
				cables[`${lag}${number}`] = {ends: [first, second], rate: fastRate(answers), lag};
			}
		}
	}
	return cables;
}

function trunks([here, there]: readonly [Place, ...Place[]], answers: Answers): Cables {
	const {network} = answers;
	const cables: Cables = {};
	for (const [index, far] of (there?.switches ?? []).entries()) {
		cables[`line${index + 1}`] = {
			ends: [here.switches[index] ?? '', far],
			...trunkRoute(answers),
			rate: guestRate(answers),
			...(network === 'mlag' && {lag: 'lines', lacpRate: 'fast' as const}),
		};
	}
	return cables;
}

const MANAGED: Question = {
	weight: 2,
	text: 'Are the switches managed? That is assumed, because the design uses VLANs and a LAG between them.',
	path: ['switches'],
};

const USERS_AT_ONE_SWITCH: Question = {
	weight: 3,
	text: 'Do all users come in at one switch? That is assumed under `users`, so its failure cuts them off.',
	path: ['services'],
};

const PUBLIC_ADDRESSES: Question = {
	weight: 2,
	text:
		'Does each node have a public address? That is assumed, with placeholders in 198.18.0.0/15. ' +
		'Behind NAT, let the routers hold the tunnel, as in the gallery’s `site-to-site-vpn`.',
	path: ['servers'],
};

const ADDRESSES: Question = {
	weight: 1,
	text: LAN_QUESTION,
	path: ['servers'],
};
