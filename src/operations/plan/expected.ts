/** Describes the state in which a plan expects to start, as checks for the admin and as scenario steps. */
import {compact} from 'es-toolkit/array';
import {joined} from '../../core/text.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {movedGuests} from '../../model/network/queries/moved-guests.ts';
import {startObstacle} from '../../model/workload/ha-rules.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import type {Instruction, PlanStep, ScenarioStep} from '../procedures/step.types.ts';
import type {ScenarioFrame} from './plan.types.ts';
import {hangingGuests, type PlanStart} from './state/start.ts';
import {disarmedHa} from '../procedures/ha.ts';
import {
	type Bracket,
	mergeCommandBlocks,
	nodeSelector,
	instruction,
	planStep,
} from '../procedures/shell.ts';
import {guestsCheck, redundancyCheck} from '../procedures/health.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import type {Failure} from '../../outcome/catalogue/failure.types.ts';
import {guestsOf, namesOf} from '../procedures/servers.ts';
import {type WithState, isPowered, isQuorate, reachesStore} from './surviving.ts';
import {guestBootRoomMs, timeMs} from '../../model/network/times.ts';

export const runningMembers = (start: PlanStart): readonly DeviceId[] =>
	memberIds(start.design).filter(node => isQuorate(start, node));

type CheckScope = {
	readonly isNetwork: boolean;
	/** The names of the parts that are off on purpose. */
	readonly without?: readonly string[];
};

export function healthCheck(start: PlanStart, {isNetwork, without = []}: CheckScope): Instruction {
	const {design, down, surviving} = start;
	const off = new Set(design.devices.map(({id}) => id).filter(id => !surviving.powered.has(id)));
	const {text, commands} = redundancyCheck(design, {
		members: runningMembers(start),
		off,
		isNetwork,
	});
	const missing = compact([down.length > 0 && 'what is down already', ...without]);
	const lead = missing.length === 0 ? 'Go on when' : `Apart from ${joined(missing)}, go on when`;
	return instruction(`${lead} ${text}.`, commands);
}

export function healthStep(start: PlanStart, looking: CheckScope): PlanStep {
	const checks = [healthCheck(start, looking), guestsCheck(start.design, runningMembers(start))];
	return planStep({
		title: 'Check that no redundancy is missing',
		text: 'Make sure that you can reach every console without this network, and that no backup job runs or starts meanwhile.',
		check: instruction(
			checks.map(({text}) => text).join(''),
			mergeCommandBlocks(checks.flatMap(({commands}) => commands)),
		),
		ifFails: 'Do not begin. Repair what is missing, or ask again with `--down`.',
	});
}

/** How long a server or a switch may take to come back in the simulator. */
const RETURN_LIMIT = '10min';

type Expected = {
	readonly quorate: readonly DeviceId[];
	readonly hasStorage: boolean;
	/** Whether the expectation has to wait for something to come back. */
	readonly isReturn?: boolean;
};

export function expectStep(
	network: Network,
	{quorate, hasStorage, isReturn}: Expected,
): ScenarioStep {
	const expect = {
		...(network.cluster !== null && {
			quorate: quorate.length === 0 ? 'none' : nodeSelector(network, quorate),
		}),
		...(hasStorage && sharedStores(network).length > 0 && {storage: 'usable'}),
	};
	return Object.keys(expect).length === 0
		? {wait: 'settled'}
		: {expect: {...expect, ...(isReturn === true && {within: RETURN_LIMIT})}};
}

/** Whether each of these servers has the store, unless it is off. */
const allReach = (state: WithState, store: string, servers: Iterable<DeviceId>): boolean =>
	[...servers].every(server => !isPowered(state, server) || reachesStore(state, store, server));

/** Whether every running server that had its storage at the start still has it. */
export const keepsStorage = ({surviving}: PlanStart, during: WithState): boolean =>
	[...surviving.users].every(([store, users]) => allReach(during, store, users));

export const hasAllStorage = (start: PlanStart): boolean =>
	sharedStores(start.design).every(({name, status}) => allReach(start, name, status.nodes));

