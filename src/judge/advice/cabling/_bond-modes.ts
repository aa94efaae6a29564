/** Chooses the bond mode that suits the switches which a bond is cabled to. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {deviceOfEnd} from '../../../model/edit/spec.ts';
import type {listWrittenBonds} from './_bond.ts';
import {unique} from '../_repair.ts';

/** Returns LACP if the switches are managed and act as one, and otherwise active-backup. Returns `null` if the present mode will do. */
export function findBetterBondMode(
	spec: DesignSpec,
	{server, mode, farEnds}: ReturnType<typeof listWrittenBonds>[number],
): '802.3ad' | 'active-backup' | null {
	const isInOvs = hasOpenVswitch(spec, server);
	if (mode === 'active-backup' || (isInOvs && mode === 'balance-slb')) {
		return null;
	}
	const farDevices = farEnds.map(deviceOfEnd);
	const units = farDevices.map(
		name => spec.switches?.[name]?.mlag ?? spec.switches?.[name]?.stack ?? name,
	);
	const actsAsOneSwitch =
		unique(units).length <= 1 &&
		farDevices.every(name => spec.switches?.[name]?.kind !== 'unmanaged');
	if (!actsAsOneSwitch) {
		return 'active-backup';
	}
	return mode === '802.3ad' || (isInOvs && mode === 'balance-tcp') ? null : '802.3ad';
}

const hasOpenVswitch = ({servers}: DesignSpec, server: string): boolean =>
	Object.values(servers[server]?.interfaces ?? {}).some(
		({implementation}) => implementation === 'openvswitch',
	);
