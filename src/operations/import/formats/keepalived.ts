/** Reads the VRRP instances of keepalived.conf(5). The passwords under `authentication` are never read. */
import {isIpv6} from '../../../core/address-family.ts';
import type {Excerpt, Format, Option, Origin, VrrpInstance} from '../facts.types.ts';
import {oneOf} from '../stated.ts';
import {hasLines, originOf, wordsOf, writtenLines} from './_lines.ts';
import {countOf} from './_options.ts';

type Block = {
	/** The words before the opening brace, such as `vrrp_instance VI_1`. */
	readonly words: readonly string[];
	readonly from: Origin;
	/** The lines directly inside the block, each split into words. */
	readonly lines: (readonly string[])[];
	readonly blocks: Block[];
};

export const keepalived: Format = {
	name: 'keepalived.conf',
	command: /^cat \S*keepalived\S*\.conf$/,
	isLike: hasLines(/^\s*vrrp_(instance|sync_group)\b/),
	keys: {
		of: optionsIn,
		used: `global_defs vrrp_(instance|script|version|strict) version interface virtual_(router_id|ipaddress) priority advert_int unicast_*
			track_(interface|script) authentication script`,
		// A script watches a program on the address's holder, and no scenario fails such a program alone.
		irrelevant: `state mcast_src_ip notif* smtp_* (vrrp_)?(garp|gna)_* debug router_id script_user enable_* max_auto_priority lvs_*
			vrrp_(skip_check_adv_addr|mcast_group*|iptables|priority|no_swap) dynamic_interfaces interval timeout weight rise fall user init_fail`,
	},
	read: excerpt => {
		const {blocks} = nestedBlocksOf(excerpt);
		const instances = blocks.filter(({words: [kind]}) => kind === 'vrrp_instance');
		return {vrrp: instances.map(block => ({...instanceOf(block, blocks), from: block.from}))};
	},
};

/** Lists the blocks, and the keys of those that are read. Any other line outside the blocks than `include` is prose around a paste. */
function optionsIn(excerpt: Excerpt): readonly Option[] {
	const root = nestedBlocksOf(excerpt);
	const read = root.blocks.filter(({words: [kind = '']}) =>
		/^(global_defs|vrrp_(instance|script))$/.test(kind),
	);
	return [{...root, lines: root.lines.filter(([key]) => key === 'include')}, ...read]
		.flatMap(({lines, blocks, from}) => [...blocks, ...lines.map(words => ({words, from}))])
		.map(({words: [key = '', value = 'on'], from}) => ({key, value, from}));
}

/** Parses the file into nested blocks. An opening brace may end a line or stand on its own line. */
function nestedBlocksOf(excerpt: Excerpt): Block {
	const root = open([], originOf(excerpt));
	const path = [root];
	for (const {text, from} of writtenLines(excerpt)) {
		// `!` begins a comment too. A brace within quotes or a password opens no block.
		const words = text
			.replace(/[#!].*$/, '')
			.replace(/".*"|\bauth_pass\s+\S*[^\s}]/, part => part.replaceAll(/[{}]/g, ''))
			.replaceAll(/([{}])/g, '\n$1\n');
		for (const part of words.split('\n').map(wordsOf)) {
			const at = path.at(-1) ?? root;
			const [word = ''] = part;
			if (word === '{') {
				const next = open(at.lines.pop() ?? [], from);
				at.blocks.push(next);
				path.push(next);
			} else if (word === '}') {
				if (path.length > 1) path.pop();
			} else if (word !== '') {
				at.lines.push(part);
			}
		}
	}
	return root;
}

const open = (words: readonly string[], from: Origin): Block => ({
	words,
	from,
	lines: [],
	blocks: [],
});

/** Returns the interface of a `vrrp_script` that runs `ping -I`. */
function pingedThrough(script: string, top: readonly Block[]): readonly string[] {
	const block = top.find(({words: [kind, name]}) => kind === 'vrrp_script' && name === script);
	const command = block?.lines.find(([key]) => key === 'script') ?? [];
	const at = command.indexOf('-I');
	return at !== -1 && /\bping$/.test(command[1] ?? '') ? command.slice(at + 1, at + 2) : [];
}

const wordIn = (lines: Block['lines'], key: string): string | null =>
	lines.find(([name]) => name === key)?.[1] ?? null;

const linesIn = (blocks: readonly Block[], key: string): Block['lines'] =>
	blocks.filter(block => block.words[0] === key).flatMap(block => block.lines);

/**
 * IPv6 defaults to version 3. keepalived ignores the authentication in version 3, in strict mode and without a password
 * (vrrp.c, vrrp_complete_instance).
 */
function protocolOf(
	{lines, blocks}: Block,
	top: readonly Block[],
): Pick<VrrpInstance, 'version' | 'authType'> {
	const globals = linesIn(top, 'global_defs');
	const [[address = ''] = []] = linesIn(blocks, 'virtual_ipaddress');
	const usual = isIpv6(address) ? 3 : (countOf(wordIn(globals, 'vrrp_version')) ?? 2);
	const version = countOf(wordIn(lines, 'version')) ?? usual;
	const authentication = linesIn(blocks, 'authentication');
	const isIgnored =
		version === 3 ||
		globals.some(([key]) => key === 'vrrp_strict') ||
		!authentication.flat().includes('auth_pass');
	// Only the known types are returned, so that no word of a password can be.
	const authType = oneOf(['PASS', 'AH'], wordIn(authentication, 'auth_type')) ?? null;
	return {version, authType: isIgnored ? null : authType};
}

function instanceOf(block: Block, top: readonly Block[]): VrrpInstance {
	const {words, lines, blocks} = block;
	const word = (key: string): string | null => wordIn(lines, key);
	const within = (key: string): Block['lines'] => linesIn(blocks, key);
	const interval = Number(word('advert_int') ?? 1);
	return {
		name: words[1] ?? 'vrrp',
		device: word('interface'),
		routerId: countOf(word('virtual_router_id')),
		priority: countOf(word('priority')),
		intervalSeconds: interval > 0 ? interval : 1,
		...protocolOf(block, top),
		addresses: within('virtual_ipaddress').flatMap(([address, ...rest]) =>
			address === undefined || !/^[^=]*[.:][^=]*$/.test(address)
				? []
				: [{address, device: /\bdev (\S+)/.exec(rest.join(' '))?.[1] ?? null}],
		),
		isUnicast: within('unicast_peer').length > 0,
		tracked: within('track_interface').flatMap(([name]) => name ?? []),
		probed: within('track_script').flatMap(([name = '']) => pingedThrough(name, top)),
	};
}
