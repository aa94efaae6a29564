/** Each bond's mode, members and LACP partner, and whether every member delivers by itself. */
import {counted, listed} from '../../../core/text.ts';
import type {BondState} from '../../import/facts.types.ts';
import type {BondPort} from '../../../model/network/layer2.types.ts';
import type {AcceptanceCheck, AcceptanceItem} from '../acceptance.types.ts';
import {answersOf, type MatchedNic, nicsBelow} from '../match.ts';
import type {Measured} from '../measure.ts';
import {bondStateOf, type MemberProbe, memberResultIn} from '../member-probes.ts';
import type {Machine} from '../read/machine.ts';
import {gapOf} from '../../collect/script.ts';
import {
	buildAcceptanceCheck,
	failedItem,
	type ItemMeasurement,
	nicItem,
	nodeItem,
	passedItem,
	countPassing,
	unmeasuredItem,
} from './_check.ts';
import {judgeLoss} from './networks.ts';

export function bondChecks(measured: Measured): readonly AcceptanceCheck[] {
	const bonds = measured.nodes.flatMap(node =>
		node.server.ports.flatMap((port): readonly AcceptanceItem[] => {
			const {over, name} = port;
			if (over?.kind !== 'bond') return [];
			const nics = nicsBelow(measured, node, port);
			const subject = `${node.server.id} ${name}`;
			const designed = bondText(over.mode, over.lacpRate, over.ports.length);
			return [nodeItem(node, {subject, designed}, machine => judgeBond(machine, over, nics))];
		}),
	);
	const members = measured.memberProbes.map(probe => memberItem(measured, probe));

	return [
		...buildAcceptanceCheck({id: 'bonds', title: 'Bonds and LACP partners'}, bonds),
		...buildAcceptanceCheck(
			{
				id: 'bond-members',
				title: 'Each bond member alone',
				designed: 'delivers, also at the full MTU',
				measured: `${countPassing(members)} of ${members.length} deliver`,
			},
			members,
		),
	];
}

const bondText = (mode: string, lacpRate: string | null, members: number): string =>
	`${lacpRate === null ? mode : `LACP ${lacpRate}`} on ${counted(members, 'NIC')}`;

const CORRECT = 'Correct the bond in /etc/network/interfaces.';

function judgeBond(
	machine: Machine,
	designed: BondPort,
	nics: readonly MatchedNic[],
): ItemMeasurement {
	const bond = bondStateOf(machine, nics);
	if (bond === undefined) {
		return unmeasuredItem({
			measured: '/proc/net/bonding has no bond of its NICs',
			remedy: 'Bonds of Open vSwitch are not read: check them with `ovs-appctl bond/show`.',
		});
	}
	const text = bondText(bond.mode ?? 'an unknown mode', bond.lacpRate, bond.members.length);
	const isSlower = designed.lacpRate === 'fast' && bond.lacpRate !== 'fast';
	if (bond.mode !== designed.mode || bond.members.length !== nics.length || isSlower) {
		return failedItem(text, CORRECT);
	}
	const down = bond.members.filter(({isUp}) => !isUp).map(({nic}) => nic);
	if (down.length > 0)
		return failedItem(`no link on ${listed(down)}`, 'Check the cable and the switch port.');
	return (bond.mode === '802.3ad' ? judgeLacp(bond, designed) : null) ?? passedItem(text);
}

/** Judges a bond's LACP state, and returns `null` if nothing is wrong. */
function judgeLacp({hasPartner, members}: BondState, designed: BondPort): ItemMeasurement | null {
	if (hasPartner === null) {
		return unmeasuredItem({measured: 'only root sees the LACP partner', remedy: 'Log in as root.'});
	}
	if (!hasPartner)
		return failedItem('no LACP partner', 'Configure a LAG with LACP on its switch ports.');
	const unaggregated = members
		.filter(({isAggregated}) => isAggregated !== true)
		.map(({nic}) => nic);
	if (unaggregated.length > 0) {
		return failedItem(
			`not aggregated: ${listed(unaggregated)}`,
			'Put all its switch ports in one LAG; two switches need MLAG or stacking for that.',
		);
	}
	const wantsFast = (designed.switchLacpRate ?? designed.lacpRate) === 'fast';
	return wantsFast && members.some(({partner}) => partner?.lacpRate === 'slow')
		? failedItem('the switch uses the slow LACP rate', 'Set the fast rate on the switch ports too.')
		: null;
}

const PORT_REMEDY =
	'Check the cable, and the VLANs of its switch port: traffic takes it after a failover.';

function memberItem(
	{probed, memberProbes}: Measured,
	{nic, pair, command}: MemberProbe,
): AcceptanceItem {
	const answers = answersOf(probed, nic.node);
	return nicItem(nic, `reaches ${pair.address} with ${pair.designed.mtuBytes} bytes`, () => {
		if (typeof command === 'string') return unmeasuredItem(command);
		const result = memberResultIn(answers, command);
		if (result === undefined) {
			return unmeasuredItem({remedy: 'The probe needs root.', ...gapOf(answers, command)});
		}
		const isAnswered = memberProbes.some(
			other =>
				other.pair === pair &&
				typeof other.command !== 'string' &&
				(memberResultIn(answers, other.command)?.received ?? 0) > 0,
		);
		// An ordinary ping has passed over one of the members, so silence on all of them is not the cables' fault.
		if (!isAnswered)
			return unmeasuredItem('no member gets a reply, so a firewall may drop the probe');
		const loss = judgeLoss(result, pair, []);
		if (loss.status === 'fail') return {...loss, remedy: PORT_REMEDY};
		return result.large > 0
			? loss
			: failedItem('only small packets arrive', 'Raise the MTU of its switch port.');
	});
}
