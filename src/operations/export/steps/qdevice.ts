/** The runbook's step that sets up the QDevice with the stack's own tool. */
import type {Cluster, Qdevice} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {when, wrapShellCommand, enabledAndRestarted} from '../../procedures/blocks.ts';
import {runOn, instruction} from '../../procedures/shell.ts';
import type {Step} from '../../procedures/step.types.ts';
import {isRhel, proxmoxVersion} from '../../procedures/servers.ts';
import type {SetupStep} from '../export.types.ts';
import {pcsQdevice, pvecmQdevice} from '../../procedures/membership.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';

export function qdeviceStep(network: Network): SetupStep | null {
	const {cluster} = network;
	if (!cluster?.qdevice) {
		return null;
	}
	const {qdevice} = cluster;
	const isProxmox = proxmoxVersion(network) > 0;
	const needsSsh = isProxmox || (qdevice.tls && !isRhel(network));
	return {
		title: 'Quorum device',
		left: [
			`${qdevice.device} has to accept TCP 5403 from the ` +
				`members${needsSsh ? `, and for this step an SSH login as root from ${memberIds(network)[0] ?? ''}` : ''}.`,
		],
		packages: [
			{on: [qdevice.device], names: ['corosync-qnetd', ...when(isRhel(network), 'pcs')]},
			{on: memberIds(network), names: ['corosync-qdevice']},
		],
		...(isProxmox ? byPvecm : isRhel(network) ? byPcs : byHand)(network, cluster, qdevice),
	};
}

type Work = Omit<Step, 'title'>;

const CONNECTED = instruction('`corosync-qdevice-tool -s` shows `State: Connected` on every node.');

const byPvecm = (network: Network, {members}: Cluster, qdevice: Qdevice): Work => ({
	...(members.length % 2 === 1 && {
		text: 'Proxmox does not support a QDevice with an odd number of nodes, and asks for `--force`.',
	}),
	commands: pvecmQdevice(memberIds(network), qdevice),
	check: CONNECTED,
});

const byPcs = (network: Network, _: Cluster, qdevice: Qdevice): Work => ({
	commands: pcsQdevice(memberIds(network), qdevice),
	check: instruction('`pcs quorum config` lists the device.'),
});

const byHand = (network: Network, {name}: Cluster, qdevice: Qdevice): Work => ({
	commands: [
		...runOn([qdevice.device], 'systemctl enable --now corosync-qnetd'),
		...runOn(
			memberIds(network).slice(0, qdevice.tls ? 1 : 0),
			wrapShellCommand([
				`corosync-qdevice-net-certutil -Q -n ${name} ${qdevice.address}`,
				...memberIds(network),
			]),
			'which needs SSH as root to all nodes too',
		),
		...runOn(memberIds(network), enabledAndRestarted('corosync-qdevice')),
	],
	check: CONNECTED,
});
