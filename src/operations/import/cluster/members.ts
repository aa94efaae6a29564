/** Finds the nodes without a `nodelist`, from `pvecm status`, `memberaddr`, or the machines in the subnet of `bindnetaddr`. */
import {sumBy} from 'es-toolkit/math';
import {withoutPrefixLength, isOnLink} from '../addresses.ts';
import type {ConfigSection, Membership, Origin, Sourced} from '../facts.types.ts';
import {addressesOn} from '../formats/_interface.ts';
import {sectionAt, sectionValueOf, subsectionsOf} from '../formats/_sections.ts';
import type {MachineFiles} from '../input/collect.ts';
import {
	ALL_BUT_VOTES,
	EVERYTHING,
	noteSerious,
	type Notes,
	type Scope,
} from '../../../model/draft/import-notes.ts';
import {ask} from '../notes.ts';

export function withNodelist(
	configuration: ConfigSection | null,
	machines: readonly MachineFiles[],
	notes: Notes,
): ConfigSection | null {
	if (configuration !== null && nodeSections(configuration).length > 0) return configuration;
	// `pvecm status` has addresses, `pvecm nodes` only names.
	const lists = machines.flatMap(({facts}) => facts.membership);
	const [status] = lists.toSorted((a, b) => (b.expectedVotes || 0) - (a.expectedVotes || 0));
	const base = configuration ?? (status === undefined ? null : settingsOf(status, notes));
	if (base === null) return null;
	const nodes =
		status === undefined ? boundNodes(base, machines, notes) : presentNodes(status, lists);
	return {...base, sections: [...base.sections, ...nodes]};
}

/** Takes out a QDevice that has no vote, by its `votes` in corosync.conf or by the figures of the running cluster. */
export function withoutIdleDevice(
	configuration: ConfigSection | null,
	statuses: readonly Sourced<Membership>[],
	notes: Notes,
): ConfigSection | null {
	const quorum = sectionAt(configuration, 'quorum');
	const device = sectionAt(quorum, 'device');
	const idle =
		sectionValueOf(device, 'votes') === '0'
			? device
			: statuses.find(status => status.deviceVotes === 0);
	if (configuration === null || device === undefined || idle === undefined) return configuration;
	noteSerious(
		notes,
		'The QDevice has no vote, so the design has none. Check `votes` under `quorum.device`, and that corosync-qdevice runs on every node.',
		idle.from,
	);
	return {
		...configuration,
		sections: configuration.sections.map(inner =>
			inner === quorum ? {...inner, sections: []} : inner,
		),
	};
}

/** Finds the `node` sections, even in an excerpt that has lost its `nodelist {`. */
export const nodeSections = (configuration: ConfigSection): readonly ConfigSection[] =>
	configuration.sections.flatMap(inner => [
		...(inner.name === 'node' ? [inner] : []),
		...subsectionsOf(inner, 'node'),
	]);

const section = (
	name: string,
	from: Origin,
	entries: Readonly<Record<string, string | number | null>>,
): ConfigSection => ({
	name,
	from,
	sections: [],
	entries: new Map(
		Object.entries(entries).flatMap(([key, value]) =>
			value === null ? [] : [[key, {value: String(value), from}]],
		),
	),
});

function presentNodes(
	{members}: Membership,
	lists: readonly Sourced<Membership>[],
): readonly ConfigSection[] {
	const named = lists.flatMap(list => list.members).filter(({name}) => name !== null);
	return members.map(({nodeid, votes, host, from}) =>
		section('node', from, {
			name: named.find(member => member.nodeid === nodeid)?.name ?? null,
			nodeid,
			quorum_votes: votes,
			ring0_addr: host.replace(/%.*/, ''),
		}),
	);
}

/**
 * Returns the results that stay uncertain when only the status is known. With every vote present and no QDevice, the
 * status shows everything that decides quorum.
 */
function scopeOfStatus({members, expectedVotes, deviceVotes}: Membership): Scope {
	const isComplete =
		sumBy(members, ({votes}) => votes) >= expectedVotes &&
		expectedVotes > 0 &&
		(deviceVotes ?? 0) === 0;
	return isComplete ? ALL_BUT_VOTES : EVERYTHING;
}

function settingsOf(status: Sourced<Membership>, notes: Notes): ConfigSection {
	const {from, name, transport, flags, deviceVotes} = status;
	ask(
		notes,
		'Does the cluster have more links, other timers, or nodes that are down? ' +
			'`pvecm status` shows one address of each running node. Add /etc/pve/corosync.conf.',
		{weight: 96, path: ['stack'], ...scopeOfStatus(status)},
	);
	const flag = (word: string): number | null => (flags.includes(word) ? 1 : null);
	// Only the algorithm `lms` gives more than one vote (corosync-qdevice(8)).
	const isLms = (deviceVotes ?? 0) > 1;
	const device = {
		...section('device', from, {votes: isLms ? deviceVotes : null}),
		sections: [section('net', from, {host: 'qdevice', algorithm: isLms ? 'lms' : null})],
	};
	const quorum = section('quorum', from, {
		two_node: flag('2Node'),
		wait_for_all: flag('WaitForAll'),
		auto_tie_breaker: flag('AutoTieBreaker'),
		last_man_standing: flag('LastManStanding'),
	});
	// Only pvecm prints the name.
	const totem = section(
		'totem',
		from,
		name === null ? {} : {cluster_name: name, transport, config_version: 1, secauth: 'on'},
	);
	return {
		...section('', from, {}),
		sections: [
			totem,
			{...quorum, sections: flags.includes('Qdevice') || (deviceVotes ?? 0) > 0 ? [device] : []},
		],
	};
}

function boundNodes(
	configuration: ConfigSection,
	machines: readonly MachineFiles[],
	notes: Notes,
): readonly ConfigSection[] {
	const rings = ringsOf(configuration).map(ring => {
		const members = subsectionsOf(ring, 'member').flatMap(
			member => sectionValueOf(member, 'memberaddr') ?? [],
		);
		const bound = machines.flatMap(
			({facts}) =>
				addressesOn([...facts.running, ...facts.configured]).find(held =>
					isOnLink(sectionValueOf(ring, 'bindnetaddr') ?? '', held),
				) ?? [],
		);
		return {
			isListed: members.length > 0,
			addresses: members.length > 0 ? members : bound.map(withoutPrefixLength),
		};
	});
	if (rings[0]?.isListed !== true) {
		ask(
			notes,
			'Are these all the nodes? corosync.conf has no `nodelist`, so the servers whose files are here are assumed.',
			{weight: 96, path: ['servers'], ...EVERYTHING},
		);
	}
	return (rings[0]?.addresses ?? []).map((_, index) =>
		section(
			'node',
			configuration.from,
			Object.fromEntries(
				rings.map(({addresses}, number) => [`ring${number}_addr`, addresses[index] ?? null]),
			),
		),
	);
}

/** The `interface` sections of `totem`. */
export const ringsOf = (configuration: ConfigSection | null): readonly ConfigSection[] =>
	subsectionsOf(sectionAt(configuration, 'totem'), 'interface');
