/** Each NIC's link, speed and duplex, by ethtool. */
import {formatRateBps} from '../../../core/quantity-text.ts';
import type {AcceptanceCheck} from '../acceptance.types.ts';
import type {Matched, MatchedNic} from '../match.ts';
import {interfaceNamed, type Machine} from '../read/machine.ts';
import {gapOf, outputOf} from '../../collect/script.ts';
import {
	buildAcceptanceCheck,
	failedItem,
	nicItem,
	type ItemMeasurement,
	passedItem,
	unmeasuredItem,
} from './_check.ts';

export const speedChecks = ({nics}: Matched): readonly AcceptanceCheck[] =>
	buildAcceptanceCheck(
		{id: 'link-speed', title: 'Link speed, full duplex'},
		nics.map(nic => {
			const rateBps = rateOf(nic);
			const designed = rateBps === null ? 'any speed' : formatRateBps(rateBps);
			return nicItem(nic, designed, (machine, name) => judge(machine, name, rateBps ?? 0));
		}),
	);

const rateOf = ({cable: {a, impairment}, node}: MatchedNic): number | null =>
	(a.device === node.server.id ? impairment.aToB : impairment.bToA).rateBps;

const REMEDY = 'Check its cable or transceiver, and autonegotiation at both ends.';

function judge(machine: Machine, name: string, designedBps: number): ItemMeasurement {
	const {facts, answers} = machine;
	if (facts.unplugged.includes(name) || interfaceNamed(machine, name)?.isDown === true) {
		return failedItem('no link', REMEDY);
	}
	const speed = facts.speeds.find(speed => speed.nic === name);
	const output = outputOf(answers, ['ethtool', name]);
	if (output === null) return unmeasuredItem(gapOf(answers, ['ethtool', name]));
	if (speed === undefined || output.includes('Duplex: Unknown')) {
		return unmeasuredItem('its driver reports no speed or duplex');
	}
	const rateBps = speed.megabits * 1e6;
	const text = `${formatRateBps(rateBps)}${speed.isHalfDuplex ? ' half duplex' : ''}`;
	const outcome =
		speed.isHalfDuplex || rateBps < designedBps ? failedItem(text, REMEDY) : passedItem(text);
	return {...outcome, values: {rateBps}};
}
