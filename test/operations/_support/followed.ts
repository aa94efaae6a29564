/** A runbook's Proxmox commands as bash expands them, and the files that a cluster has after them. */
import {execFileSync} from 'node:child_process';
import {proxmoxVersion, serversWithoutHbas} from '../../../src/operations/procedures/servers.ts';
import {storageId} from '../../../src/operations/export/storage/_proxmox.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {parseCall, type Call} from './proxmox-commands.ts';
import type {exported} from './runbook.ts';

type Exported = ReturnType<typeof exported>;

const guestsOf = ({workload}: Network) =>
	workload.services.map((guest, at) => ({
		...guest,
		vmid: 100 + at,
		sid: `${guest.kind === 'vm' ? 'vm' : 'ct'}:${100 + at}`,
	}));

/** Without a PATH and without redirection, so nothing is run or written. */
const PRELUDE = String.raw`PATH=/nonexistent; set -r
command_not_found_handle() { echo "$node $*" ; }
sh() { local all= name; for name in "@{@:3}"; do all+=,@{sids[$name]}; done; [ $2 = sid ] && echo @{all:1} || echo @{all:4}; }
ceph() { :; }`.replaceAll('@{', '${');

export function callsOf({network, blocks}: Exported): Call[] {
	const sids = guestsOf(network).map(({name, sid}) => `[${name}]=${sid}`);
	const script = blocks
		.filter(block => /^\s*(pve[a-z]+|ha-manager) /m.test(block.script))
		.flatMap(block =>
			block.on.map(
				node => `node=${node}\n${block.script.replaceAll(/<[A-Z]+(-[\w-]+)?>/g, '/filled')}`,
			),
		);
	const input = [`declare -A sids=(${sids.join(' ')})`, PRELUDE, ...script].join('\n');
	return execFileSync('bash', {input, encoding: 'utf8', stdio: 'pipe'})
		.split('\n')
		.flatMap(line => {
			const [, node = '', call] = /^(\S+) ((?:pve[a-z]+|ha-manager) .*)/.exec(line) ?? [];
			return call === undefined ? [] : [parseCall(node, call, proxmoxVersion(network))];
		});
}

/** What `import` would be given: the exported files, /etc/pve, and the output of commands. The guests are made as the design has them. */
export function clusterAfter(done: Exported): {name: string; text: string}[] {
	const {network, files, blocks} = done;
	const calls = callsOf(done);
	const named = (prefix: string) => calls.filter(({command}) => command.startsWith(prefix));
	const sections = (
		prefix: string,
		head: (call: Call) => string,
		more?: (call: Call) => Record<string, string | undefined>,
	) =>
		named(prefix)
			.map(
				call =>
					`${head(call)}\n${Object.entries({...call.options, ...more?.(call)})
						.map(([key, value]) => `\t${key} ${value}\n`)
						.join('')}\n`,
			)
			.join('');
	const typed = ({command, args}: Call) => `${command.split(' ').at(-1)}: ${args[0]}`;
	const first = network.cluster?.members[0]?.device;
	const [pool] = named('pveceph pool create');
	const scripts = blocks.map(({script}) => script.replaceAll('\\\n', '')).join('\n');
	const shared = {
		'etc/pve/storage.cfg':
			`zfspool: local-zfs\n\tpool rpool/data\n\tcontent images,rootdir\n\n${sections('pvesm add', typed)}` +
			`${network.workload.drbd.map(({name}) => `drbd: ${name}\n\tcontent images\n\n`).join('')}${
				pool ? `rbd: ${pool.args[0]}\n\tpool ${pool.args[0]}\n\tcontent rootdir,images\n` : ''
			}`,
		'etc/pve/replication.cfg': sections(
			'pvesr',
			({args}) => `local: ${args[0]}`,
			({args, node}) => ({target: args[1], source: node}),
		),
		'etc/pve/ha/resources.cfg': sections(
			'ha-manager add',
			({args}) => `${args[0]?.replace(':', ': ')}`,
			() => ({state: 'started'}),
		),
		'etc/pve/ha/groups.cfg': sections('ha-manager groupadd', ({args}) => `group: ${args[0]}`),
		'etc/pve/ha/rules.cfg': sections('ha-manager rules add', typed),
		'etc/pve/datacenter.cfg': named('pvesh')
			.flatMap(({options}) => Object.entries(options).map(([key, value]) => `${key}: ${value}\n`))
			.join(''),
		...cephFiles(calls),
		'resources.txt': serversWithoutHbas(network)
			.map(({id, resources}) =>
				resources
					? `- maxcpu: ${resources.cpuCores}\n  maxmem: ${resources.memoryBytes}\n  node: ${id}\n`
					: '',
			)
			.join(''),
		'gluster.txt': glusterInfo(scripts),
		...Object.fromEntries(
			guestsOf(network).map(({name, vmid, server, storage, cpuCores, memoryBytes, diskBytes}) => [
				`etc/pve/nodes/${server}/qemu-server/${vmid}.conf`,
				`name: ${name}\ncores: ${cpuCores}\nmemory: ${memoryBytes / 2 ** 20}\n` +
					`scsi0: ${storage === 'local' ? 'local-zfs' : storageId(network, storage)}:vm-` +
					`${vmid}-disk-0,size=${Math.floor(diskBytes / 2 ** 20)}M\n`,
			]),
		),
	};
	const memberFiles = (network.cluster?.members ?? []).flatMap(({device}) => [
		[`${device}/pveversion.txt`, `pve-manager/${proxmoxVersion(network)}.2.1/0a1b2c3d\n`],
		[
			`${device}/sessions.txt`,
			[...scripts.matchAll(/node -p (\S+) --login/g)]
				.map(([, portal], at) => `tcp: [${at + 1}] ${portal}:3260,1 /filled (non-flash)\n`)
				.join(''),
		],
	]);
	const neighbours = new Map<string, string>();
	for (const {heading, node, nic} of portRows(done.runbook)) {
		const name = `${node}/lldpctl.txt`;
		neighbours.set(name, `${neighbours.get(name) ?? ''}lldp.${nic}.chassis.name=${heading}\n`);
	}
	return [
		...files.map(({path, text}) => [path, text]),
		...Object.entries(shared).map(([path, text]) => [`${first}/${path}`, text]),
		...memberFiles,
		...neighbours,
	].flatMap(([name = '', text = '']) => (text === '' ? [] : [{name, text}]));
}

