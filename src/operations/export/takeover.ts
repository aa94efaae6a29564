/** The runbook's procedure for the loss of a site that leaves the other without a majority (pve-docs, pvesr.adoc). */
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {escapeMarkdown} from '../../core/markdown.ts';
import type {Network} from '../../model/network/network.types.ts';
import {deviceOf, memberIds} from '../../model/network/queries/lookup.ts';
import {allVotes} from '../../model/network/queries/votes.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {findStore} from '../../model/workload/storage/index.ts';
import {formatNameRanges, when, sentences} from '../procedures/blocks.ts';
import {recoveryLines} from '../procedures/stop-or-migrate-guests.ts';
import {
	proxmoxVersion,
	guestsOf,
	guestsOn,
	hasReplicatedGuests,
	namesOf,
} from '../procedures/servers.ts';
import {runOn, instruction, runOnFirst} from '../procedures/shell.ts';
import type {Instruction} from '../procedures/step.types.ts';
import {takeoverVotes, type TakeoverVotes} from '../../judge/impact/takeover-votes.ts';
import {forecastTable} from '../../outcome/forecast/forecast.ts';
import {canTakeOverByHand} from '../../judge/impact/demands.ts';
import {quorumCommand} from '../procedures/health.ts';

export type Takeover = {readonly title: string; readonly steps: readonly Instruction[]};

type Sides = {readonly lost: readonly DeviceId[]; readonly left: readonly DeviceId[]};

export function takeoversOf(network: Network): readonly Takeover[] {
	const nodes = memberIds(network);
	const hasSites = new Set(nodes.map(node => deviceOf(network, node).site)).size > 1;
	const {cluster} = network;
	if (cluster === null || !hasSites) {
		return [];
	}
	return (forecastTable(network) ?? [])
		.filter(forecast => canTakeOverByHand(network, forecast))
		.map(({failure: {title, dead}}) => {
			const sides = {
				lost: nodes.filter(node => dead.has(node)),
				left: nodes.filter(node => !dead.has(node)),
			};
			const votes = takeoverVotes(cluster, sides.left);
			return {
				title: `If ${escapeMarkdown(title)} is lost`,
				steps: [
					...quorumSteps(network, sides, votes),
					...guestSteps(network, sides),
					...when(isProxmox(network), configurationStep(sides)),
					returnStep(network, sides),
					...when(votes.changesVotes, restoreStep(sides)),
					instruction(
						`**Check the votes.** This has to show \`Expected votes: ${allVotes(cluster)}\`, as many total votes, and \`Quorate: Yes\`.`,
						runOn(nodes, quorumCommand(network)),
					),
				],
			};
		});
}

const isProxmox = (network: Network): boolean => proxmoxVersion(network) > 0;

function quorumSteps(
	network: Network,
	{lost, left}: Sides,
	{on, commands, changesVotes}: TakeoverVotes,
): readonly Instruction[] {
	const text = sentences(
		'**Restore quorum.**',
		changesVotes &&
			`corosync counts the QDevice even while it does not vote, so lowering the expected votes is not enough.`,
		'A restart or reload of corosync undoes this. Until the site is back, do not add or remove nodes, storages or guests.',
	);
	return [
		instruction(
			`**Make sure that the site is off, and stays off.** Unplug ${formatNameRanges(lost)}, or the return of the power starts the guests there again. ` +
				'If the site is only cut off, stop here: its guests still run, and a second copy of them would diverge.',
		),
		instruction(text, runOn(on, commands)),
		instruction('Go on only if this shows `Quorate: Yes`.', runOn(left, quorumCommand(network))),
	];
}

