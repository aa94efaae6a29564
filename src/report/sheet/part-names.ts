/** The parts that can fail, as a buyer would name them: by their kind where that is enough, and never by a cable's or daemon's id. */
import {nameInId} from '../../model/network/failure-ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {arraysOf} from '../../model/network/queries/arrays.ts';
import {chassisOf} from '../picture/storage.ts';
import {inSentence, partName} from '../../outcome/words/failure-names.ts';
import type {Row} from '../../outcome/row.schema.ts';

const UNNAMED_PARTS: Readonly<Record<string, string>> = {
	daemon: 'a cluster service',
	'cold-start': 'one node’s boot after a power cut',
	together: 'a pair of parts',
	tunnel: 'a VPN tunnel',
	'overlay-server': 'the VPN server',
};

const NOUNS: Readonly<Record<string, string>> = {
	controller: 'storage controller',
	'shared-risk': 'shared part',
};

/** These words say too little to stand for a part without its name. */
const VAGUE_PARTS = new Set(['server', 'shared-risk', 'array']);

/** Names a part by its kind, such as `a switch`. A part whose kind says too little keeps its own name. */
export function kindText(row: Row, network: Network): string {
	const part = partName(row);
	if (part === 'array') {
		return 'a whole storage array or NAS';
	}
	if (VAGUE_PARTS.has(part)) {
		return roleText(row, network) ?? inSentence(row.title);
	}
	const noun = NOUNS[part] ?? part;
	return UNNAMED_PARTS[part] ?? `${/^[aeiou]/.test(noun) ? 'an' : 'a'} ${noun}`;
}

function roleText(row: Row, network: Network): string | null {
	const arrays = arraysOf(network);
	const array = arrays.find(candidate => chassisOf(network, candidate)?.id === row.id);
	if (array !== undefined) {
		return `the whole storage array${arrays.length === 1 ? '' : ` “${array.title}”`}`;
	}
	const isWitness =
		partName(row) === 'server' && nameInId(row) === network.cluster?.qdevice?.device;
	return isWitness ? 'the QDevice host' : null;
}
