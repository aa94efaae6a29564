/**
 * Swapped cables that a ping hides. Linux answers ARP for any of its addresses on any NIC, so two networks go on working when one
 * node's cables are swapped, and then both depend on both switches. The MAC address that has answered gives it away.
 */
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {serversWithStrictArp} from '../../../model/network/queries/shared-segments.ts';
import type {AcceptanceCheck} from '../acceptance.types.ts';
import {answersOf, nodeNamed} from '../match.ts';
import type {Measured} from '../measure.ts';
import {answeringMac, NO_ANSWER, NOT_READ, type PingPair} from '../pairs.ts';
import {LINKS, NEIGHBOURS} from '../read/links.ts';
import {holdersOf, stackFrom} from '../read/machine.ts';
import {gapOf, outputOf} from '../../collect/script.ts';
import {
	buildAcceptanceCheck,
	failedItem,
	type ItemMeasurement,
	pairItem,
	passedItem,
	countPassing,
	unmeasuredItem,
} from './_check.ts';

const DESIGNED = 'the address’s own NIC answers';

export function swapChecks(measured: Measured): readonly AcceptanceCheck[] {
	const items = measured.pairs
		.filter(({to, isDirect}) => isDirect && nodeNamed(measured, to) !== undefined)
		.filter(({path}) => path.devices.every(id => deviceOf(measured.network, id).kind !== 'router'))
		.map(pair => pairItem(pair, DESIGNED, () => judge(measured, pair)));
	const head = {id: 'swapped-cables', title: 'Swapped cables, by ARP'};
	return buildAcceptanceCheck(
		{...head, measured: `${countPassing(items)} of ${items.length} times`},
		items,
	);
}

const SWAPPED =
	'Two cables are swapped, or two networks are joined. Pings may pass, but one failure then breaks both networks.';
const SHARED =
	'Two cables are swapped, or the node lacks `net.ipv4.conf.all.arp_ignore = 1`, which this design needs.';

function judge(measured: Measured, pair: PingPair): ItemMeasurement {
	const answers = answersOf(measured.pinged, pair.from);
	const peer = nodeNamed(measured, pair.to)?.machine ?? null;
	if (peer === null) return unmeasuredItem(NOT_READ);
	if (peer.links.size === 0) return unmeasuredItem(gapOf(peer.answers, LINKS));
	if (outputOf(answers, NEIGHBOURS) === null) return unmeasuredItem(gapOf(answers, NEIGHBOURS));
	const mac = answeringMac(pair, answers);
	if (mac === undefined) return unmeasuredItem(NO_ANSWER);
	const {to, address} = pair;
	const owners = [...peer.links].filter(([, link]) => link.mac === mac).map(([name]) => name);
	const holderStack = holdersOf(peer, address).flatMap(({name}) => stackFrom(peer, name));
	const right = holderStack.find(name => owners.includes(name));
	if (right !== undefined) return passedItem(`${right} answers`);
	if (owners[0] === undefined) {
		return failedItem(
			`${mac} answers, which is not ${to}`,
			'Look for another device with this address.',
		);
	}
	return failedItem(
		`${owners[0]} of ${to} answers`,
		serversWithStrictArp(measured.network).has(to) ? SHARED : SWAPPED,
	);
}
