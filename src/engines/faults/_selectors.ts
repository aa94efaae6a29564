/**
 * Selectors: how a scenario says what to break without knowing the design.
 *
 *   node:serveur1   one thing by its name
 *   serveur1        a node by its name alone, where nothing else can be meant
 *   node:pve1..3    several by a range, together; `each:node:pve1..3` gives each a run of its own
 *   each:cable      every cable, one run of the scenario for each
 *   all:uplink      every uplink, together in one run
 *   any-one-node    one of them, chosen by the seed
 *   minority        a group or a role, worked out from votes and roles
 */
import {invalid} from '../../core/errors.ts';
import {nearest, suggest} from '../../core/nearest.ts';
import type {Prng} from '../../core/prng.ts';
import {expandRanges} from '../../core/ranges.ts';
import {intersects} from '../../core/lists.ts';
import type {Device, Network} from '../../model/network/network.types.ts';
import {deviceOf, memberIds, serverIds} from '../../model/network/queries/lookup.ts';
import type {ContainerOnNode} from '../interface/containers.ts';
import {containersNamed, containerTarget} from './_containers.ts';
import {NAMED_TARGET_KINDS, type NamedTargetKind, targetsOfKind} from './_named-targets.ts';
import {linkCableTargets, ROLES} from './_roles.ts';
import type {Target} from './_target.types.ts';
import {ofKind} from '../../core/of-kind.ts';
import {endDevices} from '../../model/network/queries/cable-ends.ts';
import {unknownNameError} from './_unknown-name.ts';

const ANY_ONE = 'any-one-';

/** The names that reports and `requirements.accept` use for the same kinds of target. */
const REPORTED_KINDS: Readonly<Record<string, NamedTargetKind>> = {
	server: 'node',
	arbiter: 'node',
	'overlay-server': 'overlay',
};

const KINDS = [...NAMED_TARGET_KINDS, ...Object.keys(REPORTED_KINDS)].join('|');

const BARE_NAME = /^(?!any-one-)[A-Za-z0-9][A-Za-z0-9._-]*$/;

/** The pattern of all selectors, for the editors' schema. */
export const SELECTOR_PATTERN = new RegExp(
	`^((each:)?(${KINDS}):.+|(each|all):(${KINDS})|${ANY_ONE}(${KINDS})|ring:[0-7]|${Object.keys(ROLES).join('|')})$`,
);

/** The same where only nodes can be meant, so that a name or a range needs no `node:`. */
export const NODE_SELECTOR_PATTERN = new RegExp(`${SELECTOR_PATTERN.source}|${BARE_NAME.source}`);

export type SelectorContext = {
	readonly network: Network;
	readonly prng: Prng;
	readonly containers?: readonly ContainerOnNode[];
	/** Set where only servers can be meant: the other words that the caller takes there, for a suggestion. */
	readonly words?: readonly string[] | undefined;
};

/** A selector of a kind of target. Its `prefix` is `each:`, `all:`, `any-one-` or empty. */
type Parsed = {
	readonly prefix: string;
	readonly kind: NamedTargetKind;
	readonly name: string | undefined;
};

/** Whether a selector gives a separate run for each target. */
export const isEachSelector = (text: string): boolean => parseSelector(text)?.prefix === 'each:';

/** Whether a selector stands for all parts of a kind, however many there are. */
export const isAllSelector = (text: string): boolean => parseSelector(text)?.prefix === 'all:';

/** Whether a selector's target differs from run to run. */
export const isVaryingSelector = (text: string): boolean =>
	isEachSelector(text) || parseSelector(text)?.prefix === ANY_ONE;

/** Whether a selector names a part of a particular design. */
export const isNamedSelector = (text: string): boolean => parseSelector(text)?.prefix === '';

/** Every form of a selector, for error messages and the reference. */
export function selectorForms(): readonly string[] {
	return [
		...NAMED_TARGET_KINDS.map(kind => `${kind}:NAME`),
		...NAMED_TARGET_KINDS.flatMap(kind => [`each:${kind}`, `all:${kind}`, `${ANY_ONE}${kind}`]),
		'ring:NUMBER',
		...Object.keys(ROLES),
	];
}

