/** The addresses of exported interfaces files, and those that Proxmox VE keeps when it saves a network change. */

function linesOf(text: string) {
	let [name, family] = ['', ''];
	return text.split('\n').map(line => {
		const [key = '', value = '', third = ''] = line.trim().split(/\s+/);
		if (key === 'iface') [name, family] = [value, third];
		return {line, name, slot: /^(address|gateway)$/.test(key) ? `${name} ${family} ${key}` : null};
	});
}

/** Only the last `address` and `gateway` of each name and family remain (pve-common 9.2.1, Network/Interfaces.pm). */
export const afterSave = (text: string): string =>
	linesOf(text)
		.filter(
			({slot}, index, all) =>
				slot === null || all.findLastIndex(other => other.slot === slot) === index,
		)
		.map(({line}) => line)
		.join('\n');

/** Returns lines such as `n1 vmbr0 address 10.0.0.1/24`. An alias counts as its interface. */
export const addressesIn = (
	files: readonly {readonly path: string; readonly text: string}[],
): readonly string[] =>
	files
		.filter(({path}) => path.includes('/etc/network/'))
		.flatMap(({path, text}) =>
			linesOf(text)
				.filter(({slot}) => slot !== null)
				.map(({line, name}) => [path.split('/')[0], name.split(':')[0], line.trim()].join(' ')),
		)
		.toSorted();
