/** Reads Pacemaker's configuration as `cibadmin --query` and `pcs cluster cib` print it (Pacemaker Explained). */
import {clamp, sum} from 'es-toolkit/math';
import {ANY_FAILURE, type Scope} from '../../../model/draft/import-notes.ts';
import type {Excerpt, Format, Option, Sourced, SourcedText} from '../facts.types.ts';
import type {Cib, CibFenceDevice, CibResource} from '../pacemaker.types.ts';
import {unlessEmpty} from '../stated.ts';
import {hasLines} from './_lines.ts';
import {allBelow, attributeOf, childrenOf, readXml, type Element} from './_xml.ts';

const START = /^\s*<(cib[\s>]|crm_config>)/;

export const cib: Format = {
	name: 'Pacemaker CIB',
	command:
		/^(cibadmin (-Ql?|--query|-l -Q)( (-l|--local))?|pcs cluster cib|crm configure show xml|cat \S*cib\.xml)$/,
	isLike: hasLines(START),
	keys: {
		of: optionsIn,
		used: `(stonith|fencing)-(enabled|timeout|watchdog-timeout|action) no-quorum-policy=(stop|freeze|demote|suicide|fence|ignore) symmetric-cluster
			maintenance(-mode)? stop-all-resources have-watchdog priority priority-fencing-delay (default-)?resource-stickiness target-role is-managed promotable
			remote-* pcmk_(host_(list|map)|delay_(base|max)) crm_config nodes resources constraints (rsc|op)_defaults fencing-topology
			primitive group clone master template bundle rsc_(location|colocation|order|ticket)`,
		irrelevant: `stonith-max-attempts dc-version cluster-(infrastructure|name|recheck-interval|delay|ipc-limit) last-lrm-refresh expected-quorum-votes pe-*
			batch-limit migration-(limit|threshold) concurrent-fencing start-failure-is-fatal enable-acl default-action-timeout hana_* *_repl_info
			failure-timeout description allow-migrate interleave notify ordered globally-unique clone-(node-)?max (master|promoted)-(node-max|max=1)
			requires=(un)?fencing provides timeout record-pending pcmk_(host_(check|argument)|*_(timeout|retries)|action_limit|reboot_action=reboot) alerts acls tags`,
	},
	read: excerpt => {
		const root = readXml(excerpt);
		resolveReferences(root);
		const [head] = allBelow(root, 'cib');
		const configuration = allBelow(root, 'configuration')[0] ?? root;
		const part = (name: string): Element | undefined => childrenOf(configuration, name)[0];
		const [constraints, resources] = [part('constraints'), part('resources')];
		if (constraints?.isClosed !== true || resources === undefined) {
			const value =
				'Pacemaker’s configuration is incomplete, and is left out. Give the whole output of `cibadmin --query`.';
			return {dropped: [{value, from: root.from, ...ANY_FAILURE, checks: ['split-brain-never']}]};
		}
		const properties = optionsOf(part('crm_config'), 'cluster_property_set');
		const defaults = new Map([
			['resource-stickiness', properties.get('default-resource-stickiness') ?? '0'],
			...metaOptionsOf(part('rsc_defaults')),
		]);
		const templates = childrenOf(resources, 'template');
		const agentOf = (primitive: Element): Element =>
			templates.find(template => idOf(template) === attributeOf(primitive, 'template')) ??
			primitive;
		const known = {defaults, agentOf, status: allBelow(root, 'node_state')};
		const running = resources.children.filter(
			element => /^(primitive|group|clone|master)$/.test(element.name) && !isStopped(element),
		);
		const found: Sourced<Cib> = {
			from: (head ?? root).from,
			version: [Number(attributeOf(head, 'admin_epoch')), Number(attributeOf(head, 'epoch'))],
			properties: new Map(
				[...properties].map(([key, text]) => [key.replace(/^fencing-/, 'stonith-'), text]),
			),
			nodeNames: new Map(
				childrenOf(part('nodes'), 'node').map(node => [idOf(node), attributeOf(node, 'uname')]),
			),
			standbyNodes: childrenOf(part('nodes'), 'node')
				.filter(node => ['standby', 'maintenance'].some(key => isTrue(parametersOf(node).get(key))))
				.map(node => attributeOf(node, 'uname')),
			fenceDevices: running.flatMap(outer =>
				primitivesOf(outer)
					.filter(
						resource =>
							attributeOf(agentOf(resource), 'class') === 'stonith' && !isStopped(resource),
					)
					.map(resource => fenceDeviceOf(resource, agentOf(resource), outer)),
			),
			fenceLevels: fenceLevelsIn(configuration),
			priorities: running
				.filter(outer =>
					primitivesOf(outer).every(one => attributeOf(agentOf(one), 'class') !== 'stonith'),
				)
				.map(outer => priorityOf(outer, defaults)),
			resources: running.flatMap(element => resourceOf(element, known) ?? []),
			locations: childrenOf(constraints, 'rsc_location').flatMap(
				location => locationsOf(location) ?? [],
			),
			colocations: childrenOf(constraints, 'rsc_colocation').flatMap(colocationsOf),
			orders: childrenOf(constraints, 'rsc_order').filter(isMandatory).flatMap(ordersOf),
		};
		return {
			cibs: [found],
			dropped: droppedIn(configuration),
			defects: known.status.flatMap(permanentFailures),
		};
	},
};

