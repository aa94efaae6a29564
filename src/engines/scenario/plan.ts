/**
 * Plans the runs of scenarios on a network. Selectors become targets, faults become effects, and `each` becomes one
 * run per target.
 */
import {intersection} from 'es-toolkit/array';

import {intersects, pushAll} from '../../core/lists.ts';
import {RingproofError, invalidInput, type Problem} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {DocumentPath} from '../../core/places.ts';
import {createPrng} from '../../core/prng.ts';
import type {ComposeRequest, ContainerOnNode} from '../interface/containers.ts';
import type {Expectation} from '../interface/expectation.types.ts';
import type {Probe} from '../interface/probe.types.ts';
import {MOMENTS} from '../interface/stored-words.ts';
import {isAllSelector, isEachSelector} from '../faults/_selectors.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {
	type Aim,
	type AimedStep,
	atStep,
	hitDevices,
	Refused,
	resolveAt,
	targetsOf,
	Unanswerable,
	withStepPlace,
} from './aim.ts';
import {containersOf, placedNodes, planRunStep} from './commands/plan-commands.ts';
import {findConfigFlaw, type ConfigEdit} from './config/config-file.ts';
import type {WrittenEdit} from './config/edit.schema.ts';
import {changesConfig, planChanges, type PlannedChanges} from './config/plan-changes.ts';
import {findAbsentPart, planEdit} from './config/plan-edit.ts';
import {describeMissingTargets, unmetNeed} from './needs.ts';
import {planExpected} from './plan-expected.ts';
import {planFault, planFaultStep} from './plan-fault.ts';
import {planShipped} from './plan-shipped.ts';
import {plannedProbes, ringsOf} from './planned-probes.ts';
import {pickTargets, pickedName, type Picked} from './picked-targets.ts';
import type {PlannedAction, PlannedRun, PlannedStep} from './plan.types.ts';
import type {ProbeSpec, Scenario, Step} from './scenario.types.ts';
import {ofKind} from '../../core/of-kind.ts';
import {devicesOfTargets} from '../faults/_effects.ts';
import {conflictOfKeys, selectorsOf} from './cross-step-checks.ts';

export type RunPlanOptions = {
	readonly network: Network;
	readonly seed: number;
	/** With `one-of-each-kind`, `each:…` breaks only the first of several interchangeable parts. */
	readonly each?: 'every' | 'one-of-each-kind';
	/** The containers that a running lab has already. */
	readonly containers?: readonly ContainerOnNode[];
	/** Whether a user asked for these scenarios. Those that are not shipped are then the user's own tests. */
	readonly areNamed?: boolean;
};

/**
 * Plans the runs of all scenarios, in order. Throws one error (exit code 65) that lists every unknown name and every
 * impossible fault on a named target, with their places in the files.
 */
export function planRuns(
	scenarios: readonly Scenario[],
	{network, seed, each = 'every', containers: running = [], areNamed = false}: RunPlanOptions,
): readonly PlannedRun[] {
	return mapCollectingProblems(scenarios, scenario => {
		const compose = composeOf(scenario, network);
		const containers = compose === undefined ? running : containersOf(compose.nodes);
		// A test draws the same targets alone and beside a namesake.
		const prng = createPrng(seed, scenario.shortName ?? scenario.name);
		const isOwnTest = areNamed && scenario.isShipped !== true;
		const aim = {network, prng, compose, containers, isOwnTest, isNamed: areNamed, each: null};
		const plan = (variant: Scenario) => planScenario({...aim, scenario: variant}, each);
		return scenario.isShipped === true
			? planShipped(scenario, {network, isNamed: areNamed, plan})
			: plan(scenario);
	}).flat();
}

export function composeOf(scenario: Scenario, network: Network): ComposeRequest | undefined {
	const {compose, placeOf} = scenario;
	return (
		compose && {
			file: compose.file,
			...(compose.side && {side: compose.side}),
			...(compose.isDefault && {isDefault: true}),
			nodes: withStepPlace({path: ['compose', 'place']}, {scenario}, () =>
				placedNodes(network, compose.place),
			),
			place: placeOf(['compose'], 'key'),
		}
	);
}

/** Maps the items and continues after a mistake, so that all mistakes are thrown together. */
export function mapCollectingProblems<T, R>(
	items: readonly T[],
	work: (item: T, index: number) => R,
): readonly R[] {
	const problems: Problem[] = [];
	const results = items.flatMap((item, index) => {
		try {
			return [work(item, index)];
		} catch (error) {
			if (!(error instanceof RingproofError)) {
				throw error;
			}
			pushAll(problems, error.problems);
			return [];
		}
	});
	if (problems.length > 0) {
		throw invalidInput(problems);
	}
	return results;
}

