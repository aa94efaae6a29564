/** Servers on one switch, each with a guest. */
export function lanOf(count: number): string {
	const mapNames = (write: (name: string, number: number) => readonly [string, object]): object =>
		Object.fromEntries(
			Array.from({length: count}, (_, index) => write(`n${String(index + 1)}`, index + 1)),
		);
	return JSON.stringify({
		schemaVersion: 1,
		name: 'lan',
		title: 'A large cluster',
		switches: {sw: {}},
		servers: mapNames((name, number) => [
			name,
			{interfaces: {eth0: {address: `10.0.0.${String(number)}/24`}}},
		]),
		cables: mapNames(name => [`${name}-sw`, {ends: [`${name}.eth0`, 'sw']}]),
		services: mapNames((name, number) => [`vm${String(number)}`, {server: name}]),
		stack: {preset: 'proxmox-ve-9'},
	});
}