/** Lists the parts of the configuration, and Pacemaker's own options in them. The parameters of agents are not Pacemaker's. */
function optionsIn(excerpt: Excerpt): readonly Option[] {
	const root = readXml(excerpt);
	const lists = ['configuration', 'resources', 'constraints', 'tags'].flatMap(name =>
		allBelow(root, name),
	);
	const pairs = [
		...['crm_config', 'meta_attributes']
			.flatMap(name => allBelow(root, name))
			.flatMap(set => allBelow(set, 'nvpair')),
		...allBelow(root, 'nvpair').filter(pair => attributeOf(pair, 'name').startsWith('pcmk_')),
	];
	return [
		...lists
			.flatMap(({children}) => children)
			.map(({name, from}) => ({key: name, value: 'element', from})),
		...pairs
			.map(pair => ({
				key: attributeOf(pair, 'name').toLowerCase(),
				value: attributeOf(pair, 'value') || 'empty',
				from: pair.from,
			}))
			.filter(({key}) => key !== ''),
	];
}

/** The most options that are copied for a reference to a set. No real set has more. */
const OPTIONS_MAX = 100;

/** Replaces each `id-ref` with the option or set of options that it refers to. */
function resolveReferences(root: Element): void {
	for (const name of ['nvpair', 'meta_attributes', 'instance_attributes']) {
		const all = allBelow(root, name);
		const byId = new Map(all.map(element => [element.attributes.get('id'), element]));
		for (const reference of all.filter(element => element.attributes.has('id-ref'))) {
			const target = byId.get(attributeOf(reference, 'id-ref'));
			const copies = (target?.children ?? []).slice(0, OPTIONS_MAX);
			Object.assign(reference, {
				attributes: new Map([...(target?.attributes ?? []), ...reference.attributes]),
				children: copies.map(child => ({...child, children: []})),
			});
		}
	}
}

export const isTrue = (text: string | undefined): boolean =>
	/^(true|on|yes|y|1)$/i.test(text ?? '');
export const isFalse = (text: string | undefined): boolean =>
	/^(false|off|no|n|0)$/i.test(text ?? '');

const UNITS_MS: Readonly<Record<string, number>> = {
	ms: 1,
	msec: 1,
	m: 60_000,
	min: 60_000,
	h: 3_600_000,
	hr: 3_600_000,
};

/** Parses a Pacemaker duration, in which a bare number means seconds. Returns `null` for other text. */
export function parsePacemakerDurationMs(text: string | undefined): number | null {
	const [, digits, unit = ''] =
		/^(\d{1,9}) ?(ms|msec|s|sec|m|min|h|hr)?$/.exec(text?.trim() ?? '') ?? [];
	return digits === undefined ? null : Number(digits) * (UNITS_MS[unit] ?? 1000);
}

