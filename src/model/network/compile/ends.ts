/** Resolves the server, port and address that each of a stack's daemons uses. */
import type {DocumentPath} from '../../../core/places.ts';
import {isHba} from '../queries/hbas.ts';
import {pathAddresses} from '../queries/lookup.ts';
import type {StackEnd} from '../workload.types.ts';
import {
	type Compilation,
	isAlreadyReported,
	isKnown,
	type Named,
	reportMistake,
} from './compilation.ts';
import type {DraftDevices, DraftPort, DraftServer} from './draft.types.ts';
import {isMapping} from '../../../core/ranges.ts';
import {portOn} from '../interface-choice.ts';
import {draftServers, portNamed} from './drafts.ts';

export type OverSpec = string | Readonly<Record<string, string>>;

/** Servers as a design names them at `path`: one name, a list, or the keys of a mapping. */
export type WrittenServers = {
	readonly names: string | readonly string[] | Readonly<Record<string, unknown>>;
	readonly path: DocumentPath;
};

/** A key such as `over`, with its path. */
export type WrittenOver = {readonly over: OverSpec; readonly path: DocumentPath};

type ListedName = Pick<Named, 'name' | 'path' | 'part'>;

export function listedNames({names, path}: WrittenServers): readonly ListedName[] {
	if (typeof names === 'string') {
		return [{name: names, path}];
	}
	return isMapping(names)
		? Object.keys(names).map(name => ({name, path: [...path, name], part: 'key'}))
		: names.map((name, index) => ({name, path: [...path, index]}));
}

/** Resolves names to servers without duplicates, and reports unknown names. */
export const resolveServers = (
	compilation: Compilation,
	devices: DraftDevices,
	written: WrittenServers,
): readonly DraftServer[] =>
	resolveListed(compilation, devices, listedNames(written)).map(({server}) => server);

/** Adds its server to each entry that names one for the first time, and reports the others. */
export function resolveListed<Entry extends ListedName>(
	compilation: Compilation,
	devices: DraftDevices,
	entries: readonly Entry[],
): readonly (Entry & {readonly server: DraftServer})[] {
	const candidates = draftServers(devices).map(({id}) => id);
	const seen = new Set<string>();
	return entries.flatMap(entry => {
		const {name, path} = entry;
		const server = devices.get(name);
		if (
			!isKnown(compilation, {...entry, what: 'a server', candidates}) ||
			server?.kind !== 'server'
		) {
			return [];
		}
		if (seen.has(name)) {
			reportMistake(compilation, path, {
				code: 'duplicate-member',
				message: `\`${name}\` is listed twice.`,
				remedy: 'Name each server once.',
			});
			return [];
		}
		seen.add(name);
		return {...entry, server};
	});
}

/** Returns each server's address on the network that `over` names, and reports those that have none. */
export const resolveEnds = (
	compilation: Compilation,
	servers: readonly DraftServer[],
	over: WrittenOver,
): readonly StackEnd[] => servers.flatMap(server => endOf(compilation, server, over) ?? []);

/** Returns the server's port in the overlay of this name, or else its interface of this name. */
export const portOver = (server: DraftServer, name: string | undefined): DraftPort | undefined =>
	server.ports.find(({overlay}) => overlay === name) ?? portNamed(server, name);

/** Returns the server's address on that overlay or interface, or `null` if it has none. */
export function findEnd(server: DraftServer, over: OverSpec): StackEnd | null {
	const found = portOver(server, portOn(over, server.id));
	const [address] = found?.addresses ?? [];
	return found === undefined || address === undefined
		? null
		: {device: server.id, port: found.name, address: address.address};
}

function endOf(
	compilation: Compilation,
	server: DraftServer,
	{over, path: overPath}: WrittenOver,
): StackEnd | null {
	const name = portOn(over, server.id);
	const path = typeof over === 'string' || name === undefined ? overPath : [...overPath, server.id];
	const end = findEnd(server, over);
	if (end !== null) {
		return end;
	}
	// Nothing is reported if the interface or the name already has an error.
	if (
		!isAlreadyReported(compilation, ['servers', server.id, 'interfaces']) &&
		!isAlreadyReported(compilation, path)
	) {
		reportMistake(compilation, path, {
			code: 'no-address-for-stack',
			message:
				name === undefined
					? `No interface is named for \`${server.id}\`.`
					: `\`${server.id}\` has no address on \`${name}\`.`,
			remedy:
				`Name an overlay that \`${server.id}\` is part of, or one of its interfaces with an address: ${portsText(addressedEnds(server))}. ` +
				'If the names differ, give one for each server: `over: {pve1..3: vmbr0, nas: eth0}`.',
		});
	}
	return null;
}

/** Returns the server's HBA that `over` names. If there is none, it reports that and returns `null`. */
export function hbaEnd(
	compilation: Compilation,
	server: DraftServer,
	{over, path: overPath}: WrittenOver,
): StackEnd | null {
	const name = portOn(over, server.id);
	const hbas = addressedEnds(server, {hbas: true});
	const end = hbas.find(({port}) => port === name);
	if (
		end === undefined &&
		!isAlreadyReported(compilation, server.path) &&
		!isAlreadyReported(compilation, overPath)
	) {
		reportMistake(compilation, overPath, {
			code: 'not-an-hba',
			message:
				name === undefined
					? `No HBA is named for \`${server.id}\`.`
					: `\`${server.id}\` has no HBA \`${name}\`.`,
			remedy: `Name one of its interfaces with \`kind: hba\`: ${portsText(hbas)}.`,
		});
	}
	return end ?? null;
}

/** Returns an end for each interface with an IP address, or for each HBA. */
export function addressedEnds({id, ports}: DraftServer, {hbas = false} = {}): readonly StackEnd[] {
	return ports
		.filter(port => isHba(port) === hbas)
		.flatMap(port =>
			pathAddresses(port)
				.slice(0, 1)
				.map(({address}) => ({device: id, port: port.name, address})),
		);
}

const portsText = (ends: readonly StackEnd[]): string =>
	ends.map(({port}) => port).join(', ') || 'it has none';
