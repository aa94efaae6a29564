/** Compiles the design's `hosts`: the address to which /etc/hosts or the DNS resolves each listed name on each server. `except` overrides it for one. */
import type {DocumentPath} from '../../../core/places.ts';
import type {ResolvedName} from '../network.types.ts';
import {parseAddress} from '../subnet.ts';
import {isKnown, entryAt, reportMistake, type Compilation} from './compilation.ts';
import type {DraftDevices} from './draft.types.ts';
import {draftServers} from './drafts.ts';

export function compileNames(
	compilation: Compilation,
	devices: DraftDevices,
): readonly ResolvedName[] {
	const servers = draftServers(devices).map(({id}) => id);

	const isServer = (name: string, path: DocumentPath): boolean =>
		isKnown(compilation, {name, path, what: 'a server', candidates: servers, part: 'key'});
	return Object.entries(compilation.spec.hosts ?? {}).flatMap(([name, {address, except = {}}]) => {
		const path = ['hosts', name];
		const everywhere = canonical(compilation, address, [...path, 'address']);
		const exceptions = Object.fromEntries(
			Object.entries(except)
				.filter(([at]) => isServer(at, [...path, 'except', at]))
				.map(([at, text]) => [at, canonical(compilation, text, [...path, 'except', at])]),
		);
		const named = isServer(name, path) ? servers.find(id => id === name) : undefined;
		return named === undefined
			? []
			: servers.map(at => ({name: named, at, address: entryAt(exceptions, at) ?? everywhere}));
	});
}

/** Returns an address in its canonical form. A text that is no address is reported and returned unchanged. */
function canonical(compilation: Compilation, text: string, path: DocumentPath): string {
	const parsed = parseAddress(text, 'host');
	if (parsed === null) {
		reportMistake(compilation, path, {
			code: 'address-invalid',
			message: `\`${text}\` is not an IP address.`,
			remedy: 'Write an address without a prefix length, such as `10.1.0.1`.',
		});
	}
	return parsed?.address ?? text;
}
