/** The test that every node comes back from a reboot, without harm to its guests. */
import {joined} from '../../../core/text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {formatNameRanges, when, sentences} from '../../procedures/blocks.ts';
import {runOn, instruction} from '../../procedures/shell.ts';
import {proxmoxVersion} from '../../procedures/servers.ts';
import type {SetupStep} from '../export.types.ts';
import {maintenanceCommand} from '../../procedures/ha.ts';
import {redundancyCheck} from '../../procedures/health.ts';
import {nooutCommand} from '../../procedures/ceph.ts';
import {END_BRICKS} from '../../procedures/power.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {hasWatchdogs} from '../../../model/network/queries/moved-guests.ts';
import {findFailure} from '../../../outcome/catalogue/failures.ts';
import {forecastFailures} from '../../../outcome/forecast/forecast.ts';
import {nameInId} from '../../../model/network/failure-ids.ts';
import {leftToReader} from '../step-parts.ts';

const TITLE = 'Reboot each node';

const NODE = '$HOSTNAME';

export function rebootStep(network: Network): SetupStep | null {
	const {cluster, workload} = network;
	const version = proxmoxVersion(network);
	if (cluster === null || version === 0) {
		return null;
	}
	const hasHa = hasWatchdogs(network);
	const needed = neededForQuorum(network);
	if (hasHa && needed.length > 0) {
		const left =
			`Without ${formatNameRanges(needed)} there is no quorum, and nodes with HA guests reset themselves. ` +
			`Stop \`pve-ha-lrm\` on every node and then \`pve-ha-crm\` before such a reboot.`;
		return leftToReader(TITLE, left);
	}
	// A fresh Proxmox VE 7 may be older than the 7.4 that brought maintenance mode.
	const maintenance = (isOn: boolean): readonly string[] =>
		when(hasHa && version > 7, maintenanceCommand(network, NODE, isOn));
	const noout = (verb: 'set' | 'unset'): readonly string[] =>
		when(workload.ceph !== null, nooutCommand(verb));
	const reboot = [
		'sh apply.sh drained',
		...when(workload.gluster.length > 0, END_BRICKS),
		'reboot',
	];
	const health = redundancyCheck(network, {
		members: memberIds(network),
		off: new Set(),
		isNetwork: false,
	});
	return {
		title: TITLE,
		text: sentences(
			'This shows that every setting survives a reboot. Finish one node, with its check, before you start the next.',
			needed.length > 0 && `The cluster has no quorum while ${joined(needed, 'or')} is down.`,
			howGuestsLeave(maintenance(true).length > 0),
		),
		commands: [
			...runOn(
				memberIds(network),
				[...maintenance(true), ...noout('set'), reboot.join(' && ')],
				'one at a time',
			),
			...runOn(
				memberIds(network),
				[...noout('unset'), ...maintenance(false)],
				'once that node is back',
			),
		],
		check: instruction(
			`\`sh apply.sh ping all\` passes; the guests run again; ${health.text}.`,
			health.commands,
		),
	};
}

function neededForQuorum(network: Network): readonly string[] {
	const stops = memberIds(network).flatMap(node => findFailure(network, `server:${node}`) ?? []);
	return (forecastFailures(network, stops) ?? [])
		.filter(({surviving}) => surviving.quorate?.size === 0)
		.map(({failure}) => nameInId(failure));
}

function howGuestsLeave(hasMaintenanceMode: boolean): string {
	const moving = hasMaintenanceMode
		? 'Maintenance mode moves the HA guests away. Migrate or shut down the other guests, and those that HA rules keep on the node.'
		: 'First migrate the node’s guests, or shut them down.';
	return `${moving} \`drained\` waits until no guest runs on the node; if some stay, it lists them and the node is not rebooted.`;
}
