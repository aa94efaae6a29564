/** Reads tinc.conf(5) and the files in `hosts/`. The keys that follow the options are not read. */
import type {Format, Keys} from '../facts.types.ts';
import {emptyTunnel, peerOf} from './_interface.ts';
import {hasLines} from './_lines.ts';
import {
	baseName,
	countOf,
	firstOf,
	folderOf,
	iniOptions,
	iniSections,
	optionMap,
	optionValuesOf,
	wordsAt,
} from './_options.ts';

/** tinc takes the options of a host file in tinc.conf too. */
const KEYS: Keys = {
	of: iniOptions,
	used: 'name mode interface (bindto)?address port connectto ping(interval|timeout)',
	irrelevant: `device(type)? addressfamily autoconnect cipher digest maclength compression keyexpire processpriority localdiscovery pmtu* clampmss
		*keyfile *publickey subnet maxtimeout broadcast=mst forwarding=internal (strictsubnets|tunnelserver|tcponly|indirectdata)=no`,
};

export const tincConf: Format = {
	name: 'tinc.conf',
	command: /^cat \S*\/tinc\/\S+\/tinc\.conf$/,
	isLike: (lines, path) =>
		baseName(path) === 'tinc.conf' || hasLines(/^\s*ConnectTo\s*=/i, /^\s*Name\s*=/i)(lines),
	keys: KEYS,
	read: excerpt => {
		const [{options, from}] = iniSections(excerpt);
		if (firstOf(options, 'name') === null) {
			return {};
		}
		const folder = folderOf(excerpt.path);
		const network = baseName(folder);
		const tunnel = {
			...emptyTunnel('tinc', network || 'tinc'),
			device: firstOf(options, 'interface') ?? (network || null),
			local: wordsAt(options, 'bindtoaddress')[0] ?? null,
			port: countOf(firstOf(options, 'port')),
			peers: optionValuesOf(options, 'connectto').map(name => peerOf({name})),
			// The first value of an option counts.
			options: optionMap(options.toReversed()),
			script: `${folder}/tinc-up`,
			from,
		};
		return {tunnels: [tunnel]};
	},
};

export const tincHost: Format = {
	name: 'tinc host',
	command: /^cat \S*\/tinc\/\S+\/hosts\/\S+$/,
	isLike: (lines, path) =>
		/(^|\/)hosts\/[^/]+$/.test(path) &&
		hasLines(/^(\s*(Address|Subnet|Ed25519PublicKey)\s*=|-----BEGIN RSA PUBLIC)/i)(lines),
	keys: KEYS,
	read: excerpt => {
		const [{options, from}] = iniSections(excerpt);
		const [address = null, port] = wordsAt(options, 'address');
		const host = {
			from,
			folder: folderOf(folderOf(excerpt.path)),
			name: baseName(excerpt.path),
			address,
			port: countOf(port ?? firstOf(options, 'port')),
		};
		return {tincHosts: [host]};
	},
};
