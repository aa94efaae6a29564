/** Keeps set-up from harming a machine that runs guests. `root` is the file system to look at. */
import {existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {say, SetupError} from './shell.mjs';

const MARKERS = {
	'usr/bin/pveversion': 'a Proxmox VE node',
	'etc/pve': 'a Proxmox VE node',
	'etc/xensource-inventory': 'a XenServer or XCP-ng host',
	'etc/vdsm': 'an oVirt host',
};

/** The bridges that Docker makes. A network of the user's has the first twelve digits of its id. */
const DOCKER_BRIDGE = /^(docker\d+|docker_gwbridge|br-[\da-f]{12})$/;

/** The NAT bridges of libvirt, LXC, LXD, Incus, Multipass, Podman and CNI, as on workstations. They bring forwarding rules of their own. */
const NAT_BRIDGE = /^((vir|lxc|lxd|incus|mpqemu)br|(cni-)?podman|cni)\d+$/;

/** A NIC, or a bond or VLAN of NICs. Such a port puts a bridge's guests on the LAN, whatever the bridge is called. */
const UPLINK = /^(en|eth|em\d|wl|nic|bond|team|vlan)/;

/**
 * By default Docker turns forwarding on and sets the FORWARD policy to DROP (moby, libnetwork/drivers/bridge/
 * setup_ip_forwarding.go). Labs use none of its networking.
 */
const NO_NETWORKING = {
	iptables: false,
	ip6tables: false,
	'ip-forward': false,
	'ip-masq': false,
	bridge: 'none',
};

/** The daemons that give a hypervisor away where its files cannot be seen. */
const DAEMONS = {
	pmxcfs: 'a Proxmox VE node',
	pvestatd: 'a Proxmox VE node',
	xapi: 'a XenServer or XCP-ng host',
	vdsmd: 'an oVirt host',
};

/**
 * @param {{processes: string[], bridgePorts: string[]}} signs the names of a machine's processes, and paths that end with BRIDGE/brif/PORT,
 *     or with ovs-system/lower_PORT for Open vSwitch
 * @returns {string | undefined} what kind of hypervisor that machine is
 */
export function hypervisorOf({processes, bridgePorts}) {
	const daemon = Object.keys(DAEMONS).find(name => processes.includes(name));
	if (daemon !== undefined) return DAEMONS[daemon];
	// Any port counts: guests that are off have none, and the ports of containers have no names of their own.
	const [bridge] =
		bridgePorts
			.map(path => path.replace('/brif/', '/').split('/').slice(-2))
			.find(
				([name, port]) => UPLINK.test(port) || !(DOCKER_BRIDGE.test(name) || NAT_BRIDGE.test(name)),
			) ?? [];
	return bridge === undefined ? undefined : `a host that may have guests on ${bridge}`;
}

/** What the names of a hypervisor's kernel and system contain. */
const SYSTEMS = {
	'-pve': 'a Proxmox VE node',
	'XCP-ng': 'a XenServer or XCP-ng host',
	XenServer: 'a XenServer or XCP-ng host',
	oVirt: 'an oVirt host',
};

/** @returns {string | undefined} what kind of hypervisor has a kernel or system of this name */
export const hypervisorNamed = name =>
	SYSTEMS[Object.keys(SYSTEMS).find(part => name.includes(part))];

/** @returns {string | undefined} what kind of hypervisor this machine is */
export function hypervisorKind(root = '/') {
	const marker = Object.keys(MARKERS).find(path => existsSync(join(root, path)));
	if (marker !== undefined) return MARKERS[marker];
	const list = path => (existsSync(join(root, path)) ? readdirSync(join(root, path)) : []);
	const bridgePorts = [
		...list('sys/class/net').flatMap(name =>
			list(`sys/class/net/${name}/brif`).map(port => `${name}/brif/${port}`),
		),
		...list('sys/class/net/ovs-system')
			.filter(entry => entry.startsWith('lower_'))
			.map(port => `ovs-system/${port}`),
	];
	return hypervisorOf({processes: [], bridgePorts});
}

/** @throws {SetupError} on a hypervisor, unless `onHypervisor` allows it */
export function refuseHypervisor({onHypervisor}, root = '/') {
	const kind = hypervisorKind(root);
	if (kind === undefined || onHypervisor) return;
	throw new SetupError(
		`this is ${kind}, so no live lab was set up: Docker's forwarding policy can cut off the guests, ` +
			`and a lab's real-time daemons compete with the host's own. Use a VM or another machine; the simulator is safe here`,
		{remedy: 'the same command with --on-hypervisor, if this machine runs nothing that matters'},
	);
}

/** On a hypervisor, turns Docker's networking off. Call it before the install, which starts the daemon. */
export function protectGuests(root = '/') {
	if (hypervisorKind(root) === undefined) return;
	const file = join(root, 'etc/docker/daemon.json');
	if (!existsSync(file)) {
		say(`writing ${file}: Docker is to leave firewall, forwarding and bridges alone`);
		mkdirSync(dirname(file), {recursive: true});
		writeFileSync(file, `${JSON.stringify(NO_NETWORKING, null, 2)}\n`, {flag: 'wx'});
	} else if (!hasNoNetworking(readFileSync(file, 'utf8'))) {
		throw new SetupError(`${file} lets Docker change this hypervisor's network`, {
			remedy: `editor ${file}, and add ${JSON.stringify(NO_NETWORKING)}`,
		});
	}
}

function hasNoNetworking(text) {
	try {
		const settings = JSON.parse(text);
		return Object.entries(NO_NETWORKING).every(([key, value]) => settings[key] === value);
	} catch {
		return false;
	}
}
