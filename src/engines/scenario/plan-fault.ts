/** Turns a step's fault into its effects, its postconditions and its title. */
import {haManagerOf} from '../../model/network/queries/moved-guests.ts';
import {isSubset, uniq} from 'es-toolkit/array';
import {RingproofError} from '../../core/errors.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {formatPath} from '../../core/places.ts';
import {joined} from '../../core/text.ts';
import type {Network} from '../../model/network/network.types.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {nodesOf} from '../../model/workload/participants.ts';
import {type Fault, Mistake, NotModelled} from '../faults/_fault.ts';
import {FAULTS} from '../faults/index.ts';
import {groupTargets} from '../faults/_named-targets.ts';
import {isNamedSelector, isVaryingSelector} from '../faults/_selectors.ts';
import type {Target} from '../faults/_target.types.ts';
import type {Effect} from '../interface/effect.types.ts';
import {devicesWithPowerEffects, effectiveDevice} from '../interface/effective.ts';
import {type Aim, atStep, Refused, resolveAt, targetsOf, Unanswerable} from './aim.ts';
import type {PlannedAction, PlannedFault} from './plan.types.ts';
import type {Step} from './scenario.types.ts';
import {devicesOfTargets} from '../faults/_effects.ts';

export function planFaultStep(
	step: Extract<Step, {kind: 'fault'}>,
	index: number,
	aim: Aim,
): PlannedAction {
	const id = step.id ?? `${step.fault.kind}-${index + 1}`;
	const forMs = step.forMs ?? step.fault.healsAfterMs(step.params, aim.network);
	const {bootTime} = step.fault;
	const hasOwnLength = step.forMs !== null || step.params['downFor'] !== undefined;
	const fault = planFault(step, {...step, id}, aim);
	// The length of a restart includes its boot.
	const boots =
		aim.isOwnTest && bootTime === undefined ? statedBoots(aim.network, fault.effects) : [];
	return {
		kind: 'fault',
		fault: {
			...fault,
			...(bootTime && !hasOwnLength && {bootTime}),
			...(boots.length > 0 && {boots}),
			...(step.forMs === 0 && {hasNoTime: true}),
		},
		forMs,
	};
}

/** The boot times that the design states for the servers and switches which these effects may turn off. */
function statedBoots(
	network: Network,
	effects: readonly Effect[],
): NonNullable<PlannedFault['boots']> {
	const {'reset-time': server = 0, 'switch-boot': ofSwitch = 0} = network.times ?? {};
	const times = {server, switch: ofSwitch, router: 0};
	return devicesWithPowerEffects(effects)
		.filter(device => effectiveDevice(device, effects) !== 'frozen')
		.map(device => ({device, durationMs: times[deviceOf(network, device).kind]}))
		.filter(({durationMs}) => durationMs > 0);
}

export function planFault(
	step: Extract<Step, {kind: 'fault' | 'ramp'}>,
	words: {params: Readonly<Record<string, unknown>>; id: string; detail?: string},
	aim: Aim,
): PlannedFault {
	const {fault} = step;
	const targets = step.targets.length === 0 ? [] : targetsOf(step, aim);
	const wrong = targets.find(({kind}) => !fault.accepts.includes(kind));
	if (wrong !== undefined) {
		const fitting = FAULTS.flatMap(({kind, accepts}) => (accepts.includes(wrong.kind) ? kind : []));
		throw atStep(step, aim, {
			code: 'wrong-target',
			message: `The fault "${fault.kind}" cannot be aimed at "${wrong.selector}".`,
			remedy: `It takes: ${fault.accepts.join(', ')}. These work on "${wrong.selector}": ${fitting.join(', ')}.`,
		});
	}
	const details = words.detail === undefined ? fault.details(words.params) : [words.detail];
	const {network, isOwnTest, isNamed} = aim;
	const hit = fault.titleOfSides === undefined ? targets : sidesOf(step, aim);
	const ownTitle = haManagerOf(network) === 'pacemaker' ? fault.titleWithPacemaker : undefined;
	const title = [subjectOf({...fault, title: ownTitle ?? fault.title}, hit), ...details].join(', ');
	const request = {
		network,
		targets: hit,
		params: words.params,
		isOwnTest,
		isNamed,
		isLiteral: step.isLiteral,
		hasVaryingTarget: step.targets.some(isVaryingSelector),
		ramp: step.kind === 'ramp' ? formatPath(step.path) : undefined,
	};
	const rhythm = fault.rhythm(words.params);
	const effects = startFault(step, request, aim);
	return {
		...(rhythm && {rhythm}),
		id: words.id,
		fault: fault.kind,
		title,
		targets: uniq(targets.map(({name}) => name)),
		devices: targets.flatMap(({devices}) => devices),
		effects,
		ensures: fault.ensures(request),
	};
}

function subjectOf(
	{title, titleOfSides, titleWithoutTarget}: Fault,
	targets: readonly Target[],
): string {
	const names = uniq(targets.map(({name}) => name));
	if (titleWithoutTarget !== undefined && names.length === 0) {
		return titleWithoutTarget;
	}
	return titleOfSides === undefined || names.length === 1
		? `${title} ${names.join(', ')}`
		: `${titleOfSides} ${joined(names)}`;
}

/** A nested list is one side, and so is a range of nodes. A lone range of all nodes leaves no other side, so it isolates each. */
function sidesOf(step: Extract<Step, {kind: 'fault' | 'ramp'}>, aim: Aim): readonly Target[] {
	const {network} = aim;
	const written = step.nested ?? step.targets;
	return written.flatMap(entry => {
		const targets = [entry].flat().flatMap(text => resolveAt(text, step, aim));
		const devices = devicesOfTargets(targets);
		if (typeof entry !== 'string') {
			const names = nameRanges(targets.map(({name}) => name));
			return groupTargets(network, `[${names.join(', ')}]`, devices);
		}
		const isRange = isNamedSelector(entry) && targets.every(({kind}) => kind === 'node');
		const isAll = written.length === 1 && isSubset(devices, nodesOf(network));
		return isRange && !isAll ? groupTargets(network, entry.replace(/^.*:/, ''), devices) : targets;
	});
}

function startFault(
	step: Extract<Step, {kind: 'fault' | 'ramp'}>,
	request: Parameters<typeof step.fault.start>[0],
	aim: Aim,
): readonly Effect[] {
	try {
		return step.fault.start(request);
	} catch (error) {
		const problem = error instanceof RingproofError ? error.problems[0] : undefined;
		if (problem === undefined) {
			throw error;
		}
		// With a named target, this is a mistake in the file. With a role as the target, the scenario just does not fit
		// this design.
		if (step.targets.every(isNamedSelector) || (error instanceof Mistake && aim.isOwnTest)) {
			throw atStep(step, aim, problem);
		}
		throw error instanceof NotModelled
			? new Unanswerable(problem.message)
			: new Refused(problem.message);
	}
}
