/** The files and the command of keepalived and ucarp, for the lab and for `export`, which also runs in a browser. */
import type {DaemonName} from '../../interface/effect.types.ts';
import {vrrpVersionFor} from '../../../model/network/queries/address-holders.ts';
import type {AddressHolder, FloatingAddress} from '../../../model/network/workload.types.ts';
import type {Words} from '../processes/exec.ts';
import {pidFileOf} from '../processes/pid-file.ts';

const FOLDER = '/etc/ringproof';

/** ucarp calls these with the interface, the address, and what `--xparam` says: the address with its prefix length. */
const UCARP_UP = '#!/bin/sh\nexec ip address replace "$3" dev "$1"\n';
const UCARP_DOWN = '#!/bin/sh\nexec ip address delete "$3" dev "$1"\n';

/**
 * The script that starts keepalived. `$1` gets the pid of the child process, which signals must reach. Old pid files
 * are removed, because keepalived refuses to start if any process has that pid.
 */
const START_KEEPALIVED =
	'rm -f "$1" "$1.parent" && exec keepalived -nlPR -f "$2" -p "$1.parent" -r "$1"';

export function addressFiles(address: FloatingAddress, holder: AddressHolder) {
	const path = `${FOLDER}/${address.name}`;
	return address.kind === 'ucarp'
		? [
				{path: `${path}.up`, content: UCARP_UP, mode: 0o755},
				{path: `${path}.down`, content: UCARP_DOWN, mode: 0o755},
			]
		: [{path: `${path}.conf`, content: keepalivedConf(address, holder), mode: 0o644}];
}

export function addressCommand(
	daemon: DaemonName,
	address: FloatingAddress,
	{port, address: holderAddress, advskew}: AddressHolder,
): Words {
	const path = `${FOLDER}/${address.name}`;
	if (address.kind === 'keepalived') {
		return ['sh', '-c', START_KEEPALIVED, 'sh', pidFileOf(daemon), `${path}.conf`];
	}
	return [
		'ucarp',
		`--interface=${port}`,
		`--srcip=${holderAddress}`,
		`--addr=${address.address}`,
		`--xparam=${address.address}/${address.prefixLength}`,
		`--vhid=${address.routerId}`,
		'--pass=ringproof',
		`--advbase=${address.intervalMs / 1000}`,
		`--advskew=${advskew}`,
		`--upscript=${path}.up`,
		`--downscript=${path}.down`,
		'--shutdown',
	];
}

function keepalivedConf(
	{name, address, prefixLength, routerId, intervalMs, unicast, holders}: FloatingAddress,
	{device, port, address: holderAddress, priority, tracked, probe}: AddressHolder,
): string {
	const peers = holders.filter(holder => holder.device !== device);
	const further = tracked.filter(name => name !== port);
	return [
		...(probe === null
			? []
			: [
					// Without this, `keepalived -t` refuses a file that runs a script.
					'global_defs {',
					'  enable_script_security',
					'  script_user root',
					'}',
					`vrrp_script ${name}_line {`,
					`  script "/usr/bin/ping -c 1 -W 1 -I ${probe.port} ${probe.address}"`,
					`  interval ${probe.intervalMs / 1000}`,
					`  fall ${probe.count}`,
					`  rise ${probe.count}`,
					'}',
				]),
		'vrrp_instance ' + name + ' {',
		`  version ${vrrpVersionFor(intervalMs)}`,
		'  state BACKUP',
		`  interface ${port}`,
		`  virtual_router_id ${routerId}`,
		`  priority ${priority}`,
		`  advert_int ${intervalMs / 1000}`,
		...(unicast
			? [
					`  unicast_src_ip ${holderAddress}`,
					'  unicast_peer {',
					...peers.map(peer => `    ${peer.address}`),
					'  }',
				]
			: []),
		...(further.length > 0
			? ['  track_interface {', ...further.map(name => `    ${name}`), '  }']
			: []),
		...(probe === null ? [] : ['  track_script {', `    ${name}_line`, '  }']),
		'  virtual_ipaddress {',
		`    ${address}/${prefixLength} dev ${port}`,
		'  }',
		'}',
		'',
	].join('\n');
}