/** Pacemaker's INFINITY. */
export const MANDATORY = 1_000_000;

const parseScore = (text: string): number =>
	clamp(Number(text.replace(/inf(inity)?/i, String(MANDATORY))) || 0, -MANDATORY, MANDATORY);

const scoreOf = (element: Element): number => parseScore(attributeOf(element, 'score'));

const idOf = (element: Element): string => attributeOf(element, 'id');

/**
 * Ranks a set of options. `cib-bootstrap-options` comes first, and the others follow by score (Pacemaker Explained,
 * Cluster Options).
 */
const rankOf = (set: Element): number =>
	idOf(set) === 'cib-bootstrap-options' ? MANDATORY + 1 : scoreOf(set);

/** Merges sets of options. The first set that has an option decides. Sets with a rule are reported as dropped. */
const optionsOf = (parent: Element | undefined, set: string): ReadonlyMap<string, string> =>
	new Map(
		childrenOf(parent, set)
			.filter(attributeSet => childrenOf(attributeSet, 'rule').length === 0)
			.toSorted((a, b) => rankOf(b) - rankOf(a))
			.flatMap(attributeSet => allBelow(attributeSet, 'nvpair'))
			.toReversed()
			.map(pair => [attributeOf(pair, 'name'), attributeOf(pair, 'value')]),
	);

const metaOptionsOf = (element: Element | undefined) => optionsOf(element, 'meta_attributes');

const parametersOf = (element: Element) => optionsOf(element, 'instance_attributes');

const isStopped = (element: Element): boolean =>
	/^stopped$/i.test(metaOptionsOf(element).get('target-role') ?? '');

const primitivesOf = (element: Element): readonly Element[] =>
	element.name === 'primitive' ? [element] : allBelow(element, 'primitive');

const fenceLevelsIn = (configuration: Element): Cib['fenceLevels'] =>
	allBelow(configuration, 'fencing-level')
		.toSorted((a, b) => Number(attributeOf(a, 'index')) - Number(attributeOf(b, 'index')))
		.map(level => ({
			node: attributeOf(level, 'target'),
			devices: attributeOf(level, 'devices').split(/[,\s]+/),
		}));

/** A node's priority is the sum of its primitives' (lib/pengine/native.c, native_priority_to_node). */
function priorityOf(outer: Element, defaults: ReadonlyMap<string, string>): number {
	const inherited = metaOptionsOf(outer).get('priority') ?? defaults.get('priority') ?? '0';
	return sum(
		primitivesOf(outer).map(one => parseScore(metaOptionsOf(one).get('priority') ?? inherited)),
	);
}

function fenceDeviceOf(primitive: Element, agent: Element, outer: Element): CibFenceDevice {
	const options = new Map([agent, primitive].flatMap(resource => [...parametersOf(resource)]));
	const first = (...keys: string[]) => keys.map(key => options.get(key)).find(Boolean);
	const mapped = (first('pcmk_host_map') ?? '')
		.split(/[;\s]+/)
		.map(pair => pair.split(/[:=]/)[0] ?? '');
	const hosts = [
		...mapped,
		...(first('pcmk_host_list', 'hostlist', 'hostname') ?? '').split(/[;,\s]+/),
	].filter(Boolean);
	const agentDelayMs = parsePacemakerDurationMs(first('delay')) ?? 0;
	const maxMs = parsePacemakerDurationMs(first('pcmk_delay_max')) ?? 0;
	const delays = (first('pcmk_delay_base') ?? '0').split(/[;\s]+/).map(entry => {
		const [time, node = '*'] = entry.split(':').toReversed();
		return [node, (parsePacemakerDurationMs(time) ?? 0) + agentDelayMs] as const;
	});
	return {
		ids: [primitive, outer].map(idOf),
		agent: attributeOf(agent, 'type').slice(0, 40),
		hosts: unlessEmpty(hosts),
		address: first('ip', 'ipaddr') ?? null,
		delaysMs: new Map(delays),
		delayMsMax: maxMs > 0 ? maxMs + agentDelayMs : 0,
	};
}

