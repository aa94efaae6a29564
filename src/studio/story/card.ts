/** The current state of a device, a cable or the cluster, as a short label for the picture and a name for screen readers. */
import type {PathMark} from '../play/path-marks.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Cable, Device, Network} from '../../model/network/network.types.ts';
import {isHba} from '../../model/network/queries/hbas.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {isDark, type NodeView} from '../../report/replay.ts';
import type {Scene} from '../play/scene.ts';
import {counted, listed} from '../../core/text.ts';
import {SAFE_STALL_MS} from '../../model/cluster/ha/times.ts';
import {resetterOf} from '../../model/network/queries/moved-guests.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {hasState} from '../../outcome/disruptions.ts';

export type CardTone = 'good' | 'bad' | 'wait' | 'off' | 'plain';

export type NodeCard = {
	readonly tone: CardTone;
	/** The visible label. It fits a narrow box, and the spoken state begins with it so that voice control works. */
	readonly word: string;
	/** The accessible name, such as `node pve1: quorate, 3 of 3 members`. */
	readonly name: string;
	/** The time until the node's watchdog resets it, or `null` if no reset is due. */
	readonly resetInMs: number | null;
};

export type Now = {
	readonly scene: Scene;
	readonly resetsDueMs: ReadonlyMap<DeviceId, number>;
	readonly nowMs: number;
};

export function deviceCard(network: Network, device: Device, now: Now): NodeCard {
	const {moment, disruptions} = now.scene;
	const kind = kindWord(network, device);
	const card: MakeCard = (tone, word, accessibleText = word) => ({
		tone,
		word,
		name: `${kind} ${device.id}: ${accessibleText}`,
		resetInMs: null,
	});
	const power = moment.devices[network.devices.indexOf(device)] ?? 'running';
	if (power === 'down') {
		const by = resetterOf(network) === 'fencing' ? 'fencing' : 'its watchdog';
		return hasState(disruptions, device.id, 'reset')
			? card('off', 'restarting', `restarting after a reset by ${by}`)
			: card('off', now.scene.shutDown.includes(device.id) ? 'shut down' : 'no power');
	}
	const view = moment.nodes[placeAmongMembers(network, device)];
	const trouble = troubleOf(network, now.scene, device);
	const shown =
		power === 'frozen'
			? card('bad', 'frozen')
			: view === undefined
				? (qdeviceCard(network, device, {scene: now.scene, card}) ??
					(trouble === null ? card('plain', runningWord(device)) : card('bad', trouble)))
				: memberCard(view, card, {total: moment.nodes.length, trouble});
	return withCountdown(shown, (now.resetsDueMs.get(device.id) ?? Infinity) - now.nowMs);
}

/** What is wrong with a server although it runs, and has quorum if it needs that. */
function troubleOf(network: Network, {disruptions}: Scene, {id}: Device): string | null {
	const holdsDivergedCopy = sharedStores(network).some(
		({name, dataHosts}) => dataHosts.includes(id) && hasState(disruptions, name, 'diverged'),
	);
	if (
		holdsDivergedCopy ||
		(memberIds(network).includes(id) && hasState(disruptions, 'cluster', 'split-brain'))
	) {
		return 'split brain';
	}
	if (
		disruptions.some(
			({state, cause}) =>
				state === 'held-twice' && 'holders' in cause && cause.holders.includes(id),
		)
	) {
		return 'same address';
	}
	return hasState(disruptions, id, 'overfilled') ? 'memory full' : null;
}

/** A node with quorum may be a round late, as during a change of membership, without being in danger. */
function withCountdown(card: NodeCard, leftMs: number): NodeCard {
	return leftMs < (card.tone === 'good' ? SAFE_STALL_MS : Infinity)
		? {...card, tone: 'bad', resetInMs: Math.max(0, leftMs)}
		: card;
}

function kindWord(network: Network, device: Device): string {
	if (placeAmongMembers(network, device) !== -1) {
		return 'node';
	}
	return device.kind === 'router' ? 'provider network' : device.kind;
}

function runningWord(device: Device): string {
	return device.kind === 'server' && device.role === 'arbiter' ? 'QDevice' : 'running';
}

/** Returns a device's index among the cluster's nodes, or -1 if it is not a node. */
function placeAmongMembers(network: Network, device: Device): number {
	return memberIds(network).indexOf(device.id);
}

/** Describes a device from the design alone, for a picture in which nothing runs. */
export function designCard(network: Network, device: Device): NodeCard {
	const kind = kindWord(network, device);
	const word = designWord(device) ?? kind;
	return {tone: 'plain', word, name: `${kind} ${device.id}: ${word}`, resetInMs: null};
}

