/** Plans the change from one design of a cluster to another. The plan is simulated afterwards. */
import {difference, intersection, compact} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import {RingproofError} from '../../../core/errors.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {isSameJson, keysOf, patchBetween} from '../../../core/merge-patch.ts';
import type {Mapping} from '../../../core/ranges.ts';
import {shellLine} from '../../../core/shell-line.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	type ConfigFile,
	designedFile,
	findConfigFlaw,
} from '../../../engines/scenario/config/config-file.ts';
import {findPart, isLostWith} from '../parts.ts';
import type {Plan, ScenarioFrame, Section} from '../plan.types.ts';
import type {PlanStep, ScenarioStep, StepCost} from '../../procedures/step.types.ts';
import {startOf, type PlanStart} from '../state/start.ts';
import {faultSteps, healthStep} from '../expected.ts';
import {nodeSelector} from '../../procedures/shell.ts';
import {editStep, rescueSteps} from './config-steps.ts';
import {type DesignDifference, differencesOf} from './differences.ts';
import {type Exposure, forecastExposure, describeNewlyFatal} from './exposure.ts';
import {cleanUpSteps, prepareSteps} from './hardware-steps.ts';
import {retireSteps} from './retire-steps.ts';
import {mtuSteps} from './mtu-steps.ts';
import {fencingSteps, unplannedForNodes} from './new-nodes.ts';
import {nodeidsOf, notPlanned} from './not-planned.ts';
import {type CorosyncEdit, editsBetween, firstAndLastConfigFiles, knetMtuOf} from './order.ts';
import {type ChangeScope, scopeOf, type ChangeSide} from './scope.ts';
import {buildStagingDesign} from './stage.ts';
import {writtenEdit} from './written-edit.ts';
import {
	describeBrokenLink,
	describeMissingPath,
	describeNarrowCable,
	findChangeRefusal,
} from './refusals.ts';
import {type ChangePhase, withHaDisarmedWhereDelicate} from './disarmed.ts';
import {addressChanges} from './addresses.ts';
import {recoverySteps, findGuestsOfDeadNodes, unrecoveredLines} from './stranded-guests.ts';
import {hostNameSteps} from './host-names.ts';
import {jobDeletionSteps, jobReplacementSteps} from './replication-steps.ts';
import {transferNetworkSteps} from './transfer-networks.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {freezesCluster, isNoticed} from '../../../outcome/severity.ts';
import {answerNo, cannotTell, planSection, slugOf, forecastOnly} from '../draft.ts';
import {checksBeforeEmptying} from '../state/on-change.ts';

export type ChangeRequest = {
	readonly old: ChangeSide;
	readonly next: ChangeSide;
	/** The state of the running cluster. */
	readonly start: PlanStart;
	/** Compiles the new design with a patch. Throws a RingproofError with the mistakes of the result. */
	readonly compile: (patch: Mapping) => Network;
};

type Change = Pick<ChangeRequest, 'start'> & {
	readonly scope: ChangeScope;
	readonly differences: readonly DesignDifference[];
	/** The old design with all new hardware in place, on which the change is simulated. */
	readonly stage: Network;
	/** `first` and `last` are corosync.conf before and after the change. */
	readonly first: ConfigFile;
	readonly last: ConfigFile;
	readonly down: readonly Failure[];
	/** The nodes that are already down. */
	readonly dead: readonly DeviceId[];
};

/**
 * Plans the change from one design to another. A refusal has no steps, and answers `no` or `cannot-tell`. A plan with steps answers `yes` or
 * `cannot-tell` here, and may still become a `no` when it is simulated.
 */