function planScenario(
	aim: Aim & {readonly each: null},
	which: NonNullable<RunPlanOptions['each']>,
): readonly PlannedRun[] {
	const {scenario, network} = aim;
	const refusal = unmetNeed(scenario.needs, network);
	if (refusal !== null) {
		return [refusedRun(scenario, refusal)];
	}
	const aimed = scenario.steps.find(step => selectorsOf(step).some(isEachSelector));
	const selector = aimed && selectorsOf(aimed).find(isEachSelector);
	if (aimed === undefined || selector === undefined) {
		return [planRun(aim)];
	}
	const targets = resolveAt(selector, aimed, aim);
	return targets.length === 0
		? [refusedRun(scenario, describeMissingTargets([selector]))]
		: pickTargets(network, targets, which).map(picked => planPicked(aim, picked));
}

function planPicked(aim: Aim, picked: Picked): PlannedRun {
	const run = planRun({...aim, each: picked.target});
	const title = `${aim.scenario.title}: ${pickedName(picked)}`;
	return picked.standsFor.length === 0 ? run : {...run, title, standsFor: picked.standsFor};
}

function planRun(aim: Aim): PlannedRun {
	const {scenario, each} = aim;
	const base = refusedRun(scenario, null);
	const named =
		each === null
			? base
			: {
					...base,
					id: `${scenario.name}:${each.name}`,
					title: `${scenario.title}: ${each.name}`,
					tags: [...scenario.tags, each.selector],
				};
	try {
		const startNodes = startNodesOf(aim);
		const steps = mapCollectingProblems(scenario.steps, (step, index) =>
			planStep(step, index, aim),
		);
		const changes = changesConfig(scenario) ? changesOf(steps, aim) : undefined;
		const {expectAfterRepair: expected} = scenario;

		return {
			...named,
			startNodes: startNodes.filter(node => changes?.first.nodes.includes(node) ?? true),
			steps,
			...(aim.compose && {compose: aim.compose}),
			...(changes && {changes}),
			...(asksForRoundTrips(scenario) && {timesRoundTrips: true}),
			...(expected !== null && {
				expectAfterRepair: expectationOf({path: ['expectAfterRepair'], expected}, aim),
			}),
		};
	} catch (error) {
		if (error instanceof Refused) {
			return {...named, refusal: error.message, applies: error instanceof Unanswerable};
		}
		throw error;
	}
}

const asksForRoundTrips = ({timesRoundTrips, steps, expectAfterRepair}: Scenario): boolean =>
	timesRoundTrips === true ||
	[...ofKind(steps, 'expect').map(({expected}) => expected), expectAfterRepair].some(
		expected => expected?.roundTripMax !== undefined,
	);

/** A run without steps. With a `refusal` of `null`, it is the base that `planRun` fills in. */
function refusedRun(scenario: Scenario, refusal: string | null): PlannedRun {
	const {name, title, tags, recovery} = scenario;
	return {
		id: name,
		scenario: name,
		title,
		tags,
		recovery,
		startNodes: [],
		steps: [],
		refusal,
	};
}

function planStep(step: Step, index: number, aim: Aim): PlannedStep {
	const {atMs, afterMs} = step;
	return {atMs, afterMs, ...planAction(step, index, aim)};
}

function planAction(step: Step, index: number, aim: Aim): PlannedAction {
	switch (step.kind) {
		case 'fault':
			return planFaultStep(step, index, aim);
		case 'ramp':
			return planRampStep(step, index, aim);
		case 'probe':
			return {kind: 'probe', probes: probesOf(step.probe, step, aim)};
		case 'expect':
			return planExpectStep(step, aim);
		case 'run':
			return withStepPlace(step, aim, () => planRunStep(step, aim));
		case 'cluster':
			return {kind: 'cluster', action: step.action, nodes: membersAmong(step, aim)};
		case 'corosync':
			return {kind: 'corosync', action: step.action, nodes: membersAmong(step, aim)};
		case 'config': {
			const nodes = step.targets.length === 0 ? [] : membersAmong(step, aim);
			return {kind: 'config', edit: editOf(step.edit, step, aim), file: step.file, nodes};
		}
		case 'heal':
		case 'wait':
			return step;
	}
}

function planExpectStep(step: Extract<Step, {kind: 'expect'}>, aim: Aim): PlannedAction {
	const {ignoresEnds} = step;
	const expectation = {...expectationOf(step, aim), ...(ignoresEnds && {ignoresEnds})};
	return {kind: 'expect', expectation: {...expectation, isAboutActiveFaults: true}};
}

function planRampStep(step: Extract<Step, {kind: 'ramp'}>, index: number, aim: Aim): PlannedAction {
	const id = step.id ?? `${step.fault.kind}-${index + 1}`;
	const faults = step.values.map(({text, params}) => {
		const words = {params, id: `${id}-${text}`, detail: `${step.parameter} ${text}`};
		return {...planFault(step, words, aim), ramp: id};
	});
	return {
		kind: 'ramp',
		faults,
		holdMs: step.holdMs,
		...(step.confirmMs !== undefined && {confirmMs: step.confirmMs}),
		probes: step.probe === null ? [] : probesOf(step.probe, step, aim),
	};
}

