/** The parts that can fail, as a buyer would name them: by their kind where that is enough, and never by a cable's or daemon's id. */
import {nameInId} from '../../model/network/failure-ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {arraysOf} from '../../model/network/queries/arrays.ts';
import {chassisOf} from '../picture/storage.ts';
import type {ReportInput} from '../report.types.ts';
import {inSentence, partName, withoutRepeatedKind} from '../../outcome/words/failure-names.ts';
import type {Row} from '../../outcome/row.schema.ts';

type Design = Pick<ReportInput, 'result' | 'network'>;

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

/** The picture does not show the names of these parts, so they are described by their ends. */
const LINES = new Set(['cable', 'uplink']);

/** Names one part, such as `the firewall` or `the cable from pve1 to switch1`. */
export function plainPartText(row: Row, {result, network}: Design): string {
	const part = partName(row);
	const isOnlyOne = result.consequences.filter(other => partName(other) === part).length === 1;
	const name =
		isOnlyOne && !VAGUE_PARTS.has(part)
			? `the ${NOUNS[part] ?? part}`
			: (roleText(row, network) ?? inSentence(withoutRepeatedKind(row)));
	return UNNAMED_PARTS[part] ?? name;
}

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
	const {cables, cluster} = network;
	const arrays = arraysOf(network);
	const array = arrays.find(candidate => chassisOf(network, candidate)?.id === row.id);
	if (array !== undefined) {
		return `the whole storage array${arrays.length === 1 ? '' : ` “${array.title}”`}`;
	}
	const [part, name] = [partName(row), nameInId(row)];
	if (part === 'server' && name === cluster?.qdevice?.device) {
		return 'the QDevice host';
	}
	const cable = cables.find(({id}) => LINES.has(part) && id === name);
	return cable === undefined ? null : `the ${part} from ${cable.a.device} to ${cable.b.device}`;
}
