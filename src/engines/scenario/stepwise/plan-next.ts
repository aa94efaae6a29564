/** Reads and plans one step of a scenario that has no file, with the loader's and the planner's own checks. */
import {invalidInput, usage} from '../../../core/errors.ts';
import {NO_PLACES} from '../../../core/places.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ContainerOnNode} from '../../interface/containers.ts';
import {problemsOfCommands} from '../commands/command-problems.ts';
import type {PlannedChanges} from '../config/plan-changes.ts';
import {planRuns} from '../plan.ts';
import type {PlannedStep} from '../plan.types.ts';
import {readStep} from '../read-step.ts';
import type {Scenario, Step} from '../scenario.types.ts';
import {problemsOfSteps} from '../cross-step-checks.ts';

/** A step as a scenario file has it, such as `{fault: 'cable-cut', target: 'cable:uplink1'}`. */
export type WrittenStep = Readonly<Record<string, unknown>>;

export type PlannedNextStep = {
	readonly planned: PlannedStep;
	/** The configuration changes, if this step or an earlier one needs corosync's configuration files. */
	readonly changes: PlannedChanges | undefined;
};

/** The seed picks `any-one-…` by the scenario's name, so another name would pick other targets. */
const EMPTY_SCENARIO: Scenario = {
	name: 'inject',
	title: '',
	purpose: '',
	tags: [],
	needs: {
		members: 0,
		multicastTransport: false,
		multicastPath: false,
		qdevice: false,
		guestMachines: false,
		namedParts: false,
	},
	startCluster: 'all',
	recovery: 'full',
	steps: [],
	expectAfterRepair: null,
	isStepwise: true,
	placeOf: NO_PLACES,
};

/** @throws RingproofError (65) with every mistake in the step's form */
export function readNext(written: WrittenStep, index: number): Step {
	// JSON leaves out the keys whose value is undefined.
	const {step, problems} = readStep(JSON.parse(JSON.stringify(written)), index, NO_PLACES);
	if (step === null || problems.length > 0) {
		throw invalidInput(problems);
	}
	return step;
}

type Context = {
	readonly network: Network;
	readonly seed: number;
	/** The earlier steps that this one's meaning depends on. */
	readonly earlier: readonly Step[];
	readonly containers?: readonly ContainerOnNode[];
};

/** @throws RingproofError for a name that the design lacks (65), or a target that is not exactly one (64) */
export function planNext(step: Step, context: Context): PlannedNextStep {
	const {network, seed, earlier, containers = []} = context;
	const steps = [...earlier, step];
	const problems = [
		...problemsOfSteps(step.kind === 'expect' ? steps : [step], NO_PLACES),
		...problemsOfCommands(steps, NO_PLACES),
	];
	if (problems.length > 0) {
		throw invalidInput(problems);
	}
	const [plan, ...others] = planRuns([{...EMPTY_SCENARIO, steps}], {
		network,
		seed,
		containers,
		areNamed: true,
	});
	const planned = plan?.steps.at(-1);
	if (plan === undefined || planned === undefined || others.length > 0) {
		const message = plan?.refusal ?? 'A target with `each:` stands for several faults.';
		throw usage('wrong-target', message, 'Name one target, such as `node:NAME` or `cable:NAME`.');
	}
	return {planned, changes: plan.changes};
}
