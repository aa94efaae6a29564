/** What a draft assumes for each answer of `init` that was not given. */
import {counted, oneOrMany} from '../../core/text.ts';
import {type Answers, isAsked} from './answers.types.ts';
import {sitePlaces} from './distance.ts';
import {guestMemoryMax, withGuestSize} from './guest-size.ts';
import {nodeResources} from './draft-guests.ts';
import type {Question} from './import-notes.ts';
import {hasArbiter, isTunnelOnly, qdeviceHost, spansHosters} from './machines.ts';
import {meshPortsMin} from './mesh.ts';
import {portCountOf} from './port-plan.ts';
import {guestRate, meshRate, SLOW_RATE} from './rates.ts';
import {privateRate} from './hosters.ts';

export type Unanswered = Question & {
	/** The assumption in a few words. */
	readonly brief: string;
	/** The answer that replaces it. */
	readonly answer: keyof Answers;
	/** Another common answer, which may give a worse verdict. */
	readonly worse?: string | number;
};

type Topic = Omit<Unanswered, 'answer'>;

/**
 * Lists what is assumed for the answers that are missing. Two sites have no ready verdict until their owner has said how far apart they are.
 * With `awaitsPlaces`, the same holds for rented nodes.
 */
export function unansweredIn(answers: Answers, awaitsPlaces: boolean): readonly Unanswered[] {
	const topics: readonly (readonly [keyof Answers, Topic | null])[] = [
		['places', placesOf(answers, awaitsPlaces)],
		['ports', portsOf(answers)],
		['rate', rateOf(answers)],
		['hoster', isTunnelOnly(answers) ? NO_PRIVATE_NETWORK : VRACK],
		...FIXED_TOPICS,
		['thirdMachine', thirdMachineOf(answers)],
		['guests', guestCountOf(answers)],
		['guestMemory', answers.guestList ? null : guestSizeOf(answers)],
		['nodeMemory', nodeSizeOf(answers)],
	];
	// `places` may be given and still be too few, which `placesOf` has decided.
	const isOpen = (answer: keyof Answers): boolean =>
		answer === 'places' || (answers[answer] === undefined && isAsked(answer, answers));
	return topics.flatMap(([answer, topic]) =>
		topic !== null && isOpen(answer) ? {...topic, answer} : [],
	);
}

const VRACK: Topic = {
	weight: 3,
	brief: 'OVHcloud’s layout: a second NIC into a vRack',
	text: 'Is the private network on its own NIC? OVHcloud’s vRack is assumed. Hetzner and Scaleway’s Elastic Metal use the public NIC.',
	path: ['providers', 'private'],
	worse: 'hetzner',
};

const NO_PRIVATE_NETWORK: Topic = {
	weight: 3,
	brief: 'no private network beside the tunnel',
	text: 'Does the hoster offer a private network? None is assumed, so storage and migrations use the tunnel too.',
	path: ['providers'],
};

const FIXED_TOPICS = Object.entries({
	line: {
		weight: 3,
		brief: 'a fibre of their own between the sites',
		text: 'What joins the two sites? A fibre or leased line of their own is assumed.',
		path: ['cables', 'line1'],
		worse: 'ftth',
	},
	arrays: {
		weight: 3,
		brief: 'two arrays that mirror each other',
		text: 'Does each place have an array, and do they mirror each other? That is assumed.',
		path: ['arrays'],
		worse: 'one',
	},
	controllers: {
		weight: 3,
		brief: 'an array with two controllers',
		text: 'How many controllers does the array have? Two are assumed; a NAS usually has one.',
		path: ['arrays'],
		worse: 'one',
	},
	surviveSite: {
		weight: 2,
		brief: 'losing a room or site may stop everything',
		text: 'May the loss of a whole room or site stop the cluster? That is assumed. Surviving it takes a vote in a third place.',
		path: ['requirements'],
	},
	protocol: {
		weight: 2,
		brief: 'iSCSI to the array',
		text: 'How do the nodes reach the array? iSCSI is assumed.',
		path: ['arrays'],
	},
	medium: {
		weight: 2,
		brief: 'plain Ethernet: no Wi-Fi, no USB NICs',
		text: 'Does plain Ethernet reach every node, without Wi-Fi, powerline or USB NICs? That is assumed.',
		path: ['cables'],
	},
	switch: {
		weight: 2,
		brief: 'an unmanaged switch: no VLANs, no QoS',
		text: 'Is the switch managed? An unmanaged one is assumed, which has neither VLANs nor QoS.',
		path: ['switches'],
	},
	firewall: {
		weight: 1,
		brief: 'no firewall, so its failure is not tested',
		text: 'Do users come through a firewall or router? None is assumed, so its failure is not tested.',
		path: ['servers'],
	},
	uplinks: {
		weight: 2,
		brief: 'a line to the internet for each firewall',
		text: 'How many lines lead to the internet? One for each firewall is assumed.',
		path: ['uplinks'],
	},
	power: {
		weight: 1,
		brief: 'no UPS, so its failure is not tested',
		text: 'Do several devices share a UPS or a power feed? None is assumed, so its failure is not tested.',
		path: ['servers'],
	},
	backupEvery: {
		weight: 1,
		brief: 'no backups over the network',
		text: 'Do backups cross the network? None are assumed, so their traffic is not tested.',
		path: ['services'],
		worse: '1d',
	},
} satisfies Partial<Record<keyof Answers, Topic>>) as [keyof Answers, Topic][];

