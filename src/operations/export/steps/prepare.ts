/** The runbook's step that prepares the servers, their folders and all packages. */
import {groupsOf} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, Server} from '../../../model/network/network.types.ts';
import {
	forEach,
	formatDesignSize,
	formatNameRanges,
	runEach,
	when,
	WORKSTATION,
	sentences,
} from '../../procedures/blocks.ts';
import {runOn, instruction} from '../../procedures/shell.ts';
import {
	configurableServersOf,
	idsOf,
	isRhel,
	proxmoxVersion,
	serversWithoutHbas,
	proxmoxNodesAmong,
	namesOf,
} from '../../procedures/servers.ts';
import type {SetupStep, RunbookTable} from '../export.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {givenResources} from '../../../model/network/compile/answered.ts';

export function prepareStep(network: Network, later: readonly SetupStep[]): SetupStep {
	const hosts = idsOf(configurableServersOf(network));
	const needs = later.flatMap(({packages = []}) => packages);
	const install = (device: DeviceId): readonly string[] => {
		const names = new Set(needs.flatMap(need => (need.on.includes(device) ? need.names : [])));
		const command = isRhel(network) ? ['dnf install -y'] : ['apt update\napt install -y'];
		return when(names.size > 0, [...command, ...names].join(' '));
	};
	return {
		title: 'Servers',
		left: [`Install ${systemOf(network)} under the design’s host names.`],
		text: sentences(
			'Once its folder is copied, commands on a server run in its `~/ringproof`.',
			...nicNames(network),
		),
		tables: [serverTable(network)],
		commands: [
			...runOn(
				WORKSTATION,
				forEach('host', hosts, host => [
					`tar -C ${host} -cf - . | ssh root@${host} 'mkdir -p ringproof && tar -C ringproof -xof -'`,
				]),
				'to copy each server’s folder to it',
			),
			...runOn(
				proxmoxNodesAmong(network, hosts),
				['sh apply.sh repository'],
				'because `apt update` fails on the enterprise repository without a subscription (with one, set its key first and nothing is changed)',
			),
			...runEach(hosts, install),
		],
		check: instruction(
			'the host name and the NICs’ names are right.',
			runOn(hosts, 'sh apply.sh machine'),
		),
	};
}

function nicNames(network: Network): readonly string[] {
	const nics = cabledNics(configurableServersOf(network)[0]?.ports ?? []);
	const example = nics.map((name, index) => `${name}=eno${index + 1}`).join(' ');
	return when(
		nics.length > 0,
		'A server’s NICs may have other names than the design’s. ' +
			`\`sh apply.sh nics\` lists them, and \`ethtool -p NIC\` makes one blink. ` +
			`Map them once on each server, for example with \`sh apply.sh nics ${example}\`. ` +
			'Every file is then installed with the real names; the tables below keep the design’s.',
	);
}

function systemOf(network: Network): string {
	const version = proxmoxVersion(network);
	if (version > 0) {
		return `Proxmox VE ${version === 9 ? '9.2 or later' : version} on ${formatNameRanges(memberIds(network))}`;
	}
	return isRhel(network) ? 'RHEL 8 or later with its High Availability repository' : 'Debian';
}

function serverTable(network: Network): RunbookTable {
	const cells = (server: Server): readonly string[] => {
		const {cpuCores, memoryBytes, diskBytes} = givenResources(network, server);
		return [
			server.site ?? '',
			String(cpuCores ?? ''),
			formatDesignSize(memoryBytes),
			formatDesignSize(diskBytes),
			cabledNics(server.ports).join(', '),
		];
	};
	const byCells = groupsOf(serversWithoutHbas(network), server => cells(server).join('\n'));
	return {
		head: ['Server', 'Site', 'Cores', 'Memory', 'Disk', 'NICs'],
		rows: byCells.map(servers => [formatNameRanges(idsOf(servers)), ...cells(servers[0])]),
	};
}

const cabledNics = (ports: Server['ports']): readonly string[] =>
	namesOf(ports.filter(({cable, over}) => cable !== null && over === null));