export function planChange(request: ChangeRequest): Plan {
	const scope = scopeOf(request.old, request.next);
	const differences = differencesOf(scope);
	const dead = [...scope.kept, ...scope.removed].filter(node =>
		isLostWith(request.start.down, node),
	);
	const gone = intersection(dead, scope.removed);
	const unplanned = [
		...unrecoveredLines(findGuestsOfDeadNodes(scope, gone), dead),
		...notPlanned(scope, differences),
	];
	const blank = blankPlan(scope, unplanned);
	const refusal = findChangeRefusal(scope, dead);
	if (refusal !== null) {
		return {...blank, ...refusal};
	}
	const patch = patchBetween(scope.next.spec, buildStagingDesign(scope, differences));
	const stage = compiled(request, patch);
	if (typeof stage === 'string' || stage.cluster === null) {
		const why = typeof stage === 'string' ? stage : '';
		const lines = [
			why,
			'Plan the removals first, to a design in between, and the additions from there.',
		];
		const reason = 'the old and the new parts cannot exist side by side';
		return {
			...blank,
			reason,
			sections: [planSection('conflict', 'Conflict', lines), ...blank.sections],
		};
	}
	const [first, last] = firstAndLastConfigFiles(scope, stage.cluster);
	const down = request.start.down.map(({id}) => findPart(stage, id));
	const change = {...request, scope, differences, stage, first, last, down, dead};
	const edits = editsBetween(scope, [first, last], dead);
	const flaw = [first, ...edits.map(({after}) => after)]
		.map(findConfigFlaw)
		.find(found => found !== null);
	if (flaw !== undefined) {
		return {
			...blank,
			reason: `corosync would not start with a configuration on the way, since ${flaw}`,
		};
	}
	const gap =
		cleanUpSteps(scope, differences).length === 0 ? null : describeMissingPath(scope.next);
	if (gap !== null) {
		return {...blank, ...answerNo(`once the old parts are taken away, ${gap}`)};
	}
	const configBefore = writtenEdit(stage, designedFile(stage.cluster), first);
	// `keys` are the top-level keys of the plan's scenario. These two give the design and the corosync.conf that it starts with.
	const head = {...(keysOf(patch).length > 0 && {designPatch: patch}), configBefore};
	const open = [...unplanned, ...unplannedForNodes(scope, edits)];
	const plan = withSteps(blankPlan(scope, open), change, edits);
	return {...plan, scenario: {...plan.scenario, keys: {...head, ...plan.scenario.keys}}};
}

/** Returns a plan without steps. Its only section lists what is not planned, and `withAnswer` counts those lines. */
function blankPlan({old, next}: ChangeScope, unplanned: readonly string[]): Plan {
	const slug = slugOf(next.name, 50);
	return forecastOnly(next, {
		name: slug === '' ? 'change' : `change-to-${slug}`,
		title: `Change ${old.file} to ${next.file}`,
		...cannotTell(''),
		sections: [planSection('not-planned', 'Not planned', unplanned)],
		steps: [],
		assumptions: [],
		scenario: {before: [], keys: {}},
	});
}

/** Compiles the patched design, or returns the first error message. */
function compiled({compile}: ChangeRequest, patch: Mapping): Network | string {
	try {
		return compile(patch);
	} catch (error) {
		if (error instanceof RingproofError) {
			return error.problems[0]?.message ?? error.message;
		}
		throw error;
	}
}

function withSteps(blank: Plan, change: Change, edits: readonly CorosyncEdit[]): Plan {
	const {scope, differences, stage, first, last, down, dead} = change;
	const exposure = forecastExposure(stage, {file: first, absent: [], down});
	const prepare = prepareSteps(scope, differences);
	if (!exposure.hasQuorum) {
		const isRescue =
			dead.length === 0 && edits.length > 0 && edits.every(({kind}) => kind === 'add-link');
		return isRescue
			? withAnswer(blank, change, {
					before: [],
					isRescue,
					steps: [...prepare, ...rescueSteps(stage, {before: first, after: last})],
				})
			: {
					...blank,
					...answerNo(
						'the cluster has no quorum. Repair what is down, or plan nothing but a new link around it',
					),
				};
	}
	const mtu = mtuSteps(scope, differences);
	const reason =
		(down.length === 0 ? null : describeBrokenLink(stage, edits, down)) ??
		(mtu.steps.length === 0 ? null : describeNarrowCable(scope.next));
	if (reason !== null) {
		return {...blank, ...answerNo(reason)};
	}
	// The forecast state of the old cluster with the parts that are down, which the first step checks.
	const start = startOf({...change.start, maintenance: new Set(), live: null});
	const work = workSteps(change, edits, {exposure, mtu: mtu.steps});
	const steps = work.length === 0 ? [] : [healthStep(start, {isNetwork: true}), ...work];
	const plan = withAnswer(blank, change, {before: mtu.before, steps});
	return {...plan, sections: [...afterwards(change, exposure), ...plan.sections]};
}