function changesOf(steps: readonly PlannedStep[], aim: Aim): PlannedChanges {
	const head = {path: ['configBefore']};
	const cluster = changeableCluster(aim);
	const before = editOf(aim.scenario.configBefore ?? {}, head, aim);
	const edits = ofKind(steps, 'config').map(({edit}) => edit);
	const absent = findAbsentPart(cluster, before, edits);
	if (absent !== undefined) {
		throw new Unanswerable(
			`An edit of corosync.conf removes ${absent}, which the cluster never has.`,
		);
	}
	const changes = planChanges(cluster, before, edits);
	const flaw = findConfigFlaw(changes.first);
	if (flaw !== null) {
		const message = `corosync would not start with this configuration, since ${flaw}.`;
		throw atStep(head, aim, conflictOfKeys(message, 'Begin with one that runs.'));
	}
	return changes;
}

function changeableCluster({network: {cluster}}: Aim): Cluster {
	if (cluster === null) {
		throw new Refused('The design has no corosync, and so no corosync.conf or links.');
	}
	if (cluster.transport !== 'knet') {
		throw new Refused('Changes of corosync.conf are modelled for the transport `knet` only.');
	}
	return cluster;
}

function editOf(written: WrittenEdit, step: Pick<Step, 'path'>, aim: Aim): ConfigEdit {
	const membersOf = (targets: readonly string[]) => membersAmong({...step, targets}, aim);
	return withStepPlace(step, aim, () =>
		planEdit(written, {network: aim.network, cluster: changeableCluster(aim), membersOf}),
	);
}

function expectationOf(
	step: Pick<Extract<Step, {kind: 'expect'}>, 'path' | 'expected'>,
	aim: Aim,
): Expectation {
	const devicesOf = (selector: string, words?: readonly string[]): readonly DeviceId[] =>
		targetsOf({...step, targets: [selector]}, {...aim, words}).flatMap(({devices}) => devices);
	const hit = hitDevices(aim);
	// After the repair no fault is active.
	const waitsForStep = step.path[0] !== 'expectAfterRepair';
	const keysPath = step.path[0] === 'steps' ? [...step.path, 'expect'] : step.path;
	const placeOf = (path: DocumentPath) => aim.scenario.placeOf([...keysPath, ...path], 'key');
	return withStepPlace(step, aim, () => ({
		moment: momentOf(step),
		...planExpected(step.expected, {...aim, devicesOf, hit, waitsForStep, placeOf}),
		place: aim.scenario.placeOf(step.path) ?? null,
	}));
}

/** The moment of a step, as reports name it. */
function momentOf({path}: Pick<Step, 'path'>): string {
	const [word, index] = path;
	return word === 'steps'
		? `step ${Number(index) + 1}`
		: word === 'expect'
			? MOMENTS.afterSteps
			: MOMENTS.afterRepair;
}

function startNodesOf(aim: Aim): readonly DeviceId[] {
	const {startCluster} = aim.scenario;
	const members = memberIds(aim.network);
	if (startCluster === 'all') {
		return members;
	}
	if (startCluster === 'none') {
		return [];
	}
	return membersAmong({targets: startCluster, path: ['startCluster']}, aim);
}

function membersAmong(step: AimedStep, aim: Aim): readonly DeviceId[] {
	const wanted = devicesOfTargets(targetsOf(step, aim));
	if (aim.network.cluster === null) {
		throw new Refused('The scenario starts or stops corosync; the design has none.');
	}
	const members = memberIds(aim.network);
	const outsider = step.targets
		.flatMap(text =>
			isAllSelector(text) || isEachSelector(text) ? [] : resolveAt(text, step, aim),
		)
		.find(({devices}) => !intersects(devices, members));
	if (outsider !== undefined) {
		throw new Unanswerable(`No corosync runs at "${outsider.selector}".`);
	}
	const nodes = intersection(members, wanted);
	if (nodes.length === 0) {
		throw new Refused('No corosync runs at the step’s targets.');
	}
	return nodes;
}

/** How long flows are measured. TCP connections that share a queue need this long to take turns. */
const FLOWS_MEASURED_MS = 2000;

function probesOf(probe: ProbeSpec, step: Step, aim: Aim): readonly Probe[] {
	const {kind, path} = probe;
	if (kind === 'names') {
		// If the design lists no host names, there is nothing to compare the answers with.
		return aim.network.names.length === 0 ? [] : [{kind}];
	}
	if (kind === 'flows') {
		return [{kind, durationMs: FLOWS_MEASURED_MS}];
	}
	if (kind === 'quorum') {
		return [{kind}];
	}
	const rings = ringsOf(aim.network);
	if (path.startsWith('ring:') && !rings.some(ring => ring === path)) {
		throw atStep(step, aim, {
			code: 'unknown-name',
			message: `No ring of the cluster is "${path}".`,
			remedy: `Valid: ${['rings', ...rings, 'underlay'].join(', ')}.`,
		});
	}
	return plannedProbes({...probe, kind}, aim.network);
}
