/**
 * Swapped cables that a ping hides. Linux answers ARP for any of its addresses on any NIC, so two networks go on working when one
 * node's cables are swapped, and then both depend on both switches. The MAC address that has answered gives it away.
 */
import {deviceOf, portKey} from '../../network/queries/lookup.ts';
import {hearersOf} from '../../network/queries/path.ts';
import {NOTHING_REMOVED} from '../../network/queries/removal.ts';
import type {Check} from '../acceptance.types.ts';
import {nodeNamed, nicsBelow} from '../match.ts';
import type {Measured} from '../measure.ts';
import {answeringMac, NO_ANSWER, NOT_READ, type Pair} from '../pairs.ts';
import {LINKS, NEIGHBOURS} from '../read/links.ts';
import {holdersOf, stackFrom} from '../read/machine.ts';
import {gapOf, outputOf} from '../read/shell.ts';
import {checkOf, fail, type Outcome, pairItem, pass, passing, unmeasured} from './_check.ts';

const DESIGNED = 'the address’s own NIC answers';

export function swapChecks(measured: Measured): readonly Check[] {
	const items = measured.pairs
		.filter(({to, isDirect}) => isDirect && nodeNamed(measured, to) !== undefined)
		.filter(({path}) => path.devices.every(id => deviceOf(measured.network, id).kind !== 'router'))
		.map(pair => pairItem(pair, DESIGNED, () => judge(measured, pair)));
	const head = {id: 'swapped-cables', title: 'Swapped cables, by ARP'};
	return checkOf({...head, measured: `${passing(items)} of ${items.length} times`}, items);
}

const SWAPPED =
	'Two cables, or the addresses of two NICs, are swapped. Pings may pass, but one failure then breaks both networks.';

function judge(measured: Measured, pair: Pair): Outcome {
	const answers = measured.pinged.get(pair.from) ?? new Map();
	const peer = nodeNamed(measured, pair.to)?.machine ?? null;
	if (peer === null) return unmeasured(NOT_READ);
	if (peer.links.size === 0) return unmeasured(gapOf(peer.answers, LINKS));
	if (outputOf(answers, NEIGHBOURS) === null) return unmeasured(gapOf(answers, NEIGHBOURS));
	const mac = answeringMac(pair, answers);
	if (mac === undefined) return unmeasured(NO_ANSWER);
	const owners = [...peer.links].filter(([, link]) => link.mac === mac).map(([name]) => name);
	const allowed = mayAnswer(measured, pair);
	const right = owners.find(name => allowed.includes(name));
	if (right !== undefined) return pass(`${right} answers`);
	return owners.length === 0
		? fail(`${mac} answers, which is not ${pair.to}`, 'Look for another device with this address.')
		: fail(`${owners[0] ?? ''} of ${pair.to} answers`, SWAPPED);
}

/** The peer's interfaces that the design puts into the sender's broadcast domain. Only LLDP tells those apart. */
function mayAnswer(measured: Measured, {to, path, address}: Pair): readonly string[] {
	const node = nodeNamed(measured, to);
	if (!node?.machine) return [];
	const {machine, server} = node;
	const hearers = hearersOf(measured.network, path.fromPort, {
		removal: NOTHING_REMOVED,
		multicast: false,
	});
	return server.ports
		.filter(
			({name, addresses}) =>
				hearers.has(portKey({device: to, port: name})) ||
				addresses.some(own => own.address === address),
		)
		.flatMap(port => [
			...port.addresses.flatMap(own => holdersOf(machine, own.address).map(({name}) => name)),
			...nicsBelow(measured, node, port).flatMap(({name}) => name ?? []),
		])
		.flatMap(name => stackFrom(machine, name));
}