function cephFiles(calls: Call[]): Record<string, string> {
	const named = (name: string) => calls.filter(({command}) => command === `pveceph ${name}`);
	const [[init], [pool]] = [named('init'), named('pool create')];
	const [monitors, osds] = [named('mon create'), named('osd create')];
	if (init === undefined) return {};
	return {
		'etc/pve/ceph.conf':
			`[global]\n\tpublic_network = ${init.options['network']}\n` +
			`\tcluster_network = ${init.options['cluster-network'] ?? init.options['network']}\n\tmon_host = ` +
			`${monitors.map(({options}) => options['mon-address']).join(' ')}\n${monitors
				.map(({node, options}) => `[mon.${node}]\n\tpublic_addr = ${options['mon-address']}\n`)
				.join('')}`,
		'osds.txt':
			'ID CLASS WEIGHT TYPE NAME ' +
			`STATUS\n${osds.map(({node}, id) => `${osds[id - 1]?.node === node ? '' : `-${id + 2} 1 host ${node}\n`}${id} ssd 1 osd.${id} up\n`).join('')}`,
		'pools.txt': `pool 2 '${pool?.args[0]}' replicated size ${pool?.options['size']} min_size ${pool?.options['min_size']}\n`,
	};
}

const portRows = (runbook: string) =>
	runbook.split(/^### /m).flatMap(part =>
		[...part.matchAll(/^\| \S+ +\| (\S+) (eth\d+) /gm)].map(([, node, nic]) => ({
			heading: part.split('\n')[0],
			node,
			nic,
		})),
	);

function glusterInfo(scripts: string): string {
	const [, name, count, bricks = ''] = /volume create (\S+) replica (\d+) (.*)/.exec(scripts) ?? [];
	const options = [...scripts.matchAll(/gluster volume set \S+ (\S+) (\S+)/g)];
	return name === undefined
		? ''
		: [
				`Volume Name: ${name}`,
				'Type: Replicate',
				'Status: Started',
				`Number of Bricks: 1 x ${count} = ${count}`,
				'Bricks:',
				...bricks
					.trim()
					.split(/\s+/)
					.map((brick, at) => `Brick${at + 1}: ${brick}`),
				'Options Reconfigured:',
				...options.map(([, key, value]) => `${key}: ${value}`),
				'',
			].join('\n');
}
