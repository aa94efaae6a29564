/** The longest cluster name that Proxmox VE accepts (pve-cluster, API2/ClusterConfig.pm). */
const PROXMOX_NAME_MAX = 15;

/** Returns a cluster name that Proxmox VE accepts. A long one is cut after a word if four characters remain, and loses a last word such as `and`. */
export function proxmoxName(name: string): string {
	const hyphenated = name.replaceAll('_', '-');
	const cut = hyphenated.lastIndexOf('-', PROXMOX_NAME_MAX);
	const length = hyphenated.length <= PROXMOX_NAME_MAX || cut < 4 ? PROXMOX_NAME_MAX : cut;
	const short = hyphenated.slice(0, length).replace(/-+$/, '');
	return short === hyphenated ? short : short.replace(/(-(a|and|on|to|with))+$/, '');
}
