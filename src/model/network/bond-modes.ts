/** Linux and Open vSwitch each have their own bond modes, and share only active-backup (bonding.rst; ovs-vswitchd.conf.db(5), bond_mode). */
import type {BondMode} from './layer2.types.ts';

type Bond = {readonly mode: BondMode; readonly isOvs?: boolean};

/** Whether the software that makes the bond knows its mode. */
export const hasItsMode = ({mode, isOvs = false}: Bond): boolean =>
	mode === 'active-backup' || isOvs === (mode === 'balance-slb' || mode === 'balance-tcp');

export const lacpModeOf = ({isOvs}: Pick<Bond, 'isOvs'>): '802.3ad' | 'balance-tcp' =>
	isOvs === true ? 'balance-tcp' : '802.3ad';
