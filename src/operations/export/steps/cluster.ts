/** The runbook's step that forms the cluster, with pvecm, with pcs, or from corosync.conf alone. */
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	forEach,
	when,
	wrapShellCommand,
	WORKSTATION,
	enabledAndRestarted,
	sentences,
} from '../../procedures/blocks.ts';
import {runOn, instruction, runOnFirst} from '../../procedures/shell.ts';
import type {Commands, Instruction, Step} from '../../procedures/step.types.ts';
import {clusterName, corosyncText} from '../corosync.ts';
import {addressOfName} from '../../../model/network/queries/names.ts';
import {isRhel, proxmoxVersion} from '../../procedures/servers.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {nodeLinksOf, memberFlags, pcsdLines, pvecmAdd} from '../../procedures/membership.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';

export function clusterStep({network, lab}: ExportContext): SetupStep | null {
	const {cluster} = network;
	if (cluster === null) {
		return null;
	}
	const members = memberIds(network);
	const isProxmox = proxmoxVersion(network) > 0;
	const text = corosyncText(lab, cluster);
	const work = (isProxmox ? byPvecm : isRhel(network) ? byPcs : byHand)(network, cluster);
	return {
		...work,
		title: 'Cluster',
		files: members.map(device => ({
			device,
			path: '/etc/corosync/corosync.conf',
			text,
			...(!isProxmox && {set: 'corosync'}),
		})),
		packages: when(!isProxmox, {
			on: members,
			names: isRhel(network) ? ['pcs', 'pacemaker'] : ['corosync'],
		}),
		commands: [
			...runOn(
				members,
				'timedatectl show --property NTPSynchronized',
				'to check the clocks (if one does not show `yes`, first set up chrony with a server that it reaches)',
			),
			...work.commands,
		],
	};
}

type Work = Omit<Step, 'title'>;

export function clusterCheck({members, rings, transport, totem}: Cluster): Instruction {
	const links =
		`\`corosync-cfgtool -s\` shows ` +
		`${rings.length === 1 ? 'the link' : `all ${rings.length} links`} ${transport === 'knet' ? 'connected to every node' : 'without a fault'}`;
	const votes = members
		.filter(member => member.votes !== 1)
		.map(member => `${member.votes} votes for node ${member.nodeid}`);
	const nodes = `${members.length} nodes${votes.length === 0 ? '' : ` (${votes.join(', ')})`}`;
	return instruction(
		`\`corosync-quorumtool -s\` shows \`Quorate: Yes\` and ${nodes}, ${links}, ` +
			`and \`corosync-cmapctl -g runtime.config.totem.token\` shows ${totem.effectiveTokenMs}.`,
	);
}

function byPvecm(network: Network, cluster: Cluster): Work {
	const [first, ...others] = cluster.members;
	if (first === undefined) {
		return {commands: []};
	}
	const name = clusterName(cluster);
	const create = [
		`pvecm create ${name} ${memberFlags(cluster, first)}`,
		...when(
			proxmoxVersion(network) >= 9,
			`--token-coefficient ${cluster.totem.tokenCoefficientMs}`,
		),
		...(cluster.corosyncVersion === 2 ? nodeLinksOf(cluster, first.device) : []).map(
			({linkNumber, address}) => `--bindnet${linkNumber}_addr ${address}`,
		),
	];
	const joins = others.flatMap(member => {
		const address = addressOfName(network, {name: first.device, at: member.device}) ?? '';
		return runOn([member.device], pvecmAdd(cluster, member, address));
	});
	return {
		text: sentences(
			`${first.device} creates the cluster. Then the others join, one after the other. ` +
				`They must have no guests yet, and are asked for the root password of ${first.device}.`,
			name !== cluster.name &&
				`Proxmox VE takes 15 letters, digits and hyphens for a name, so the cluster is called \`${name}\`; \`stack.clusterName\` chooses another.`,
		),
		commands: [...runOn([first.device], create.join(' ')), ...joins],
		check: instruction(
			`\`pvecm status\` shows \`Quorate: Yes\` and ${cluster.members.length} nodes, and \`corosync-cfgtool -s\` shows no link that is down.`,
		),
	};
}

/** Sets up the cluster with pcs. The cluster starts later, once it has the design's corosync.conf. */
function byPcs(network: Network, cluster: Cluster): Work {
	const members = memberIds(network);
	const nodes = cluster.members.map(member =>
		[
			member.device,
			...nodeLinksOf(cluster, member.device).map(({address}) => `addr=${address}`),
		].join(' '),
	);
	const commands = [
		...pcsLogin(network),
		...runOnFirst(
			members,
			wrapShellCommand([`pcs cluster setup ${cluster.name}`, ...nodes, '--enable']),
		),
	];
	return {commands, check: instruction('`pcs cluster config` lists every node.')};
}

export function pcsLogin(network: Network): readonly Commands[] {
	const members = memberIds(network);
	return [
		...runOn(
			members,
			[...pcsdLines(isRhel(network)), 'passwd hacluster'],
			'with the same password everywhere',
		),
		...runOnFirst(members, wrapShellCommand(['pcs host auth', ...members, '-u hacluster'])),
	];
}

function byHand(network: Network, cluster: Cluster): Work {
	const [first, ...others] = memberIds(network);
	const key = '/etc/corosync/authkey';
	const commands = [
		...(first === undefined || !cluster.secauth
			? []
			: [
					...runOn([first], 'corosync-keygen'),
					...runOn(
						WORKSTATION,
						forEach('host', others, host => [
							`ssh root@${first} 'cat ${key}' | ssh root@${host} 'umask 277; cat >${key}'`,
						]),
					),
				]),
		...runOn(memberIds(network), [
			'sh apply.sh install corosync',
			...enabledAndRestarted('corosync'),
		]),
	];
	return {commands, check: clusterCheck(cluster)};
}