/**
 * The steps of a change on a cluster that has quorum, in their order. A phase `isDelicate` if it may interrupt quorum: it changes links, addresses
 * or an MTU, or leaves too few votes. HA is disarmed around it. Its `nodes` are those that run throughout it.
 */
function workSteps(
	change: Change,
	edits: readonly CorosyncEdit[],
	{exposure, mtu}: {readonly exposure: Exposure; readonly mtu: readonly PlanStep[]},
): readonly PlanStep[] {
	const {scope, differences, stage, first, last, dead, start} = change;
	// knet_mtu falls before the interfaces' MTU does, and rises after it.
	const editsBeforeMtu =
		edits.findLastIndex(
			({kind, before, after}) => kind === 'knet-mtu' && knetMtuOf(after) < knetMtuOf(before),
		) + 1;
	const phasesOf = (some: readonly CorosyncEdit[]) =>
		some.flatMap(edit => phasesOfEdit(change, edit, exposure));
	const renumbers = addressChanges(scope, differences).some(({before}) => before !== null);
	const running = ({nodes}: ConfigFile): readonly DeviceId[] => difference(nodes, dead);
	// Guests come back as early as they can. Those that go to a new node wait until it has joined.
	const recovery = (targets: readonly DeviceId[]): readonly PlanStep[] =>
		recoverySteps(
			scope,
			findGuestsOfDeadNodes(scope, dead).filter(({to}) => targets.includes(to)),
		);
	const deadJobs = dead.flatMap(node =>
		jobDeletionSteps(scope.old, node, {on: running(first), isDead: true}),
	);
	const early = (steps: readonly PlanStep[], isDelicate = false): ChangePhase => ({
		steps,
		isDelicate,
		nodes: running(first),
	});
	const late = (steps: readonly PlanStep[], isDelicate = false): ChangePhase => ({
		steps,
		isDelicate,
		nodes: last.nodes,
	});
	return withHaDisarmedWhereDelicate(start, stage, [
		early([...recovery(scope.kept), ...deadJobs]),
		early(prepareSteps(scope, differences), renumbers),
		early(fencingSteps(scope, stage)),
		...phasesOf(edits.slice(0, editsBeforeMtu)),
		early(mtu, true),
		...phasesOf(edits.slice(editsBeforeMtu)),
		late(
			[
				...transferNetworkSteps(scope),
				...hostNameSteps(scope, differences),
				...cleanUpSteps(scope, differences),
			],
			renumbers,
		),
		late([...recovery(scope.added), ...jobReplacementSteps(scope)]),
	]);
}

function phasesOfEdit(
	change: Change,
	edit: CorosyncEdit,
	initialExposure: Exposure,
): readonly ChangePhase[] {
	const {scope, stage, dead, down, last} = change;
	const isAlive = 'node' in edit && !dead.includes(edit.node);
	// A node is listed before it votes, and stops voting before it is removed. Meanwhile it is `absent`: in the file, but without a vote.
	const file = edit.kind === 'remove-node' && isAlive ? edit.before : edit.after;
	const exposure = forecastExposure(stage, {file, absent: isAlive ? [edit.node] : [], down});
	// Each edit raises the file's version, but `last` always has 1, so the comparison resets it. The final state's risks are listed under
	// "Afterwards", and not as this step's cost.
	const isFinal = !isAlive && isSameJson({...file, version: 1}, last);
	const fatal = isFinal ? null : describeNewlyFatal(stage, exposure, initialExposure);
	const until =
		edit.kind === 'add-node'
			? `Until ${edit.node} has joined`
			: edit.kind === 'remove-node' && isAlive
				? `Until ${edit.node} is removed`
				: 'After this step';
	const cost = quorumCost(exposure, fatal, until);
	const step = editStep(stage, edit, dead);
	const isDelicate = needsDisarming(edit, exposure);
	const nodes = difference(intersection(edit.before.nodes, edit.after.nodes), dead);
	if (edit.kind === 'remove-node' && isAlive) {
		const {emptying, powerOff} = retireSteps(scope, stage, edit);
		return [
			{
				steps: [...checksBeforeEmptying(edit.node, change.start, scope.next), ...emptying],
				isDelicate: false,
				nodes,
			},
			{steps: [{...powerOff, cost}, step], isDelicate, nodes},
		];
	}
	return [{steps: [{...step, cost}], isDelicate, nodes}];
}

