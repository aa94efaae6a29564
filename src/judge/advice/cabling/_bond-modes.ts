/** Chooses the bond mode that suits the switches which a bond is cabled to. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {deviceOfEnd} from '../../../model/edit/spec.ts';
import {lacpModeOf} from '../../../model/network/bond-modes.ts';
import type {listWrittenBonds} from './_bond.ts';
import {unique} from '../_repair.ts';

/** Returns LACP if the switches are managed and act as one, and otherwise active-backup. Returns `null` if the present mode will do. */
export function findBetterBondMode(
	spec: DesignSpec,
	{mode, isOvs, hasLacp, farEnds}: ReturnType<typeof listWrittenBonds>[number],
): '802.3ad' | 'balance-tcp' | 'active-backup' | null {
	if (mode === 'active-backup' || (isOvs && mode === 'balance-slb' && !hasLacp)) {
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
	const lacpMode = lacpModeOf({isOvs});
	return mode === lacpMode || (isOvs && mode === 'balance-slb') ? null : lacpMode;
}
