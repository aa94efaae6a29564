/**
 * `/proc/net/bonding/NAME`: a running bond and its members (Linux, drivers/net/bonding/bond_procfs.c). The kernel shows the active
 * aggregator and the LACP partner to root only.
 */
import type {BondMember, BondState, Excerpt, Format, Sourced} from '../facts.types.ts';
import {BOND_MODES} from './_interface.ts';
import {blocksOf, fieldOf, hasLines, writtenLines} from './_lines.ts';

const HEAD = /^Ethernet Channel Bonding Driver:/;

export const bonding: Format = {
	name: '/proc/net/bonding',
	command: /^cat \/proc\/net\/bonding\/\S+$/,
	isLike: hasLines(HEAD),
	keys: null,
	read: excerpt => {
		const bonds = bondsIn(excerpt);
		const lacp = bonds.flatMap(({bond, hasPartner, members, from}) => {
			const idle = members.filter(({isUp, isAggregated}) => isUp && isAggregated === false);
			const switchRate = slowestRate(members.flatMap(({partner}) => partner?.lacpRate ?? []));
			return hasPartner === null
				? []
				: {bond, hasPartner, idle: idle.map(({nic}) => nic), switchRate, from};
		});
		return {bonds, lacp};
	},
};

/** The file does not name its bond. Without a file name, as in `cat /proc/net/bonding/*`, its members stand for it. */
function bondsIn(excerpt: Excerpt): readonly Sourced<BondState>[] {
	const blocks = blocksOf(writtenLines(excerpt), HEAD);
	const name =
		blocks.length === 1 ? /(?:bonding\/([\w.-]+)|(bond\d+)[\w.-]*)$/.exec(excerpt.path) : null;
	return blocks.map(({text, from}) => ({...bondOf(text, name?.[1] ?? name?.[2]), from}));
}

/** Bonding's words for each of `BOND_MODES` (bond_main.c, bond_mode_name). */
const MODES = [
	'round-robin',
	'active-backup',
	'(xor)',
	'broadcast',
	'802.3ad',
	'transmit load',
	'adaptive load',
];

export const NO_PARTNER = '00:00:00:00:00:00';

/** Bits of a port's state (IEEE 802.1AX). */
const SHORT_TIMEOUT = 0x02;
const COLLECTING_AND_DISTRIBUTING = 0x30;

export const rateOfState = (portState: string | null): 'slow' | 'fast' =>
	(Number(portState) & SHORT_TIMEOUT) === 0 ? 'slow' : 'fast';

/** Older kernels do not show a port's state. */
export const isForwarding = (portState: string | null): boolean =>
	portState === null ||
	(Number(portState) & COLLECTING_AND_DISTRIBUTING) === COLLECTING_AND_DISTRIBUTING;

export const slowestRate = (rates: readonly ('slow' | 'fast')[]): 'slow' | 'fast' | null =>
	rates.includes('slow') ? 'slow' : (rates[0] ?? null);

function bondOf(text: string, name: string | undefined): BondState {
	const [bondText = '', ...blocks] = text.split(/^(?=Slave Interface:)/m);
	const hasNoAggregator = bondText.includes('has no active aggregator');
	const aggregator = hasNoAggregator ? 'none' : fieldOf(bondText, 'Aggregator ID');
	const partner = hasNoAggregator ? NO_PARTNER : fieldOf(bondText, 'Partner Mac Address');
	const members = blocks.map(block => memberOf(block, aggregator));
	const mode = fieldOf(bondText, 'Bonding Mode') ?? '';
	const active = fieldOf(bondText, 'Currently Active Slave');
	const rate = fieldOf(bondText, 'LACP rate');
	return {
		bond: name ?? members.map(({nic}) => nic).join('+'),
		mode: BOND_MODES[MODES.findIndex(words => mode.includes(words))] ?? null,
		activeMember: active === 'None' ? null : active,
		lacpRate: rate === 'fast' || rate === 'slow' ? rate : null,
		hasPartner: partner === null ? null : partner !== NO_PARTNER,
		members,
	};
}

function memberOf(text: string, activeAggregator: string | null): BondMember {
	const [portText = '', actor = '', partner = ''] = text.split(/^details \w+ lacp pdu:$/m);

	return {
		nic: fieldOf(portText, 'Slave Interface') ?? '',
		isUp: fieldOf(portText, 'MII Status') === 'up',
		permanentMac: fieldOf(portText, 'Permanent HW addr'),
		isAggregated:
			activeAggregator === null
				? null
				: fieldOf(portText, 'Aggregator ID') === activeAggregator &&
					isForwarding(fieldOf(actor, 'port state')),
		partner: partnerOf(partner),
	};
}

function partnerOf(text: string): BondMember['partner'] {
	const mac = fieldOf(text, 'system mac address');
	const lacpRate = rateOfState(fieldOf(text, 'port state'));
	return mac === null || mac === NO_PARTNER ? null : {mac, lacpRate};
}
