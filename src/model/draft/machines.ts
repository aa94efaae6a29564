/** The servers that the answers call for, before they are cabled. */
import {findHoster} from './known-hosters.ts';
import {readPorts} from './ports.ts';
import {uniq} from 'es-toolkit/array';
import {deburr} from 'es-toolkit/string';
import {type Answers, canTie, hasOneSwitch, isAsked} from './answers.types.ts';

export type DraftMachine = {
	readonly name: string;
	readonly kind: 'node' | 'arbiter' | 'controller' | 'backup' | 'firewall';
	/** The last part of its address in every network; .1 is the gateway's. */
	readonly host: number;
	/** Which of the two rooms or sites the server is in. */
	readonly place: 0 | 1;
	/** Which of the two switches and power feeds the server uses, if it has only one cable or one supply. */
	readonly side: 0 | 1;
	readonly usesStorageNetwork: boolean;
};

export const nodeNames = ({nodes}: Answers): readonly string[] =>
	Array.from({length: nodes}, (_, index) => `node${index + 1}`);

export const isHa = ({purpose}: Answers): boolean => purpose.endsWith('-ha');

/** A home has small PCs on gigabit. Whoever has switches with MLAG has a company's hardware, whatever it is for. */
export const hasHomeHardware = ({purpose, network}: Answers): boolean =>
	purpose.startsWith('home') && network !== 'mlag';

export const isUnmanaged = (answers: Answers): boolean =>
	isAsked('switch', answers) && answers.switch !== 'managed';

export const survivesSite = ({surviveSite}: Answers): boolean => surviveSite === 'yes';

/** Guests reach their disks over Ethernet. */
export const hasNetworkStorage = ({storage, protocol}: Answers): boolean =>
	storage !== 'local' && storage !== 'zfs' && protocol !== 'fc';

/** Whether each room or site has an array, and they mirror each other. */
export const hasMirror = (answers: Answers): boolean =>
	answers.storage === 'san' && survivesSite(answers) && answers.arrays !== 'one';

/** Returns the hosters as a design names them, so that `OVHcloud` is `ovh`, and `Hetzner` is `hetzner`. */
export const hosterNames = ({hoster = []}: Partial<Answers>): readonly string[] =>
	[hoster].flat().map(name =>
		deburr(name.trim())
			.toLowerCase()
			.replaceAll(/[^a-z\d]+/g, '-')
			.replace(/^ovh-?cloud$/, 'ovh'),
	);

/** The names that a draft gives its own parts, and `internet`, which means more than a hoster. */
const TAKEN =
	/^(?:private|public|internet|vpn|san|arbiter|backup|other-hoster|(?:node|guest|site)\d+)$/;

export const isHosterName = (hoster: string): boolean =>
	hosterNames({hoster}).every(
		name => /^(?=.*[a-z])[a-z\d][a-z\d-]{0,39}$/.test(name) && !TAKEN.test(name),
	);

export const spansHosters = (answers: Partial<Answers>): boolean =>
	uniq(hosterNames(answers)).length > 1;

export const hasOnePort = ({ports}: Partial<Answers>): boolean => readPorts(ports)?.count === 1;

const needsHostersNetwork = ({network = 'single', storage}: Partial<Answers>): boolean =>
	network !== 'single' || storage === 'san';

/** Whether only a tunnel can join rented nodes: they are at several hosters, or lack the NIC for their hoster's private network. */
export const needsTunnel = (answers: Partial<Answers>): boolean =>
	spansHosters(answers) ||
	(answers.where === 'rented' &&
		hasOnePort(answers) &&
		!needsHostersNetwork(answers) &&
		!offersPrivateNetwork(answers));

/** A hoster that Ringproof does not know is taken to offer a private network only to servers with a second port. */
function offersPrivateNetwork(answers: Partial<Answers>): boolean {
	const [name] = hosterNames(answers);
	if (name === undefined) {
		return false;
	}
	const known = findHoster(name);
	return known === undefined
		? (readPorts(answers.ports)?.count ?? 1) > 1
		: known.sharesNic || !hasOnePort(answers);
}

/**
 * Whether the tunnel is the nodes' only private network, so that storage and migrations use it too. Rented nodes keep the hoster's
 * network if another answer needs it.
 */
export function isTunnelOnly(answers: Partial<Answers>): boolean {
	const {vpn, where, line = 'own'} = answers;
	const hasHostersNetwork = needsHostersNetwork(answers) || offersPrivateNetwork(answers);
	return (
		spansHosters(answers) ||
		(vpn !== undefined && (where === 'rented' ? !hasHostersNetwork : line !== 'own'))
	);
}