type Known = {
	readonly defaults: ReadonlyMap<string, string>;
	readonly agentOf: (primitive: Element) => Element;
	readonly status: readonly Element[];
};

function resourceOf(element: Element, {defaults, agentOf, status}: Known): CibResource | null {
	const primitives = primitivesOf(element).filter(
		resource => attributeOf(agentOf(resource), 'class') !== 'stonith',
	);
	const [first] = primitives;
	if (first === undefined) return null;
	const meta = new Map([...defaults, ...metaOptionsOf(element)]);
	const metaOptions = primitives.map(resource => new Map([...meta, ...metaOptionsOf(resource)]));
	const isPromotable = element.name === 'master' || isTrue(meta.get('promotable'));
	return {
		ids: [idOf(element), ...[...allBelow(element, 'group'), ...primitives].map(idOf)],
		kind: isPromotable ? 'promotable' : element.name === 'clone' ? 'clone' : 'single',
		agents: primitives.map(resource => attributeOf(agentOf(resource), 'type').slice(0, 40)),
		drbdResources: primitives.flatMap(
			resource => parametersOf(resource).get('drbd_resource') ?? [],
		),
		isManaged: metaOptions.every(
			options => !isFalse(options.get('is-managed')) && !isTrue(options.get('maintenance')),
		),
		// A group's stickiness is the sum of its members'.
		stickiness: sum(
			metaOptions.map(options => parseScore(options.get('resource-stickiness') ?? '')),
		),
		runsOn:
			status.find(node => runsOn(node, idOf(first), isPromotable))?.attributes.get('uname') ?? null,
	};
}

/** Whether a resource runs on a node, judged by its last operation there. The OCF code 0 means running, and 8 means promoted. */
function runsOn(node: Element, id: string, isPromotable: boolean): boolean {
	const [last] = allBelow(node, 'lrm_resource')
		.filter(resource => idOf(resource).replace(/:\d+$/, '') === id)
		.flatMap(resource => childrenOf(resource, 'lrm_rsc_op'))
		.toSorted((a, b) => Number(attributeOf(b, 'call-id')) - Number(attributeOf(a, 'call-id')));
	const outcome = `${attributeOf(last, 'operation')} ${attributeOf(last, 'rc-code')}`;
	const running = isPromotable ? /^(promote 0|monitor 8)$/ : /^(start|monitor|migrate_from) 0$/;
	return attributeOf(node, 'crmd') !== 'offline' && running.test(outcome);
}

/** Reads a location constraint. Returns `null` if it uses a pattern, or a rule on anything but the node's name. */
function locationsOf(location: Element): Cib['locations'] | null {
	const named = [
		attributeOf(location, 'rsc'),
		...allBelow(location, 'resource_ref').map(idOf),
	].filter(Boolean);
	const rules = childrenOf(location, 'rule');
	const places = rules.flatMap(rule => {
		const [only, more] = rule.children;
		const isPlain =
			more === undefined &&
			attributeOf(only, 'attribute') === '#uname' &&
			attributeOf(only, 'operation') === 'eq';
		return isPlain ? [{node: attributeOf(only, 'value'), score: scoreOf(rule)}] : [];
	});
	if (named.length === 0 || places.length < rules.length) return null;
	const all =
		rules.length > 0 ? places : [{node: attributeOf(location, 'node'), score: scoreOf(location)}];
	return named.flatMap(resource => all.map(place => ({resource, ...place})));
}

const setsOf = (constraint: Element) =>
	childrenOf(constraint, 'resource_set').map(set => ({
		ids: childrenOf(set, 'resource_ref').map(idOf).slice(0, 64),
		isSequential: !isFalse(set.attributes.get('sequential')),
	}));

