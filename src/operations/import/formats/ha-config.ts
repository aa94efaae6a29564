/** The HA manager's `resources.cfg`, `groups.cfg` (until Proxmox VE 8) and `rules.cfg` (from 9 on), below /etc/pve/ha. */
import type {Format, HaResource, HaRule, Sourced} from '../facts.types.ts';
import {hasLines} from './_lines.ts';
import {configEntries, entryOptions, isSet, type ConfigEntry} from './_section-config.ts';

const HEAD = /^((vm|ct): ?\d+|group: (?!root$)\S+|(node|resource)-affinity: \S+)$/;

export const haConfig: Format = {
	name: 'HA configuration',
	command: /^cat \/etc\/pve\/ha\/(resources|groups|rules)\.cfg$/,
	starts: HEAD,
	unindented: HEAD,
	isLike: (lines, path) => path.endsWith('resources.cfg') || hasLines(HEAD)(lines),
	keys: {
		of: entryOptions,
		used: `vm ct group (node|resource)-affinity state=(started|enabled|stopped|disabled|ignored) failback=[01] nodes resources
			affinity=(positive|negative) strict restricted nofailback disable max_(restart|relocate)=[0-9]+`,
		irrelevant: 'comment auto-rebalance',
	},
	read: excerpt => {
		const entries = configEntries(excerpt);
		return {
			haResources: entries
				.filter(({type, name}) => /^(vm|ct)$/.test(type) && /^\d+$/.test(name))
				.map(resourceOf),
			haRules: entries
				.filter(({type}) => /^(group|(node|resource)-affinity)$/.test(type))
				.map(ruleOf),
		};
	},
};

function resourceOf({type, name, options, from}: ConfigEntry): Sourced<HaResource> {
	const state = options.get('state') ?? 'started';
	return {
		id: `${type}:${name}`,
		group: options.get('group') ?? null,
		// What the manager does not start elsewhere (ha-manager(1), state).
		isManaged: !/^(ignored|disabled|stopped)$/.test(state),
		isStopped: /^(disabled|stopped)$/.test(state),
		failback: options.get('failback') !== '0',
		maxRestart: changedLimit(options.get('max_restart')),
		maxRelocate: changedLimit(options.get('max_relocate')),
		from,
	};
}

function changedLimit(text = '1'): number | null {
	const limit = Number(text);
	return Number.isSafeInteger(limit) && limit >= 0 && limit !== 1 ? limit : null;
}

function ruleOf({type, name, options, from}: ConfigEntry): Sourced<HaRule> {
	return {
		name,
		kind:
			type !== 'resource-affinity'
				? 'nodes'
				: options.get('affinity') === 'negative'
					? 'apart'
					: 'together',
		resources: wordsOf(options.get('resources')),
		nodes: wordsOf(options.get('nodes')).map(word => {
			const [node = '', priority = '0'] = word.split(':');
			return {node, priority: Number(priority)};
		}),
		avoidsNodes: type === 'node-affinity' && options.get('affinity') === 'negative',
		isStrict: isSet(options, 'strict') || isSet(options, 'restricted'),
		failback: !isSet(options, 'nofailback'),
		isDisabled: isSet(options, 'disable'),
		from,
	};
}

const wordsOf = (text = ''): readonly string[] => text.split(/[\s,;]+/).filter(Boolean);
