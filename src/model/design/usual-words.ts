/** Common synonyms for a design's keys and values. Each is written in lower case, without dashes or underscores. */

/**
 * The words that people write in place of each key or value. A word counts only where that key or value is valid, so
 * it may stand for several.
 */
const USUAL_WORDS: Readonly<Record<string, string>> = {
	// The sections.
	servers: 'nodes hosts machines hypervisors',
	services: 'vms guests containers cts lxcs workloads virtualmachines',
	cables: 'links connections wiring cabling wires',
	sites: 'rooms locations datacenters racks',
	arrays: 'san sans',
	overlays: 'vpn vpns tunnels',
	stack: 'cluster software platform',
	schemaVersion: 'version',
	title: 'description comment label model',
	price: 'cost',
	place: 'city town location region datacenter coordinates',
	// Servers and their interfaces.
	interfaces: 'nics ifaces ports network networks cards adapters',
	resources: 'hardware specs',
	site: 'room location datacenter rack',
	cpuCores: 'cpu cpus cores vcpu vcpus',
	memory: 'ram mem',
	disk: 'disksize size',
	kind: 'type',
	role: 'type',
	ports: 'slaves members bondslaves bridgeports interfaces nics port',
	mode: 'bondmode',
	address: 'ip cidr ipv4 ipv6 addr ipaddress',
	gateway: 'gw',
	of: 'parent rawdevice vlanrawdevice',
	tag: 'vlan vlanid vid id',
	spanningTree: 'stp',
	mlag: 'vpc mclag vlt peer',
	// Cables.
	rate: 'speed bandwidth',
	oneWayDelay: 'latency delay',
	length: 'distance',
	medium: 'media type kind',
	ends: 'between endpoints connects',
	loss: 'packetloss',
	lag: 'lacp bond portchannel trunk',
	// Guests and the cluster.
	highlyAvailable: 'ha hamanaged highavailability',
	server: 'node host on',
	network: 'bridge',
	vmid: 'id',
	apartFrom: 'antiaffinity',
	togetherWith: 'affinity',
	every: 'schedule interval',
	to: 'target targets',
	over: 'interface interfaces network via publicnetwork',
	monitors: 'mons mon',
	members: 'peers nodes servers hosts',
	bricks: 'nodes servers hosts',
	initiators: 'nodes hosts clients',
	clients: 'nodes hosts',
	size: 'replicas copies',
	links: 'rings',
	preset: 'type kind version',
	// Values.
	'802.3ad': 'lacp 4',
	'active-backup': 'failover activepassive 1',
	card: 'ethernet nic physical eth',
	bond: 'lag lacp team',
	arbiter: 'qdevice witness qnetd tiebreaker',
	member: 'node hypervisor',
	bystander: 'nas storage backup',
	container: 'lxc ct',
	'rhel-ha': 'pacemaker',
	vm: 'qemu kvm',
	'proxmox-ve-9': 'proxmox pve proxmoxve pve9 proxmox9',
	'proxmox-ve-8': 'pve8 proxmox8',
	'proxmox-ve-7': 'pve7 proxmox7',
};

export const plainWord = (word: string): string => word.toLowerCase().replaceAll(/[-_ ]/g, '');

/** The valid word for which `word` is a usual synonym. */
export const findWordForSynonym = (word: string, valid: readonly string[]): string | undefined =>
	Object.keys(USUAL_WORDS).find(
		key => valid.includes(key) && USUAL_WORDS[key]?.split(' ').includes(plainWord(word)) === true,
	);
