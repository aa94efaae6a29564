/** Servers of the design that are guests of others. */
import type {DeviceId} from '../../../core/ids.ts';
import {entryAt, reportMistake, type Compilation} from './compilation.ts';
import type {DraftDevices} from './draft.types.ts';
import {resolveServers} from './ends.ts';

export function compileGuestMachine(
	compilation: Compilation,
	devices: DraftDevices,
	name: string,
): DeviceId | null {
	const guests = compilation.spec.services ?? {};
	const {machine, server = ''} = entryAt(guests, name) ?? {};
	if (machine === undefined) {
		return null;
	}
	const path = ['services', name, 'machine'];
	const guestOf = (device: string) =>
		Object.entries(guests).find(([, spec]) => spec.machine === device);
	const [first = name] = guestOf(machine) ?? [];
	if (first !== name) {
		reportMistake(compilation, path, {
			code: 'machine-twice',
			message: `\`${machine}\` is already the guest \`${first}\`.`,
			remedy: 'Give each such guest an entry of its own under `servers`.',
		});
	}
	if (hostsOf(server, host => guestOf(host)?.[1].server).has(machine)) {
		reportMistake(compilation, path, {
			code: 'machine-inside-itself',
			message: `\`${machine}\` would run inside itself.`,
			remedy: '`server` names the host, and `machine` the guest’s own entry under `servers`.',
		});
	}
	return resolveServers(compilation, devices, {names: machine, path})[0]?.id ?? null;
}

/** The server, and all that it runs inside. */
function hostsOf(
	server: string,
	hostOf: (guest: string) => string | undefined,
): ReadonlySet<string> {
	const hosts = new Set([server]);
	for (const host of hosts) {
		hosts.add(hostOf(host) ?? host);
	}
	return hosts;
}
