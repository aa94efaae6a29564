/** FRR's integrated configuration, as vtysh writes it: what each interface speaks, and the routers behind that. */
import {uniq} from 'es-toolkit/array';
import type {Excerpt, Format, Option} from '../facts.types.ts';
import {namesOf} from '../named.ts';
import type {FrrConfig, FrrInterface} from '../routing.types.ts';
import {allIn, type Block, blocksOf, groupIn, hasLines, originOf, writtenLines} from './_lines.ts';
import {countOf} from './_options.ts';
import {canonical} from '../addresses.ts';

const ROUTES = /^(interface|router|vrf|ip(v6)? route)\b/;

const TITLE =
	/^(interface|router|vrf|route-map|line|segment-routing|key chain|ip prefix-list)\b ?(\S*)/;

export const frrConfFormat: Format = {
	name: 'frr.conf',
	command: /^(cat \S*\/frr\.conf|vtysh .*running-config.*)$/,
	starts: /^(frr (version|defaults) \S+)$/,
	identity: () => ['frr'],
	isLike: hasLines(/^(frr (version|defaults) \S|router (openfabric|ospf6?|bgp|isis)\b)/),
	keys: {
		of: optionsIn,
		used: `interface router.(openfabric|ospf)* ip(v6)?.(address|router*) network passive-interface=(?!default)*
			(no.)?(ip(v6)?.ospf6?|openfabric).(area|passive|hello-*|dead-interval=[0-9]+)`,
		// Identities, authentication, filters, and timers for flooding.
		irrelevant: `frr hostname domainname (no.)?service log* debug agentx password enable line exit* end description net (ospf6?.)?router-id *-password key
			(ip(v6)?.ospf6?|openfabric).(network|[cp]snp-*|authentication*|message-digest*|password|mtu-ignore) lsp-* max-lsp* fabric-tier
			(no.)?ip(v6)?.(forwarding|nd|nht|protocol|prefix-list|access-list) redistribute=connected* access-list route-map`,
	},
	read: excerpt => {
		const lines = writtenLines(excerpt).map(({text, from}) => ({
			text: text.replace(/^ipv6 ospf6 /, 'ip ospf ').replace(/\s+[#!].*/, ''),
			from,
		}));
		// The file that the package installs routes nothing.
		if (!lines.some(({text}) => ROUTES.test(text))) return {};
		const blocks = blocksOf(lines, TITLE);
		return {
			frr: [{...configOf(blocks), from: originOf(excerpt)}],
			loopbacks: ofKind(blocks, 'interface')
				.filter(({name}) => name === 'lo')
				.flatMap(({text, from}) =>
					allIn(text, /^ip(?:v6)? address (\S+)/gm)
						.flatMap(address => canonical(address) ?? [])
						.map(value => ({value, from})),
				),
		};
	},
};

/** A key has all the words before its value, as in `ip ospf area`. A block that is not read, such as `router bgp`, counts by its title alone. */
function optionsIn(excerpt: Excerpt): readonly Option[] {
	let isRead = true;
	return writtenLines(excerpt).flatMap(({text, from}) => {
		const [, key = '', value = ''] =
			/^((?:(?:no|ip|ipv6|ospf6?|openfabric|router) )*[^\s]*)\s*(.*)$/.exec(
				text.replace(/(?<=ospf|openfabric) \d+\b|\s+[#!].*/g, ''),
			) ?? [];
		const isTitle = TITLE.test(text) || /^ip(v6)? route /.test(text);
		if (isTitle) isRead = /^(interface|ip|router (openfabric|ospf))/.test(text);
		return (isTitle || isRead) && !text.startsWith('!') ? {key, value, from} : [];
	});
}

const ofKind = (blocks: readonly Block[], wanted: string) =>
	blocks.flatMap(({groups: [kind, name = ''], text, from}) =>
		kind === wanted && name !== '' ? {name, text, from} : [],
	);

function configOf(blocks: readonly Block[]): FrrConfig {
	const routers = ofKind(blocks, 'router');
	const ospf = routers.flatMap(({name, text}) => (name === 'ospf' ? text : [])).join('\n');
	const passive = allIn(ospf, /^passive-interface (\S+)/gm);
	return {
		protocols: uniq(namesOf(routers)),
		ospfNetworks: allIn(ospf, /^network (\S+) area/gm),
		interfaces: ofKind(blocks, 'interface').map(({name, text}) =>
			interfaceOf(name, text, passive.includes(name)),
		),
	};
}

function interfaceOf(name: string, text: string, isPassive: boolean): FrrInterface {
	const numberOf = (option: string): number | null =>
		countOf(groupIn(text, new RegExp(`^${option} (.*)`, 'm')));
	return {
		name,
		protocol: /^ip(v6)? router openfabric\b/m.test(text)
			? 'openfabric'
			: /^ip ospf (\d+ )?area\b/m.test(text)
				? 'ospf'
				: null,
		isPassive: isPassive || /^(openfabric|ip ospf) passive\b/m.test(text),
		helloSeconds: numberOf('openfabric hello-interval') ?? numberOf('ip ospf hello-interval'),
		helloMultiplier: numberOf('openfabric hello-multiplier'),
		deadSeconds: numberOf('ip ospf dead-interval'),
	};
}