/** Returns a selector's targets on this network, which may be none. Throws `unknown-name` or `invalid-selector`. */
export function resolveSelector(text: string, context: SelectorContext): readonly Target[] {
	const {network, prng, words} = context;
	const nodes: readonly string[] = serverIds(network);
	// A word that names no node may as well be a misspelt role.
	if (!SELECTOR_PATTERN.test(text) && !(BARE_NAME.test(text) && intersects(namesIn(text), nodes))) {
		throw invalid(
			'invalid-selector',
			`"${text}" does not select anything.`,
			remedyFor(text, nodes, words),
		);
	}
	const parsed = parseSelector(text);
	if (parsed === undefined) {
		const links = network.cluster?.rings.filter(ring => text === `ring:${ring.linkNumber}`) ?? [];
		return ROLES[text]?.find(network) ?? linkCableTargets(network, links);
	}
	const {prefix, kind} = parsed;
	if (parsed.name !== undefined) {
		return namesIn(parsed.name).flatMap(name => namedTargets(context, {kind, name}));
	}
	const all = allOfKind(context, kind);
	return prefix === ANY_ONE && all.length > 0
		? all.slice(prng.fork(text).below(all.length)).slice(0, 1)
		: all;
}

/** The selectors that an expectation is likely to need. */
const GROUPS = ['members', 'majority', 'minority'];

function remedyFor(text: string, nodes: readonly string[], words?: readonly string[]): string {
	// `all` is two letters away from `half`, which is not what it means.
	if (/^(all|every|everyone|everybody|cluster|nodes)$/i.test(text)) {
		return 'Write `members` for all nodes of the cluster.';
	}
	if (words === undefined) {
		return suggest(text, [...nodes, ...selectorForms()], 'Valid');
	}
	const meant = nearest(text, [...words, ...nodes, ...Object.keys(ROLES)]);
	const quoted = (names: readonly string[]): string => names.map(name => `\`${name}\``).join(', ');
	const valid = `Write ${quoted(words)}, a server such as ${quoted(nodes.slice(0, 1))}, or a selector such as ${quoted(GROUPS)}.`;
	return meant === undefined ? valid : `Did you mean \`${meant}\`? ${valid}`;
}

const OF_KIND = new RegExp(`^(each:|all:|${ANY_ONE})?(${KINDS})(?::(.+))?$`);

/** Returns `undefined` for a role or a ring. */
function parseSelector(text: string): Parsed | undefined {
	if (!SELECTOR_PATTERN.test(text)) {
		return BARE_NAME.test(text) ? {prefix: '', kind: 'node', name: text} : undefined;
	}
	const [, prefix = '', word, name] = OF_KIND.exec(text) ?? [];
	return word === undefined || Object.hasOwn(ROLES, text)
		? undefined
		: {prefix, kind: REPORTED_KINDS[word] ?? (word as NamedTargetKind), name};
}

/** Expands a range such as `vm1..3` into names. Throws `wrong-range`. */
export function namesIn(text: string): readonly string[] {
	const {value} = expandRanges({value: [text], placeOf: () => undefined});
	return (value as readonly (string | number)[]).map(String);
}

function namedTargets(
	{network, containers = []}: SelectorContext,
	{kind, name}: {kind: NamedTargetKind; name: string},
): readonly Target[] {
	if (kind === 'container') {
		return containersNamed(containers, name).map(containerTarget);
	}
	const candidates = targetsOfKind(network, kind);
	const found =
		candidates.find(target => target.name === name) ??
		(kind === 'provider'
			? candidates.find(({devices}) => devices.some(id => id === name))
			: undefined) ??
		(kind === 'uplink' ? onlyUplinkOf(network, name) : undefined);
	if (found === undefined) {
		throw unknownNameError(
			`The design "${network.name}" has no ${kind} "${name}".`,
			name,
			candidates.map(target => target.name),
		);
	}
	return [found];
}

/** Resolves `uplink:SERVER` for a server that has exactly one uplink. */
function onlyUplinkOf(network: Network, server: string): Target | undefined {
	const [uplink, other] = ofKind(network.cables, 'uplink').filter(cable =>
		endDevices(cable).some(end => end === server),
	);
	return other === undefined
		? targetsOfKind(network, 'uplink').find(({name}) => name === uplink?.id)
		: undefined;
}

/**
 * `each:node` means the cluster's members, `each:cable` leaves the uplinks to `each:uplink`, and `each:provider` leaves out
 * the internet, which does not fail as a whole.
 */
function allOfKind(
	{network, containers = []}: SelectorContext,
	kind: NamedTargetKind,
): readonly Target[] {
	if (kind === 'container') {
		return containers.map(containerTarget);
	}
	const targets = targetsOfKind(network, kind);
	if (kind === 'node' && network.cluster !== null) {
		const members = memberIds(network);
		return targets.filter(({devices}) => intersects(devices, members));
	}
	if (kind === 'provider') {
		const isInternet = (device: Device): boolean =>
			device.kind === 'router' && device.scope === 'internet';
		return targets.filter(({devices}) => !devices.every(id => isInternet(deviceOf(network, id))));
	}
	return kind === 'cable'
		? targets.filter((_, index) => network.cables[index]?.kind === kind)
		: targets;
}