export const backAsBefore = (start: PlanStart): ScenarioStep =>
	expectStep(start.design, {
		quorate: runningMembers(start),
		hasStorage: hasAllStorage(start),
		isReturn: true,
	});

export const faultSteps = ({steps}: Failure): readonly ScenarioStep[] =>
	steps.map(({fault, target, params}) => ({fault, target, ...params}));

/**
 * Returns the steps that put the simulated guests into their reported state. A guest that already hangs is stopped, so
 * that its stall does not count.
 */
function guestsAsRead(start: PlanStart): readonly ScenarioStep[] {
	const {design, live} = start;
	const hanging = namesOf(hangingGuests(start));
	return guestsOf(design).flatMap((guest): readonly ScenarioStep[] => {
		const {name, server, highlyAvailable, machine} = guest;
		const [target, node] = [`node:${server}`, live?.guests.get(name)];
		if ((node === null || hanging.includes(name)) && machine === null) {
			return [{fault: 'guests-stop', target, guests: [name]}];
		}
		const isMoved = node !== undefined && node !== null && node !== server && !highlyAvailable;
		return isMoved &&
			memberIds(design).includes(node) &&
			startObstacle(design, guest, node) === null
			? [{fault: 'guests-migrate', target, to: {[node]: [name]}}]
			: [];
	});
}

export const DISARMED_BEFORE = 'disarmed-before';

/** Returns the steps that bring the simulated cluster into the state in which the plan starts. */
function stepsToStart(start: PlanStart): readonly ScenarioStep[] {
	const {design, down, maintenance, isHaDisarmed} = start;
	const hasHa = movedGuests(design).length > 0;
	return [
		...guestsAsRead(start),
		...(hasHa && maintenance.size > 0
			? [
					{fault: 'node-maintenance', target: nodeSelector(design, [...maintenance])},
					{wait: '1min'},
					{wait: 'settled'},
				]
			: []),
		...(hasHa && isHaDisarmed
			? [{fault: 'ha-disarm', target: 'members', id: DISARMED_BEFORE}, {wait: '1min'}]
			: []),
		...down.flatMap(faultSteps),
	];
}

type Limits = {
	/** Whether some guests restart to move, and so are briefly down. */
	readonly hasRestarts: boolean;
	/** Whether quorum and storage end on purpose. */
	readonly isShutdown?: boolean;
};

/**
 * Returns the scenario's opening steps and overall limits. Parts that are already down fail first, and their cost does
 * not count. The stall limit is Linux's disk timeout of 30 s.
 */
export function frameOf(
	start: PlanStart,
	{hasRestarts, isShutdown = false}: Limits,
): ScenarioFrame {
	const {design} = start;
	const given = stepsToStart(start);
	const quorate = runningMembers(start);
	const settled =
		design.cluster === null
			? {expect: {reset: 'none'}}
			: expectStep(design, {quorate, hasStorage: false});
	const expect = {
		...(guestsOf(design).length > 0 && {
			stopMax: hasRestarts ? restartLimit(start.network) : '0s',
			stallMax: '30s',
		}),
		...(design.cluster !== null && !isShutdown && {withoutQuorumMax: '30s'}),
		reset: 'none',
		...(given.length > 0 && {since: 'first-expect'}),
	};
	return {
		before: given.length === 0 ? [] : [...given, {wait: 'settled'}, settled],
		keys: {expect, ...(given.length === 0 && !isShutdown && {failOnHarm: true})},
	};
}

/** Disarms HA on the members that run, in the way that their release allows. */
export const disarming = (
	start: PlanStart,
	id = 'disarm',
	nodes = runningMembers(start),
): Bracket =>
	disarmedHa(start.design, {nodes, id, lacksCommand: start.live?.lacksDisarmCommand ?? false});

/** A container that moves gets a minute to restart, and the time for its boot. */
const restartLimit = (network: Network): string =>
	`${Math.ceil((60_000 + guestBootRoomMs(network) + timeMs(network, 'guest-boot')) / 1000)}s`;