function placesOf(answers: Answers, awaitsPlaces: boolean): Topic | null {
	const {where} = answers;
	const places = sitePlaces(answers);
	const lacksPlace = spansHosters(answers) && places.every(place => place === null);
	if ((where === 'sites' && places.length < 2) || lacksPlace) {
		return {
			weight: 3,
			brief: 'no distance between the sites yet',
			text: `Where are the ${lacksPlace ? '' : 'two '}sites? Their round trip is unknown until each has a \`place\`, or a ping is given.`,
			path: ['sites'],
			holdsVerdict: true,
		};
	}
	if (where === 'rented' && places.length === 0) {
		return {
			weight: 3,
			brief: 'all nodes in one data centre',
			text: 'Where are the nodes? One data centre is assumed until each has a `site` with a `place`, or a ping is given.',
			path: ['servers'],
			holdsVerdict: awaitsPlaces,
		};
	}
	return null;
}

/** A rented server has the ports that its hoster gives it. */
function portsOf(answers: Answers): Topic | null {
	const count = portCountOf(answers);
	const fewest = answers.network === 'mesh' ? meshPortsMin(answers) : 2;
	return answers.where === 'rented'
		? null
		: {
				weight: 3,
				brief: `${counted(count, 'port')} in each node`,
				text: `How many network ports does a node have? ${count} ${oneOrMany(count, 'is', 'are')} assumed.`,
				path: ['servers'],
				...(count > fewest && {worse: fewest}),
			};
}

function rateOf(answers: Answers): Topic {
	const isMesh = answers.network === 'mesh';
	const rateIn = answers.where === 'rented' ? privateRate : isMesh ? meshRate : guestRate;
	const rate = rateIn(answers);
	const use = isMesh ? 'Ceph' : 'guests and storage';
	return {
		weight: 3,
		brief: `${rate} for ${use}`,
		text: `How fast is the network for ${use}? ${rate} is assumed.`,
		path: [answers.where === 'rented' ? 'uplinks' : 'cables'],
		assumption: 'cable-rate',
		...(rate !== SLOW_RATE && {worse: rate === '25Gbit' ? '10Gbit' : SLOW_RATE}),
	};
}

function thirdMachineOf(answers: Answers): Topic | null {
	if (hasArbiter(answers)) {
		return {
			weight: 2,
			brief: 'a small machine for the QDevice',
			text: 'Is there a small machine for the QDevice? That is assumed, so it is on no list of things to buy.',
			path: ['servers', 'arbiter'],
			worse: 'no',
		};
	}
	return answers.nodes === 2 && qdeviceHost(answers) === null
		? {
				weight: 2,
				brief: 'no third machine for a QDevice',
				text: 'Is there a third machine that could run a QDevice? None is assumed.',
				path: ['servers'],
			}
		: null;
}

const guestCountOf = ({nodes}: Answers): Topic => ({
	weight: 1,
	brief: `${nodes} guests, one on each node`,
	text: 'How many guests are there? One on each node is assumed.',
	path: ['services'],
});

function guestSizeOf(answers: Answers): Topic {
	const {guestCores, guestMemory, guestDisk} = withGuestSize(answers);
	const most = guestMemoryMax(answers);
	const room = most === guestMemory ? ', the most that fits' : `; up to ${most} fit`;
	return {
		weight: 1,
		brief: `guests with ${guestMemory} of memory${most === null ? '' : room}`,
		text:
			`How large is a guest? ${guestMemory} of memory is assumed, beside ${guestCores} vCPU and ${guestDisk} of disk.` +
			(most === null ? '' : ` Guests of up to ${most} fit the nodes’ memory.`),
		path: ['services'],
	};
}

function nodeSizeOf(answers: Answers): Topic {
	const {memory = ''} = nodeResources(answers);
	return {
		weight: 1,
		brief: `nodes with ${memory}, sized for the guests`,
		text: `How much memory does a node have? ${memory} is assumed, which is sized for the guests after a failure.`,
		path: ['servers'],
	};
}

/** Records the cores and disks that nobody gave, so that no list of parts prints them. */
export function nodeSizeQuestions(answers: Answers): readonly Question[] {
	const {cpuCores = 0, disk} = nodeResources(answers);
	const texts = [
		answers.nodeCores === undefined && `How many cores does a node have? ${cpuCores} are assumed.`,
		answers.nodeDisk === undefined &&
			disk !== undefined &&
			`How much disk space does a node have? ${disk} is assumed.`,
	];
	return texts.filter(text => text !== false).map(text => ({weight: 1, text, path: ['servers']}));
}