/** Pairs each resource with the earlier ones of a sequential set, and with all of the next or the previous set. */
const pairsIn = (sets: ReturnType<typeof setsOf>, step: 1 | -1) =>
	sets.flatMap(({ids, isSequential}, at) =>
		ids.flatMap((id, index) =>
			[...(isSequential ? ids.slice(0, index) : []), ...(sets[at + step]?.ids ?? [])].map(
				other => [id, other] as const,
			),
		),
	);

/**
 * Expands a colocation constraint into pairs. A resource goes with those of the next set, and with the earlier ones of
 * a sequential set.
 */
function colocationsOf(colocation: Element): Cib['colocations'] {
	const score = scoreOf(colocation);
	const sets = setsOf(colocation);
	if (sets.length === 0)
		return [
			{resource: attributeOf(colocation, 'rsc'), other: attributeOf(colocation, 'with-rsc'), score},
		];
	return pairsIn(sets, 1).map(([resource, other]) => ({resource, other, score}));
}

function isMandatory(order: Element): boolean {
	const kind = attributeOf(order, 'kind');
	return kind === '' ? attributeOf(order, 'score') !== '0' : kind === 'Mandatory';
}

/**
 * Expands an order constraint into pairs. A resource starts after the previous set, and after the earlier ones of a
 * sequential set.
 */
function ordersOf(order: Element): Cib['orders'] {
	const sets = setsOf(order);
	if (sets.length === 0)
		return [{first: attributeOf(order, 'first'), next: attributeOf(order, 'then')}];
	return pairsIn(sets, -1).map(([next, first]) => ({first, next}));
}

/** Reports the resources whose fail count on a node is INFINITY, as it is after a failed start. */
function permanentFailures(node: Element): readonly SourcedText[] {
	return allBelow(node, 'nvpair').flatMap(pair => {
		const resource = /^fail-count-([^#]+)/.exec(attributeOf(pair, 'name'))?.[1];
		const value =
			`${resource ?? ''} has failed on ${attributeOf(node, 'uname')}, ` +
			`and Pacemaker keeps it off that node until \`crm_resource --cleanup\`. The design lets it run there.`;
		return resource !== undefined && parseScore(attributeOf(pair, 'value')) >= MANDATORY
			? {value, from: pair.from}
			: [];
	});
}

function droppedIn(configuration: Element): readonly (SourcedText & Scope)[] {
	const all = (name: string) => allBelow(configuration, name);
	const pairs = (name: string) =>
		all('nvpair').filter(
			pair =>
				attributeOf(pair, 'name') === name &&
				(parsePacemakerDurationMs(attributeOf(pair, 'value')) ?? 0) > 0,
		);
	const kinds: readonly (readonly [readonly Element[], string, Scope?])[] = [
		[
			all('rsc_location').filter(location => locationsOf(location) === null),
			'location constraints with rules or patterns, which the design leaves out',
			ANY_FAILURE,
		],
		[
			all('rsc_colocation').filter(colocation => colocation.attributes.has('node-attribute')),
			'colocation by node attribute; the design takes it by node',
			ANY_FAILURE,
		],
		[
			pairs('power_wait'),
			'a `power_wait`, which makes a fence take longer; write the whole time as `times.bmcFence`',
		],
		[all('rsc_ticket'), 'tickets, which the design leaves out'],
		[all('bundle'), 'bundles, which the design leaves out'],
		[
			all('primitive').filter(
				resource =>
					attributeOf(resource, 'type') === 'remote' || metaOptionsOf(resource).has('remote-node'),
			),
			'remote or guest nodes, which the design leaves out',
			ANY_FAILURE,
		],
		[
			all('op').filter(operation => attributeOf(operation, 'on-fail') === 'block'),
			'`on-fail=block`; the design always recovers a resource',
		],
		[
			['cluster_property_set', 'meta_attributes']
				.flatMap(all)
				.filter(set => childrenOf(set, 'rule').length > 0),
			'options that depend on a rule, which the design leaves out',
			ANY_FAILURE,
		],
	];
	return kinds.flatMap(([[first], what, scope]) =>
		first === undefined ? [] : [{value: `Pacemaker has ${what}.`, from: first.from, ...scope}],
	);
}
