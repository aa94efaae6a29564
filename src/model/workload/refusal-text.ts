/** Explains why a guest stays down, in words that follow "pve1 fails:". */
import type {Network} from '../network/network.types.ts';
import type {Guest} from '../network/workload.types.ts';
import {formatGiB, serverMemory} from './capacity.ts';
import type {PlacementRefusal} from './placement.types.ts';
import {storeText} from './store-text.ts';

type Refused = {
	readonly refusal: PlacementRefusal;
	/** Whether an admin chose the node, and not the HA manager. */
	readonly isManual: boolean;
};

type Words = {
	readonly text: string;
	/** The wording that follows the names of several guests. It is absent if each guest has its own figures. */
	readonly plural?: string;
};

export function refusalWords(network: Network, guest: Guest, {refusal, isManual}: Refused): Words {
	const {name, server, replication} = guest;
	const stayDown = (why: string, plural = why): Words => ({
		text: `${name} stays down, as ${why}`,
		plural: `stay down, as ${plural}`,
	});
	switch (refusal.kind) {
		case 'pinned':
			return stayDown(...pinnedTexts(guest));
		case 'no-quorum':
			return stayDown('no other node has quorum');
		case 'unfenced':
			return stayDown(
				`nobody can confirm that ${server} is fenced`,
				'nobody can confirm the fence',
			);
		case 'group-lost':
			return replication === null
				? stayDown('no other node of its group is left', 'no other node of their group is left')
				: stayDown('no other node with a replica is left');
		case 'kept-apart':
			return {text: stayDown(apartText(refusal)).text};
		case 'no-disk':
			return stayDown(diskText(guest, refusal.node));
		case 'outdated':
			return stayDown(
				`its copy on ${refusal.node} is outdated`,
				`their copies on ${refusal.node} are outdated`,
			);
		case 'too-wide':
			return stayDown(
				`it has more virtual CPUs than ${refusal.node} has threads`,
				`they have more virtual CPUs than ${refusal.node} has threads`,
			);
		case 'too-large':
		case 'no-memory':
			return {text: memoryText(network, guest, {...refusal, isManual})};
	}
}

const pinnedTexts = ({server, storage, replication}: Guest): [one: string, many: string] =>
	storage === 'local' && replication === null
		? ['its disk is local', 'their disks are local']
		: [`it can run on ${server} only`, 'each can run on one node only'];

function apartText({
	others,
	untried: [next],
}: Extract<PlacementRefusal, {kind: 'kept-apart'}>): string {
	const taken = `runs ${others.join(' or ')}, which it is kept from`;
	return next === undefined
		? `every other node ${taken}`
		: `every preferred node that is left ${taken}, and the HA manager does not fall back to ${next}`;
}

function diskText({storage}: Guest, node: string | null): string {
	const disk = storage === 'local' ? 'a replica' : storeText(storage);
	return node === null
		? `no other node reaches ${disk}`
		: `the HA manager can pick ${node}, where ${disk} is not available`;
}

function memoryText(
	network: Network,
	{name, memoryBytes, togetherWith}: Guest,
	{
		node,
		freeBytes,
		isManual,
	}: Extract<PlacementRefusal, {freeBytes: number}> & Pick<Refused, 'isManual'>,
): string {
	const needs = `${name} needs ${formatGiB(memoryBytes)} of memory`;
	const free = formatGiB(Math.max(0, freeBytes));
	const reserved = formatGiB(serverMemory(network).get(node)?.reservedBytes ?? 0);
	const partners = togetherWith.length === 0 ? '' : ` with ${togetherWith.join(' and ')}`;
	return isManual
		? `${needs} and fits on no other node: ${free} are free at most`
		: `${needs}, but the HA manager may put it${partners} on ${node}, which has ${free} left (host and storage take ${reserved})`;
}
