/**
 * Pacemaker's configuration as its daemons keep it (cib.xml; Pacemaker Explained): one fence device a member, one resource a
 * guest, and where that may run.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster, Fencing} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {locationScore, STICKINESS} from '../../../model/workload/pacemaker-scores.ts';
import type {Guest} from '../../../model/network/workload.types.ts';

type Element = {
	readonly name: string;
	readonly attributes?: Readonly<Record<string, string | number>>;
	readonly children?: readonly Element[];
};

/** A set of options with `id`, which every element of the file needs. */
function options(
	name: string,
	id: string,
	values: Readonly<Record<string, string | number | boolean>>,
): Element {
	const children = Object.entries(values).map(([key, value]) => ({
		name: 'nvpair',
		attributes: {id: `${id}-${key}`, name: key, value: String(value)},
	}));
	return {name, attributes: {id}, children};
}

/** Returns the text of cib.xml. It names an old feature set and schema, which every version of Pacemaker in a lab raises to its own. */
export function clusterConfiguration(network: Network, {members}: Cluster, fencing: Fencing) {
	const guests = movedGuests(network);
	const devices = members.map(({device}) => device);
	return `${format({
		name: 'cib',
		attributes: {
			crm_feature_set: '3.0.14',
			'validate-with': 'pacemaker-3.0',
			admin_epoch: 1,
			epoch: 1,
			num_updates: 0,
		},
		children: [
			{
				name: 'configuration',
				children: [
					{name: 'crm_config', children: [properties(fencing)]},
					{name: 'nodes'},
					// What comes first is placed first: so fence devices make way for guests.
					{
						name: 'resources',
						children: [...guests.map(guest => resource(guest, fencing)), ...fenceDevices(fencing)],
					},
					{
						name: 'constraints',
						children: guests.flatMap(guest => [
							...locationRules(guest, devices),
							...colocationRules(guest),
						]),
					},
					{
						name: 'rsc_defaults',
						children: [options('meta_attributes', 'defaults', {'resource-stickiness': STICKINESS})],
					},
				],
			},
			{name: 'status'},
		],
	})}\n`;
}

const properties = ({agent, timeoutMs, withoutQuorum, priorityDelayMs}: Fencing): Element =>
	options('cluster_property_set', 'properties', {
		'stonith-enabled': agent !== null,
		'stonith-timeout': `${timeoutMs}ms`,
		'no-quorum-policy': withoutQuorum,
		...(priorityDelayMs !== undefined && {'priority-fencing-delay': `${priorityDelayMs}ms`}),
	});

function fenceDevices({agent, devices}: Fencing): readonly Element[] {
	return agent === null
		? []
		: devices.map(({member, delayMs, delayMsMax}) => ({
				name: 'primitive',
				attributes: {id: `fence-${member}`, class: 'stonith', type: 'fence_lab'},
				children: [
					options('instance_attributes', `fence-${member}-options`, {
						pcmk_host_list: member,
						...(delayMs > 0 && {pcmk_delay_base: `${delayMs}ms`}),
						...(delayMsMax !== undefined && {pcmk_delay_max: `${delayMsMax}ms`}),
					}),
				],
			}));
}

export const idOf = (guest: string): string => `service-${guest}`;

function resource({name}: Guest, {priorityDelayMs}: Fencing): Element {
	const id = idOf(name);
	return {
		name: 'primitive',
		attributes: {id, class: 'ocf', provider: 'ringproof', type: 'service'},
		children: [
			options('instance_attributes', `${id}-options`, {name}),
			...(priorityDelayMs === undefined
				? []
				: [options('meta_attributes', `${id}-meta`, {priority: 1})]),
			{
				name: 'operations',
				children: [
					{name: 'op', attributes: {id: `${id}-monitor`, name: 'monitor', interval: '10s'}},
				],
			},
		],
	};
}

function locationRules(guest: Guest, members: readonly DeviceId[]): readonly Element[] {
	const rsc = idOf(guest.name);
	return members.map(node => {
		const score = locationScore(guest, node) ?? '-INFINITY';
		return {name: 'rsc_location', attributes: {id: `${rsc}-at-${node}`, rsc, node, score}};
	});
}

function colocationRules({name, apartFrom, togetherWith}: Guest): readonly Element[] {
	const rules = [
		...apartFrom.map(other => ({other, score: '-INFINITY'})),
		...togetherWith.map(other => ({other, score: 'INFINITY'})),
	];
	return (
		rules
			// Both guests list a rule, so only the one whose name sorts first writes it.
			.filter(({other}) => name < other)
			.map(({other, score}) => ({
				name: 'rsc_colocation',
				attributes: {
					id: `${idOf(name)}-with-${other}`,
					rsc: idOf(name),
					'with-rsc': idOf(other),
					score,
				},
			}))
	);
}

/** Names are checked, and none of them has a character that XML would take for its own. */
function format({name, attributes = {}, children = []}: Element): string {
	const words = [name, ...Object.entries(attributes).map(([key, value]) => `${key}="${value}"`)];
	return children.length === 0
		? `<${words.join(' ')}/>`
		: `<${words.join(' ')}>${children.map(format).join('')}</${name}>`;
}
