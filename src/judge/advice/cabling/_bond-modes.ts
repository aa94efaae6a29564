/** The mode that suits a bond's far side. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {deviceOf} from '../../../model/edit/spec.ts';
import type {bondsOf} from './_bond.ts';
import {unique} from '../_repair.ts';

/** `null`: it has that mode. */
export function fittingMode(
	spec: DesignSpec,
	{server, mode, fars}: ReturnType<typeof bondsOf>[number],
): '802.3ad' | 'active-backup' | null {
	const isInOvs = hasOpenVswitch(spec, server);
	if (mode === 'active-backup' || (isInOvs && mode === 'balance-slb')) {
		return null;
	}
	const far = fars.map(deviceOf);
	const units = far.map(
		name => spec.switches?.[name]?.mlag ?? spec.switches?.[name]?.stack ?? name,
	);
	const isOne =
		unique(units).length <= 1 && far.every(name => spec.switches?.[name]?.kind !== 'unmanaged');
	if (!isOne) {
		return 'active-backup';
	}
	return mode === '802.3ad' || (isInOvs && mode === 'balance-tcp') ? null : '802.3ad';
}

const hasOpenVswitch = ({servers}: DesignSpec, server: string): boolean =>
	Object.values(servers[server]?.interfaces ?? {}).some(
		({implementation}) => implementation === 'openvswitch',
	);
