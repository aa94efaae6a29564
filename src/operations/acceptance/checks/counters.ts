/** Each NIC's errors and link changes, before and after everything was sent. */
import {counted} from '../../../core/text.ts';
import type {AcceptanceCheck} from '../acceptance.types.ts';
import {answersOf} from '../match.ts';
import type {Measured} from '../measure.ts';
import {type IpLink, LINKS, linksIn} from '../read/links.ts';
import {gapOf} from '../../collect/script.ts';
import {
	buildAcceptanceCheck,
	failedItem,
	nicItem,
	type ItemMeasurement,
	passedItem,
	countPassing,
	unmeasuredItem,
} from './_check.ts';

export function counterChecks({nics, counted: answers}: Measured): readonly AcceptanceCheck[] {
	const items = nics.map(nic =>
		nicItem(nic, 'no errors', (machine, name) => {
			const nodeAnswers = answersOf(answers, nic.node);
			const [before, after] = [machine.links.get(name), linksIn(nodeAnswers).get(name)];
			return before && after ? judge(before, after) : unmeasuredItem(gapOf(nodeAnswers, LINKS));
		}),
	);
	const measured = `${countPassing(items)} of ${counted(items.length, 'NIC')} clean`;
	return buildAcceptanceCheck({id: 'error-counters', title: 'Error counters', measured}, items);
}

/** Ethernet allows one bad bit in 10^12, which is one full frame in 80 million. Plugging a cable in damages a few. */
const ERRORS_PER_PACKET_MAX = 1e-6;
const PLUGGING_ERRORS = 10;

const REMEDY = 'Replace its cable or transceiver. The counters start again at a reboot.';

function judge(before: IpLink, after: IpLink): ItemMeasurement {
	const {errors, carrierChanges, receivedPackets, sentPackets} = after;
	const [newErrors, linkChanges] = [errors - before.errors, carrierChanges - before.carrierChanges];
	const values = {errors, newErrors, linkChanges, packets: receivedPackets + sentPackets};
	if (receivedPackets < before.receivedPackets)
		return unmeasuredItem('its counters were reset meanwhile');
	if (newErrors > 0)
		return {...failedItem(`${counted(newErrors, 'error')} during the test`, REMEDY), values};
	if (linkChanges > 0)
		return {...failedItem('its link went down or up during the test', REMEDY), values};
	const text =
		errors === 0 ? 'no errors' : `${counted(errors, 'error')} in ${values.packets} packets`;
	const isBad = errors > PLUGGING_ERRORS + values.packets * ERRORS_PER_PACKET_MAX;
	return {...(isBad ? failedItem(text, REMEDY) : passedItem(text)), values};
}