/** Whether an arbiter makes the votes odd. It does if the owner has a third machine or, where that is unknown, asks for redundancy. */
export function hasArbiter(answers: Answers): boolean {
	const {thirdMachine} = answers;
	const wantsRedundancy = !hasOneSwitch(answers) || isHa(answers) || survivesSite(answers);
	return canTie(answers) && (thirdMachine === undefined ? wantsRedundancy : thirdMachine === 'yes');
}

/**
 * Returns the server that runs the QDevice, or `null` without one. A backup server can break a tie at no cost. It is not used if the owner
 * has no machine for that, or for Gluster on two nodes, which needs an arbiter's brick as well.
 */
export function qdeviceHost(answers: Answers): 'arbiter' | 'backup' | null {
	const {nodes, storage, backupEvery, thirdMachine} = answers;
	if (hasArbiter(answers)) {
		return 'arbiter';
	}
	const needsBrick = nodes === 2 && storage === 'gluster';
	const mayVote = backupEvery !== undefined && thirdMachine !== 'no';
	return canTie(answers) && mayVote && !needsBrick ? 'backup' : null;
}

/** Ceph's stretch mode takes two monitors in each place, and one on the arbiter. */
export const isStretched = (answers: Answers): boolean =>
	answers.storage === 'ceph' && survivesSite(answers) && hasArbiter(answers) && answers.nodes >= 4;

/** Returns the QDevice's server if it also runs a Ceph monitor: the third one beside two nodes, or the tiebreaker of stretch mode. */
export const monitorBesideNodes = (answers: Answers): 'arbiter' | 'backup' | null =>
	isStretched(answers) || (answers.storage === 'ceph' && answers.nodes === 2)
		? qdeviceHost(answers)
		: null;

/** The arbiter has a brick where no third node can, or where the third one has to be in a third place. */
export const hasArbiterBrick = (answers: Answers): boolean =>
	answers.storage === 'gluster' &&
	hasArbiter(answers) &&
	(answers.nodes === 2 || survivesSite(answers));

export function draftMachines(answers: Answers): readonly DraftMachine[] {
	const nodes = nodeNames(answers).map((name, index) =>
		machine(
			{name, kind: 'node', host: 11 + index},
			{
				place: index < answers.nodes / 2 ? 0 : 1,
				usesStorageNetwork: hasNetworkStorage(answers),
			},
		),
	);
	const arbiter = machine(
		{name: 'arbiter', kind: 'arbiter', host: 90},
		{
			side: 1,
			usesStorageNetwork: monitorBesideNodes(answers) === 'arbiter' || hasArbiterBrick(answers),
		},
	);
	return [
		...nodes,
		...(hasArbiter(answers) ? [arbiter] : []),
		...draftControllers(answers),
		...(answers.backupEvery === undefined
			? []
			: [
					machine(
						{name: 'backup', kind: 'backup', host: 110},
						{usesStorageNetwork: monitorBesideNodes(answers) === 'backup'},
					),
				]),
		...draftFirewalls(answers),
	];
}

function machine(
	identity: Pick<DraftMachine, 'name' | 'kind' | 'host'>,
	rest: Partial<DraftMachine> = {},
): DraftMachine {
	return {...identity, place: 0, side: 0, usesStorageNetwork: false, ...rest};
}

/** Returns the controllers of all arrays. A hoster's storage box counts as one. */
export function draftControllers(answers: Answers): readonly DraftMachine[] {
	const {storage, where, controllers} = answers;
	const perArray = where === 'rented' || controllers === 'one' ? 1 : 2;
	const count = storage === 'san' ? perArray * (hasMirror(answers) ? 2 : 1) : 0;
	return Array.from({length: count}, (_, index) =>
		machine(
			{name: where === 'rented' ? 'san' : `san${index + 1}`, kind: 'controller', host: 101 + index},
			{place: index < perArray ? 0 : 1, usesStorageNetwork: hasNetworkStorage(answers)},
		),
	);
}

export function draftFirewalls({firewall = 'none'}: Answers): readonly DraftMachine[] {
	if (firewall !== 'pair') {
		return firewall === 'one' ? [machine({name: 'fw1', kind: 'firewall', host: 1})] : [];
	}
	return ([0, 1] as const).map(side =>
		machine({name: `fw${side + 1}`, kind: 'firewall', host: 2 + side}, {side, place: side}),
	);
}

export const draftRoleOf = ({name, kind}: DraftMachine, answers: Answers) =>
	ROLES[name === qdeviceHost(answers) ? 'arbiter' : kind];

const ROLES = {
	node: {},
	arbiter: {role: 'arbiter'},
	controller: {role: 'bystander'},
	backup: {role: 'bystander'},
	firewall: {role: 'firewall'},
} as const;