function designWord(device: Device): string | undefined {
	const {ports} = device;
	if (device.kind !== 'server') {
		const {length} = ports.filter(({cable}) => cable !== null);
		return counted(length, 'cable');
	}
	const main =
		ports.find(({gateway}) => gateway !== null) ??
		ports.find(port => port.addresses.length > 0 && !isHba(port));
	return device.role === 'arbiter' ? 'QDevice' : main?.addresses[0]?.address;
}

type MakeCard = (tone: CardTone, word: string, accessibleText?: string) => NodeCard;

/** Describes a QDevice that some nodes do not reach. It still votes for the others, once they have formed a cluster of their own. */
function qdeviceCard(
	network: Network,
	{id}: Device,
	{scene: {moment, withoutQdevice}, card}: {readonly scene: Scene; readonly card: MakeCard},
): NodeCard | null {
	if (id !== network.cluster?.qdevice?.device || withoutQdevice.length === 0) {
		return null;
	}
	const running = network.cluster.members.flatMap(({device}, index) => {
		const view = moment.nodes[index];
		return view === undefined || view.state === 'down' ? [] : {device, view};
	});
	const reached = running.filter(({device}) => !withoutQdevice.includes(device));
	const lost = listed(withoutQdevice);
	if (reached.length === 0) {
		return card('bad', 'QDevice cut off', `QDevice cut off from ${lost}`);
	}
	const quorate = reached.filter(({view}) => view.quorum === 'yes');
	if (quorate.length > 0 && quorate.every(({view}) => view.members.length === quorate.length)) {
		const word = `votes for ${sideName(
			network,
			quorate.map(({device}) => device),
		)}`;
		return card('good', word, `${word}, and is cut off from ${lost}`);
	}
	const word = `can’t see ${sideName(network, withoutQdevice)}`;
	return card('wait', word, `${word}, and reaches ${listed(reached.map(({device}) => device))}`);
}

/** Names some nodes in a word or two: the only one, the site that has just these, or their number. */
function sideName(network: Network, side: readonly DeviceId[]): string {
	const nodes = network.devices.filter(device => placeAmongMembers(network, device) !== -1);
	const first = nodes.find(({id}) => side.includes(id));
	const isEntireSite = nodes.every(({id, site}) => side.includes(id) === (site === first?.site));
	const name = side.length === 1 ? first?.id : isEntireSite ? first?.site : null;
	return name ?? counted(side.length, 'node');
}

function memberCard(
	{state, quorum, members}: NodeView,
	card: MakeCard,
	{total, trouble}: {readonly total: number; readonly trouble: string | null},
): NodeCard {
	if (members.length === 0) {
		return state === 'down'
			? card('wait', 'corosync down')
			: card('wait', 'starting', 'starting, not in the cluster yet');
	}
	const looks = {
		yes: trouble === null ? (['good', 'quorate'] as const) : (['bad', trouble] as const),
		counting: ['wait', 'counting'],
		no: ['bad', 'no quorum'],
	} as const;
	const [tone, word] = looks[quorum];
	const company = `${word}, ${members.length} of ${total}`;
	return card(tone, company, `${company} members`);
}

const LINK_WORDS = {
	up: 'works',
	worse: 'impaired',
	'no-multicast': 'works',
	'one-way': 'one way only',
	down: 'cut',
};

/** A cable that only blocks multicast is not slow. */
export function lookOfCable(
	{moment, marks}: Scene,
	{id}: Cable,
	index: number,
): keyof typeof LINK_WORDS {
	const state = moment.cables[index] ?? 'up';
	const mark = marks.cables.get(id);
	return state === 'worse' && mark?.blocksMulticast === true && mark.slowed.length === 0
		? 'no-multicast'
		: state;
}

export const wordsOfMark = (mark: PathMark | undefined): readonly string[] =>
	mark === undefined ? [] : [...mark.slowed, ...(mark.blocksMulticast ? ['no multicast'] : [])];

/** Returns a cable's accessible name, such as `cable node1-switch1: cut`. */
export function describeCableState(network: Network, cable: Cable, scene: Scene): string {
	const index = network.cables.indexOf(cable);
	const look = lookOfCable(scene, cable, index);
	const marks =
		look === 'down' || look === 'one-way' ? [] : wordsOfMark(scene.marks.cables.get(cable.id));
	const words = isDark(network, scene.moment, index)
		? 'no link'
		: marks.join(', ') || LINK_WORDS[look];
	return `${cable.kind} ${cable.id}: ${words}`;
}
