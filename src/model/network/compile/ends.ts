/** Resolves the server, port and address that each of a stack's daemons uses. */
import type {DocumentPath} from '../../../core/places.ts';
import {isHba} from '../queries/hbas.ts';
import {pathAddresses} from '../queries/lookup.ts';
import type {StackEnd} from '../workload.types.ts';
import {
	isKnown,
	isAlreadyReported,
	entryAt,
	reportMistake,
	type Compilation,
} from './compilation.ts';
import type {DraftDevices, DraftServer} from './draft.types.ts';

export type OverSpec = string | Readonly<Record<string, string>>;

export type EndsOf = {
	readonly names: readonly string[];
	/** The document path of the names, which may be a list, the keys of a mapping, or a single name. */
	readonly path: DocumentPath;
	readonly form: 'list' | 'keys' | 'single';
	readonly over: OverSpec;
	readonly overPath: DocumentPath;
};

/** Resolves names to servers without duplicates, and reports unknown names. */
export function resolveServers(
	compilation: Compilation,
	devices: DraftDevices,
	{names, path, form}: Pick<EndsOf, 'names' | 'path' | 'form'>,
): readonly DraftServer[] {
	const candidates = [...devices.values()].filter(({kind}) => kind === 'server');
	const seen = new Set<string>();
	return names.flatMap((name, index) => {
		const at = {list: [...path, index], keys: [...path, name], single: path}[form];
		const part = form === 'keys' ? 'key' : 'value';
		const known = isKnown(compilation, {
			name,
			path: at,
			what: 'a server',
			part,
			candidates: candidates.map(({id}) => String(id)),
		});
		const server = devices.get(name);
		if (!known || server?.kind !== 'server') {
			return [];
		}
		if (seen.has(name)) {
			reportMistake(compilation, at, {
				code: 'duplicate-member',
				message: `\`${name}\` is listed twice.`,
				remedy: 'Name each server once.',
			});
			return [];
		}
		seen.add(name);
		return [server];
	});
}

export function resolveEnds(
	compilation: Compilation,
	devices: DraftDevices,
	wanted: EndsOf,
): readonly StackEnd[] {
	return resolveServers(compilation, devices, wanted).flatMap(
		server => endOf(compilation, server, wanted) ?? [],
	);
}

/** Returns the server's address on that overlay or interface, or `null` if it has none. */
export function findEnd(server: DraftServer, over: OverSpec): StackEnd | null {
	const name = typeof over === 'string' ? over : entryAt(over, server.id);
	const port = server.ports.find(({overlay}) => overlay === name);
	const found = port ?? server.ports.find(candidate => candidate.name === name);
	const [address] = found?.addresses ?? [];
	return found === undefined || address === undefined
		? null
		: {device: server.id, port: found.name, address: address.address};
}

function endOf(
	compilation: Compilation,
	server: DraftServer,
	{over, overPath}: EndsOf,
): StackEnd | null {
	const name = typeof over === 'string' ? over : entryAt(over, server.id);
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
				`Name an overlay that \`${server.id}\` is part of, or one of its interfaces with an address: ${addressed(server)}. ` +
				'If the names differ, give one for each server: `over: {pve1..3: vmbr0, nas: eth0}`.',
		});
	}
	return null;
}

/** Returns the server's HBA that `over` names. If there is none, it reports that and returns `null`. */
export function hbaEnd(
	compilation: Compilation,
	server: DraftServer,
	{over, overPath}: Pick<EndsOf, 'over' | 'overPath'>,
): StackEnd | null {
	const name = typeof over === 'string' ? over : entryAt(over, server.id);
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
			remedy: `Name one of its interfaces with \`kind: hba\`: ${hbas.map(({port}) => port).join(', ') || 'it has none'}.`,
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

function addressed(server: DraftServer): string {
	const names = addressedEnds(server).map(({port}) => port);
	return names.length === 0 ? 'it has none' : names.join(', ');
}
