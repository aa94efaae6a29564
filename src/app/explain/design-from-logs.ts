/** Makes up a design for a cluster of which only the logs are known. It has the logs' members, and one switch for each corosync link. */
import {maxOf} from '../../core/lists.ts';
import {stableJson} from '../../core/stable-json.ts';
import {
	type Nodelist,
	type LoggedMember,
	nodeidsIn,
} from '../../operations/explain/reading/nodelist.ts';
import {type Design, openDesign} from '../design/design.ts';

/** Made-up private addresses, with one subnet for each link. */
const address = (link: number, index: number): string =>
	`10.${link}.${Math.floor(index / 250)}.${(index % 250) + 1}/16`;

/** A design needs at least two members, so this one is added if the logs name only one. */
const UNKNOWN: LoggedMember = {name: 'another-node', nodeid: 0, hasLog: false, isWitness: false};

export function makeDesignFromLogs({members: known, linkCount}: Nodelist): Design {
	const nextId = maxOf(nodeidsIn(known), 0) + 1;
	const members = known.length === 1 ? [...known, {...UNKNOWN, nodeid: nextId}] : known;
	// corosync has at most 8 links. The switches get another prefix if a node has the name that one of them would get.
	const links = Array.from({length: Math.min(linkCount, 8)}, (_, link) => link);
	const prefix = members.some(({name}) => /^network\d$/.test(name))
		? 'corosync-network'
		: 'network';
	const switchOf = (link: number): string => `${prefix}${link}`;
	const text = stableJson(
		{
			schemaVersion: 2,
			name: 'as-the-logs-name-it',
			title: 'The cluster as its logs name it',
			assumptions: [
				'The cabling is not in the logs: each link of corosync is drawn as one switch.',
			],
			servers: Object.fromEntries(
				members.map(({name, nodeid}, index) => [
					name,
					{
						nodeid,
						interfaces: Object.fromEntries(
							links.map(link => [`link${link}`, {address: address(link, index)}]),
						),
					},
				]),
			),
			switches: Object.fromEntries(links.map(link => [switchOf(link), {}])),
			cables: Object.fromEntries(
				members.flatMap(({name}) =>
					links.map(link => [`${name}-${link}`, {ends: [`${name}.link${link}`, switchOf(link)]}]),
				),
			),
			stack: {
				preset: 'corosync-3',
				corosync: {links: links.map(link => ({over: `link${link}`}))},
			},
		},
		2,
	);
	return openDesign(text, 'the-logs.yaml');
}
