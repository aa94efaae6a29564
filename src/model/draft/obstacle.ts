/** Explains in one sentence why no choice of hardware can make a set of answers ready. */
import {type Answers, canTie} from './answers.types.ts';
import {sharesOneLine} from './firewalls.ts';
import {
	draftControllers,
	hasArbiter,
	hasArbiterBrick,
	isHa,
	isTunnelOnly,
	hasNetworkStorage,
	qdeviceHost,
	spansHosters,
	survivesSite,
} from './machines.ts';
import {spansScalewayZones} from './rented-guests.ts';

type Obstacle = {
	readonly applies: (answers: Answers) => boolean;
	readonly cause: string;
	/** Other answers that avoid it, as flags of `init`. */
	readonly wayOut: string;
};

/** With a witness in a third place, the loss of one place's only switch or line is like the loss of that place. */
function outlivesOnePlace(answers: Answers): boolean {
	const {where, nodes, firewall = 'none'} = answers;
	const isMirrored =
		(survivesSite(answers) && answers.arrays !== 'one') || hasArbiterBrick(answers);
	const keepsStorage =
		!hasNetworkStorage(answers) || (isMirrored && (isHa(answers) || nodes === 2));
	return where !== 'room' && hasArbiter(answers) && firewall === 'none' && keepsStorage;
}

const OBSTACLES: readonly Obstacle[] = [
	{
		applies: ({nodes, storage}) => nodes === 2 && storage === 'ceph',
		cause: 'Ceph needs three nodes to keep writing without one of them',
		wayOut: 'take a third, or `--storage zfs`',
	},
	{
		applies: answers => isHa(answers) && answers.storage === 'local',
		cause: 'A guest whose only disk is in the failed node cannot start elsewhere',
		wayOut: 'take `--storage zfs` or shared storage',
	},
	{
		applies: answers => answers.nodes === 2 && qdeviceHost(answers) === null,
		cause: 'Two nodes lose quorum with either of them',
		wayOut: 'take a third, or `--third-machine yes` for a QDevice',
	},
	{
		applies: answers => survivesSite(answers) && canTie(answers) && qdeviceHost(answers) === null,
		cause: 'Without a vote in a third place, neither half has quorum alone',
		wayOut: 'take `--third-machine yes`',
	},
	{
		applies: ({arrays}) => arrays === 'one',
		cause: 'All guests stop with the place that has the only array',
		wayOut: 'take `--arrays two`, or accept that with `--survive-site no`',
	},
	{
		applies: answers => isHa(answers) && spansHosters(answers),
		cause: 'A guest’s public address cannot follow it to another hoster',
		wayOut: 'take one hoster, or a purpose without HA',
	},
	{
		applies: answers => isHa(answers) && spansScalewayZones(answers),
		cause: 'At Scaleway, a guest’s public address cannot follow it into another zone',
		wayOut: 'take one zone in `--places`',
	},
	{
		applies: answers =>
			isTunnelOnly(answers) && answers.vpn === 'openvpn' && hasNetworkStorage(answers),
		cause: 'All storage traffic crosses the OpenVPN server, and stops when that node fails',
		wayOut: 'take `--vpn tinc`, or `--storage zfs`',
	},
	{
		applies: answers =>
			isTunnelOnly(answers) && answers.vpn === 'wireguard' && answers.storage === 'ceph',
		cause: 'WireGuard has no way around a failed tunnel, and Ceph needs one between all its nodes',
		wayOut: 'take `--vpn tinc`, or `--storage zfs`',
	},
	{
		applies: answers => isTunnelOnly(answers) && answers.where === 'sites' && isHa(answers),
		cause: 'A guest’s address cannot follow it into the other site’s subnet',
		wayOut: 'take `--line own`, or a purpose without HA',
	},
	{
		applies: answers =>
			answers.network === 'single' &&
			answers.where !== 'rented' &&
			answers.purpose.startsWith('company') &&
			!outlivesOnePlace(answers),
		cause: 'With one network, the failure of a switch stops the guests or cuts their users off',
		wayOut:
			'take `--network redundant`, or accept that with `--purpose home-ha` or `--purpose home`',
	},
	{
		applies: answers =>
			answers.network === 'single' &&
			['rooms', 'sites'].includes(answers.where) &&
			answers.nodes > 3 &&
			hasNetworkStorage(answers) &&
			!outlivesOnePlace(answers) &&
			// At home a cut cable is a risk to decide on, and does not block.
			!answers.purpose.startsWith('home'),
		cause: 'With one line between the two places, its failure cuts guests off from their storage',
		wayOut: 'take `--network redundant`',
	},
	{
		applies: answers =>
			answers.network === 'single' &&
			['rooms', 'sites'].includes(answers.where) &&
			answers.purpose !== 'home' &&
			answers.firewall === 'pair',
		cause: 'With one line between the two places, its failure cuts guests off from their firewall',
		wayOut: 'take `--network redundant`',
	},
	{
		applies: answers => survivesSite(answers) && answers.nodes % 2 === 1,
		cause: 'With an odd number of nodes, the place that has more of them takes quorum with it',
		wayOut: 'take an even number',
	},
	{
		applies: answers =>
			survivesSite(answers) && (answers.firewall === 'one' || sharesOneLine(answers)),
		cause: 'Users are cut off with the place that has the only firewall or line',
		wayOut: 'take `--firewall pair` with two lines',
	},
	{
		applies: answers =>
			answers.purpose === 'company-ha' &&
			answers.where !== 'rented' &&
			draftControllers(answers).length === 1,
		cause: 'An array with one controller stops all guests when it fails or is updated',
		wayOut: 'take `--controllers two`',
	},
];

/** Returns the sentence with the way out, and the cause alone for those who have no command line. Both are `null` without an obstacle. */
export function findDraftObstacle(answers: Answers): {
	readonly obstacle: string | null;
	readonly obstacleCause: string | null;
} {
	const found = OBSTACLES.find(({applies}) => applies(answers));
	return found === undefined
		? {obstacle: null, obstacleCause: null}
		: {obstacle: `${found.cause}: ${found.wayOut}.`, obstacleCause: `${found.cause}.`};
}