const needsDisarming = ({kind}: CorosyncEdit, {hasQuorum}: Exposure): boolean =>
	!hasQuorum || ['add-link', 'remove-link', 'knet-mtu'].includes(kind);

function quorumCost({hasQuorum}: Exposure, fatal: string | null, until: string): StepCost | null {
	if (!hasQuorum) {
		return {consequence: 'frozen', text: `${until}, the cluster has no quorum.`};
	}
	return fatal === null
		? null
		: {consequence: 'unnoticed', text: `${until}, quorum is lost if ${fatal} fails.`};
}

function afterwards(
	{scope, stage, last, down}: Change,
	initialExposure: Exposure,
): readonly Section[] {
	const fatal = describeNewlyFatal(
		stage,
		forecastExposure(stage, {file: last, absent: [], down}),
		initialExposure,
	);
	const nodeids = nodeidsOf(scope);
	const renumbered = scope.next.corosync.members.filter(
		({device, nodeid}) => nodeids.get(device) !== nodeid,
	);
	const lines = compact([
		fatal !== null && `Quorum is lost if ${fatal} fails, which the old cluster survives.`,
		renumbered.length > 0 &&
			`Write the real nodeids into ${scope.next.file}: ${joined(renumbered.map(({device}) => `${device} has ${nodeids.get(device) ?? 0}`))}.`,
	]);
	return [planSection('afterwards', 'Afterwards', lines)];
}

/** The steps of a change. `before` are scenario steps that set up its starting state, such as the old MTUs. A rescue begins without quorum. */
type Work = Pick<ScenarioFrame, 'before'> & Pick<Plan, 'steps'> & {readonly isRescue?: boolean};

function withAnswer(blank: Plan, change: Change, work: Work): Plan {
	const {scope} = change;
	const {steps} = work;
	const unplannedCount = blank.sections.flatMap(({lines}) => lines).length;
	const costly = steps.flatMap(({cost}, index) =>
		cost === null || !isNoticed(cost) ? [] : `step ${index + 1}`,
	);
	const safe = `${steps.length} steps lead to the new design${costly.length === 0 ? ' without an outage' : `, at the cost that is named in ${joined(costly)}`}`;
	return {
		...blank,
		answer: unplannedCount === 0 ? 'yes' : 'cannot-tell',
		reason:
			unplannedCount > 0
				? `${unplannedCount === 1 ? 'one difference between the designs is' : `${unplannedCount} differences between the designs are`} not planned`
				: steps.length === 0
					? 'the designs describe the same cluster, so there is nothing to do. A reinstall is two changes: to a design without that node, and back'
					: safe,
		steps,
		assumptions: [
			'The cluster is as the old design says, and all nodes run the same corosync.',
			'New hardware and addresses work as designed. Cabling and the migration of guests are not simulated.',
			`\`${shellLine(['ringproof', 'check', scope.next.file])}\` shows whether the new design is a good one.`,
		],
		scenario: frameOf(change, work),
	};
}

/**
 * Returns the scenario's opening steps and overall limits. Parts that are already down fail first, and their cost does
 * not count.
 */
function frameOf(
	{stage, first, last, down, dead}: Change,
	{before, steps, isRescue = false}: Work,
): ScenarioFrame {
	const isFrozen = steps.some(({cost}) => cost !== null && freezesCluster(cost));
	const alive = difference(first.nodes, dead);
	const given: readonly ScenarioStep[] =
		down.length === 0
			? []
			: [
					...down.flatMap(faultSteps),
					{wait: 'settled'},
					{expect: {quorate: isRescue ? 'none' : nodeSelector(stage, alive)}},
				];
	const expect = {
		quorate: nodeSelector(stage, last.nodes),
		...(!isFrozen && {withoutQuorumMax: '5s'}),
		...(down.length > 0 && {since: 'first-expect'}),
		...(down.length > 0 && !isRescue && {reset: 'none'}),
	};
	return {
		before: [...before, ...given],
		keys: {expect, ...(down.length === 0 && {failOnHarm: true})},
	};
}
