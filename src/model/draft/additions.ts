/** Names each part that a draft has although no answer asked for it, so that a buyer can hold the draft against a quote. */
import {counted, joined, oneOrMany} from '../../core/text.ts';
import type {DesignSpec} from '../design/design.types.ts';
import type {Answers} from './answers.types.ts';
import {WAN_SWITCH} from './firewalls.ts';
import {hasMirror, monitorBesideNodes, qdeviceHost, spansHosters} from './machines.ts';

type Hardware = Partial<DesignSpec>;

/** Returns a sentence for each. */
export const listAdditions = (answers: Answers, hardware: Hardware): readonly string[] =>
	[
		qdeviceText(answers),
		hasMirror(answers) &&
			answers.arrays === undefined &&
			'It adds a second array, `san-b`, as a mirror in the other place, because either place may be lost. For a quote with one, give `--arrays one`.',
		answers.vpn === undefined &&
			hardware.overlays !== undefined &&
			'It adds a WireGuard tunnel, so that corosync’s link over the public network is private too.',
		Object.hasOwn(hardware.switches ?? {}, WAN_SWITCH) &&
			`It adds a small switch, \`${WAN_SWITCH}\`, at which the firewalls share their line.`,
		secondPlaceText(answers, hardware),
		witnessLinesText(hardware),
	].filter(text => text !== false);

const QDEVICES = {
	arbiter: 'That is a small extra server, named `arbiter`, whose vote breaks the tie.',
	own: 'That is a daemon on your small machine, named `arbiter`, whose vote breaks the tie.',
	backup: 'That is a daemon on the backup server, whose vote breaks the tie.',
} as const;

const THIRD_PLACE =
	'It has to stand in a third place, apart from all nodes, and be reached from each of their places directly.';

function qdeviceText(answers: Answers): string | false {
	const {nodes, thirdMachine, where} = answers;
	const host = qdeviceHost(answers);
	if (host === null) return false;
	return [
		`It adds a QDevice, because ${nodes} nodes can split into equal halves.`,
		QDEVICES[host === 'arbiter' && thirdMachine === 'yes' ? 'own' : host],
		host === 'arbiter' &&
			(where === 'rooms' || where === 'sites' || spansHosters(answers)) &&
			THIRD_PLACE,
		monitorBesideNodes(answers) !== null && 'That machine runs a Ceph monitor too.',
	]
		.filter(Boolean)
		.join(' ');
}

/** An answer such as “two switches” or “one UPS” holds for each room or site. */
function secondPlaceText(
	{where}: Answers,
	{switches = {}, power = {}, cables = {}}: Hardware,
): string | false {
	const inSecond = (section: object): number =>
		Object.keys(section).filter(name => /^(?:room|site)2-/.test(name)).length;
	const [switchCount, upsCount] = [inSecond(switches), inSecond(power)];
	const lineCount = Object.keys(cables).filter(name => /^(?:fc-)?line\d$/.test(name)).length;
	const parts = [
		`${switchCount} ${oneOrMany(switchCount, 'switch', 'switches')}`,
		...(upsCount > 0 ? [counted(upsCount, 'UPS')] : []),
	];
	const lines = lineCount > 0 ? `, and ${counted(lineCount, 'line')} between them` : '';
	return (
		switchCount > 0 &&
		`It has ${joined(parts)} in each ${where === 'rooms' ? 'room' : 'site'}${lines}.`
	);
}

function witnessLinesText({cables = {}, uplinks = {}, servers = {}}: Hardware): string | false {
	const ends = [
		...Object.values(cables).flatMap(cable => cable.ends),
		...Object.values(uplinks).map(({from}) => from),
	];
	const {length} = ends.filter(end => end.startsWith('arbiter.'));
	return (
		servers['arbiter']?.site === 'witness' &&
		length > 0 &&
		`It adds ${counted(length, 'line')} to the third place.`
	);
}
