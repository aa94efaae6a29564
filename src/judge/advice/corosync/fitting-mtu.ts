import {hasKnetMtu} from '../../../model/network/queries/release.ts';
import {ringMtus} from '../../../model/network/queries/ring-mtu.ts';
import type {RepairKind} from '../_change.ts';
import {changeKey, ONE_COROSYNC_LINE} from '../_repair.ts';

/** Lowers `knet_mtu` to what the path carries. If a path drops large packets without telling the sender, kronosnet takes up to minutes to adapt. */
export const fittingMtu: RepairKind = ({network}) => {
	const narrow = ringMtus(network).filter(({sentBytes, pathBytes}) => pathBytes < sentBytes);
	if (!hasKnetMtu(network) || narrow.length === 0) {
		return [];
	}
	const fittingBytes = Math.min(...narrow.map(({pathBytes}) => pathBytes));
	return [
		{
			id: 'fitting-mtu',
			title: `Let corosync send no packet above ${fittingBytes} bytes (knet_mtu).`,
			costs: ONE_COROSYNC_LINE,
			weakens: 'It has to be raised by hand when the path is widened.',
			change: changeKey(['stack', 'corosync', 'totem', 'knet_mtu'], fittingBytes),
		},
	];
};
