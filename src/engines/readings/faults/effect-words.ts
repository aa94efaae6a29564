/** Says what a fault's effects hit. */
import {haManagerOf} from '../../../model/network/queries/moved-guests.ts';
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {oneOrMany} from '../../../core/text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {spedUp} from '../../interface/sped-up.ts';
import {formatNameList} from '../words.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';

type Words = {
	readonly [Kind in Effect['kind']]: (
		effect: Extract<Effect, {kind: Kind}>,
	) => readonly [deed: string, ...subjects: string[]];
};

const OF_DEVICES = {kill: 'turned off', stop: 'shut down', reboot: 'rebooted', freeze: 'froze'};
const OF_PROCESSES = {kill: 'killed', stop: 'stopped', freeze: 'froze'};

const WORDS: Words = {
	cut: ({cable}) => ['cut', cable],
	impair: ({cable, fills}) => [fills === undefined ? 'degraded' : 'filled the queue of', cable],
	mtu: ({device, port, mtuBytes}) => [`set an MTU of ${mtuBytes} on`, `${device}.${port}`],
	load: ({flows}) => [
		`sent traffic (${formatNameList(uniq(flows.map(({kind}) => kind)))}) from`,
		...flows.map(({from}) => `${from.device}.${from.port}`),
	],
	swap: ({cables}) => ['swapped', ...cables],
	'block-multicast': ({device, overlay}) => [
		`dropped multicast ${overlay === undefined ? '' : `inside ${overlay} `}at`,
		device,
	],
	supply: ({device}) => ['took one power feed from', device],
	maintenance: ({device}) => ['asked the HA manager to evacuate', device],
	'ha-disarmed': () => ['disarmed', 'the HA manager'],
	noout: ({device}) => ['set noout for', device],
	'guests-off': ({guests}) => ['shut down', ...guests],
	'guests-moved': ({guests, to}) => [`gave ${to} the guests`, ...guests],
	part: ({servers: [server, other]}) => [`dropped the packets between ${server} and`, other],
	drop: () => ['dropped the packets between', 'the sides, as a firewall rule would'],
	'block-port': ({device, portNumber, lastPortNumber, mode, isOutgoing}) => {
		const ports = lastPortNumber === undefined ? portNumber : `${portNumber} to ${lastPortNumber}`;
		const deed = mode === 'drop' ? 'dropped' : 'rejected';
		return [`${deed} the packets to port ${ports} ${isOutgoing ? 'from' : 'at'}`, device];
	},
	device: ({device, action}) => [OF_DEVICES[action], device],
	container: ({device, name, action}) => [OF_PROCESSES[action], `${name}@${device}`],
	daemon: ({device, daemon, action}) => [`${OF_PROCESSES[action]} ${daemon} on`, device],
};

/** A clause for each kind of effect, such as `turned off pve1 and sw1`. There is none if the effects hit nothing. */
export function effectClauses(network: Network, effects: readonly Effect[]): readonly string[] {
	const all = effects.flatMap(effect => {
		const [usual, ...subjects] = WORDS[effect.kind](effect as never);
		const isStandby = effect.kind === 'maintenance' && haManagerOf(network) === 'pacemaker';
		const deed = isStandby
			? 'set standby for'
			: spedUp(network, [effect]) === null
				? usual
				: 'changed';
		return subjects.map(subject => ({deed, subject, effect}));
	});
	return [...groupBy(all, ({deed}) => deed)].map(([deed, group]) => {
		const subjects = uniq(group.map(({subject}) => subject));
		const [{effect}] = group;
		const links = effect.kind === 'cut' ? linkWords(effect, subjects.length) : '';
		return `${deed} ${formatNameList(subjects)}${directionWords(
			network,
			group.map(clause => clause.effect),
		)}${links}`;
	});
}

/** Names the ends towards which the cables were hit, unless they were hit both ways. */
function directionWords(network: Network, effects: readonly Effect[]): string {
	const onCables = effects.filter(effect => 'direction' in effect);
	const [direction, ...others] = new Set(onCables.map(effect => effect.direction));
	if (direction === undefined || direction === 'both' || others.length > 0) {
		return '';
	}
	const ends = onCables.map(({cable}) => cableOf(network, cable)[direction === 'aToB' ? 'b' : 'a']);
	return ` towards ${formatNameList(uniq(devicesOfEnds(ends)))}`;
}

const linkWords = ({mode}: Extract<Effect, {kind: 'cut'}>, count: number): string =>
	`, whose ${oneOrMany(count, 'link', 'links')} ${mode === 'silent' ? 'stayed up' : 'went down'}`;