function guestSteps(network: Network, sides: Sides): readonly Instruction[] {
	const guests = guestsOn(network, sides.lost);
	const namesText = (some: readonly Guest[]): string => formatNameRanges(namesOf(some));
	const byTarget = groupBy(guests, guest => targetOf(network, guest, sides));
	const withoutCopy: readonly Guest[] = byTarget.get(undefined) ?? [];
	const managed = guests.filter(guest => guest.highlyAvailable && !withoutCopy.includes(guest));
	const commands = [...byTarget].flatMap(([to, movedGuests]) =>
		to === undefined || !isProxmox(network)
			? []
			: runOn(
					[to],
					movedGuests
						.filter(guest => !guest.highlyAvailable)
						.flatMap(guest => recoveryLines(guest, to)),
				),
	);
	const text = sentences(
		'**Start the guests.**',
		commands.length > 0 &&
			'A guest starts only on the node that has its configuration file, so move that first.',
		managed.length > 0 && `The HA manager restarts ${namesText(managed)} by itself.`,
		guests.some(({replication}) => replication !== null) &&
			'A replica lacks what was written after its last replication.',
		withoutCopy.length > 0 && `Restore ${namesText(withoutCopy)} from a backup.`,
		'If the guests’ addresses do not work at this site, change them and their DNS records.',
	);
	return guests.length === 0 ? [] : [instruction(text, commands)];
}

/** Returns the first node that is left and has the guest's disk. */
function targetOf(
	network: Network,
	{storage, replication}: Guest,
	{left}: Sides,
): DeviceId | undefined {
	const hosts =
		storage === 'local'
			? (replication?.devices ?? [])
			: (findStore(network, storage)?.clients ?? left);
	return left.find(node => hosts.includes(node));
}

const DATABASE = '/var/lib/pve-cluster/config.db';

/**
 * pmxcfs keeps the copy with the most writes, whoever has quorum (pve-cluster, dcdb.c, dcdb_select_leader). A node without a database
 * takes that of the others, which is also how `pvecm add` joins one (PVE/Cluster/Setup.pm, finish_join).
 */
function configurationStep({lost, left}: Sides): Instruction {
	const text = sentences(
		'**Before the lost site returns, keep its copy of `/etc/pve` from replacing yours.**',
		'When nodes meet, pmxcfs keeps the copy with more writes, and every node with quorum writes all the time.',
		'If that site kept quorum after it was cut off, its copy can win, and the guests could then start there a second time from their old disks.',
		'So unless you know that it had no quorum after the split, save your copy, and put the other aside on every lost node before any of them is connected.',
		'That drops what was configured there since the split.',
		'This was tried on pmxcfs 9.1 with corosync, but not on a whole Proxmox VE node.',
	);
	return instruction(text, [
		...runOnFirst(left, `sqlite3 ${DATABASE} ".backup /root/config-$(date +%s).db"`),
		...runOn(
			lost,
			`systemctl stop pve-cluster && mv ${DATABASE}* "$(mktemp -d /root/old-config.XXXX)" && poweroff`,
			'at the console, after a boot with all network cables unplugged',
		),
	]);
}

function returnStep(network: Network, {lost, left}: Sides): Instruction {
	const arbiter = network.cluster?.qdevice?.device;
	const text = sentences(
		'**When the lost site returns,** repair the line between the sites and plug all cables in before you switch any node on.',
		'Nodes that find a majority among themselves start the same guests from their old disks.',
		`So start one node at a time, and go on only when the members that it lists include ${formatNameRanges(left)}.`,
		arbiter !== undefined &&
			`Keep ${formatNameRanges([arbiter])} off until all have joined, since its vote could give them that majority.`,
		isProxmox(network) &&
			guestsOf(network).some(({highlyAvailable}) => highlyAvailable) &&
			'The expected votes rise as soon as one joins, and a node that is without quorum for a minute resets itself. ' +
				`So first stop \`pve-ha-lrm\` on ${formatNameRanges(left)}, then \`pve-ha-crm\`, and start both again when all nodes are back.`,
		hasReplicatedGuests(network) &&
			'Replication then overwrites the old disks. Migrate the guests back once it has run.',
	);
	return instruction(text, runOn(lost, quorumCommand(network), 'each after its boot'));
}

/** corosync-qdevice exits unless every voter has one vote (qdevice-net-algo-ffsplit.c, check_vqinfo_validity). */
const restoreStep = ({lost, left}: Sides): Instruction =>
	instruction(
		'**Restore the votes** once all nodes have joined and the QDevice is on again. Until then it does not vote, and one failure can cost quorum.',
		[
			...runOnFirst(left, 'corosync-cfgtool -R'),
			...runOn([...lost, ...left], 'systemctl restart corosync-qdevice'),
		],
	);
