/** Steps that shut guests down or migrate them by hand. A design has names and no VMIDs, so the commands look those up. */
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {shellLine} from '../../core/shell-line.ts';
import {isProxmoxNode} from '../../interop/export/machines.ts';
import type {Network} from '../../network/network.types.ts';
import type {Service} from '../../network/workload.types.ts';
import {guestsText} from '../../outcome/words.ts';
import type {Commands, Instruction, StepCost} from '../plan.types.ts';
import {asRanges, type Bracket, bracket, faultId, nodeSelector, run} from './shell.ts';

/** An assumption: how long guests need to shut down, and to boot. */
const GUESTS_MS = 120_000;

const TOOLS = {
	vm: {tool: 'qm', nameField: '$2', stateField: '$3', moving: '--online'},
	container: {tool: 'pct', nameField: '$NF', stateField: '$2', moving: '--restart'},
} as const;

const namesOf = (guests: readonly Service[]): readonly string[] => guests.map(({name}) => name);

/** One loop for the virtual machines and one for the containers. A name that finds no guest makes its command fail. */
function forEach(
	network: Network,
	{on, guests}: {readonly on: DeviceId; readonly guests: readonly Service[]},
	[verb, target]: readonly [verb: string, target?: DeviceId],
): readonly Commands[] {
	const lines = [...groupBy(guests, ({kind}) => kind)].flatMap(([kind, own]) => {
		const {tool, nameField, moving} = TOOLS[kind];
		const rest = target === undefined ? '' : ` ${shellLine([target, moving])}`;
		return [
			// Proxmox VE allows no underscore in a guest's name.
			`for name in ${shellLine(own.map(({name}) => name.replaceAll('_', '-')))}; do`,
			`  ${tool} ${verb} "$(${tool} list | awk -v name="$name" '${nameField} == name {print $1}')"${rest}`,
			'done',
		];
	});
	return isProxmoxNode(network, on) ? run([on], ...lines) : [];
}

const listing = (network: Network, nodes: readonly DeviceId[], text: string): Instruction => ({
	text,
	commands: run(
		nodes.filter(node => isProxmoxNode(network, node)),
		'qm list; pct list',
	),
});

export function guestsShutDown(
	network: Network,
	on: DeviceId,
	guests: readonly Service[],
): Bracket {
	const who = guestsText(network, namesOf(guests));
	const id = faultId(network, 'guests-off', on);
	const names = asRanges(namesOf(guests));
	const expect = (state: string) => ({
		expect: {services: Object.fromEntries(names.map(name => [name, state])), within: '2min'},
	});
	return bracket(
		{
			title: `Shut down ${who}`,
			text: `No other node can run ${guests.length === 1 ? 'it' : 'them'}, by the design’s disks and HA rules.`,
			commands: forEach(network, {on, guests}, ['shutdown']),
			check: listing(network, [on], 'The status is `stopped`.'),
			durationMs: GUESTS_MS,
			cost: {consequence: 'down', text: `Downtime for ${who}, until ${on} is back.`},
			scenario: [
				{fault: 'guests-stop', target: `node:${on}`, guests: names, id},
				expect('stopped'),
			],
		},
		{
			title: `Start ${who}`,
			commands: forEach(network, {on, guests}, ['start']),
			check: listing(network, [on], 'The status is `running`.'),
			durationMs: GUESTS_MS,
			scenario: [{heal: id}, expect('running')],
		},
	);
}

type Migration = {
	readonly from: DeviceId;
	readonly moves: readonly (readonly [Service, DeviceId])[];
	readonly migrationMs: number;
	readonly cost: StepCost | null;
};

export function guestsMigrated(
	network: Network,
	{from, moves, migrationMs, cost}: Migration,
): Bracket {
	const who = guestsText(network, namesOf(moves.map(([guest]) => guest)));
	const id = faultId(network, 'migrated', from);
	const targets = [...groupBy(moves, ([, to]) => to)].map(([to, own]) => ({
		to,
		guests: own.map(([guest]) => guest),
	}));
	const places = targets.map(({to, guests}) => `${guestsText(network, namesOf(guests))} to ${to}`);
	const byTarget = Object.fromEntries(
		targets.map(({to, guests}) => [to, asRanges(namesOf(guests))]),
	);
	return bracket(
		{
			title: `Migrate ${who} by hand`,
			text: `The HA manager moves only its own guests. Move ${places.join('; ')}.`,
			commands: targets.flatMap(({to, guests}) =>
				forEach(network, {on: from, guests}, ['migrate', to]),
			),
			check: listing(
				network,
				[from],
				`Every migration has succeeded: none of them is left on ${from}.`,
			),
			durationMs: migrationMs,
			cost,
			scenario: [{fault: 'guests-migrate', target: `node:${from}`, to: byTarget, id}],
		},
		{
			title: `Migrate ${who} back to ${from}`,
			commands: targets.flatMap(({to, guests}) =>
				forEach(network, {on: to, guests}, ['migrate', from]),
			),
			check: listing(network, [from], `They run on ${from}.`),
			durationMs: migrationMs,
			cost,
			scenario: [{heal: id}, {wait: '1min'}],
		},
	);
}

/** Each node notes which guests ran, so that exactly those are started again. HA guests take both commands as requests. */
export function allGuestsShutDown(
	network: Network,
	{nodes, guests}: {readonly nodes: readonly DeviceId[]; readonly guests: readonly Service[]},
): Bracket {
	const hosts = nodes.filter(node => isProxmoxNode(network, node));
	const each = (linesOf: (kind: (typeof TOOLS)[Service['kind']], list: string) => string[]) =>
		run(
			hosts,
			...Object.values(TOOLS).flatMap(kind => linesOf(kind, `/root/running-${kind.tool}`)),
		);
	const isAll = guests.length === network.workload.services.length;
	const expect = (state: string) => ({
		expect: {
			services: isAll
				? state
				: Object.fromEntries(asRanges(namesOf(guests)).map(name => [name, state])),
			within: '5min',
		},
	});
	const homes = [...new Set(network.workload.services.map(({server}) => server))];
	return bracket(
		{
			title: 'Shut down all guests',
			text: 'All have to be off before the first server, since shared storage stops with it.',
			commands: each(({tool, stateField}, list) => [
				`${tool} list | awk '${stateField} == "running" {print $1}' > ${list}`,
				`xargs -r -n 1 -P 8 ${tool} shutdown < ${list}`,
			]),
			check: listing(network, nodes, 'Every guest is `stopped`.'),
			durationMs: GUESTS_MS,
			cost: {consequence: 'down', text: 'All guests are down from here on.'},
			scenario: [
				{fault: 'guests-stop', target: nodeSelector(network, homes), id: 'guests-off'},
				expect('stopped'),
			],
		},
		{
			title: 'Start the guests',
			commands: each(({tool}, list) => [`xargs -r -n 1 ${tool} start < ${list}`]),
			check: listing(network, nodes, 'Every guest that ran before is `running`.'),
			durationMs: GUESTS_MS,
			scenario: [{heal: 'guests-off'}, expect('running')],
		},
	);
}
