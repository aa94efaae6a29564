/** The object that `startLab` returns. Each member checks its arguments, and hands the work on. */
import {intersection} from 'es-toolkit/array';
import * as z from 'zod';
import {bug, usage} from '../../core/errors.ts';
import {suggest} from '../../core/nearest.ts';
import {intersects} from '../../core/lists.ts';
import {startOnNode} from '../../engines/docker/attached/testcontainers.ts';
import {partitionsAfter} from '../../engines/interface/partitions.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {MOMENTS} from '../../engines/interface/stored-words.ts';
import {placementSchema} from '../../engines/scenario/commands/command.schema.ts';
import {fullRecoveryMs} from '../../engines/scenario/patience.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {checkedAsync, hasKeys, made, type Signature, warn} from '../arguments.ts';
import {report} from '../report/report.ts';
import {
	type LabTest,
	liveEngine,
	reportInputOf,
	requireCorosync,
	requireKept,
	requireMeasured,
	requireMet,
	requireUnharmed,
	snapshotRun,
} from './lab-test.ts';
import {readLog} from './logs.ts';
import {cableNamed, deviceNamed, serverNamed} from './names.ts';
import {followingIdleTime, noticingOwnWaits} from './own-waits.ts';
import {measureRoundTrips} from './round-trip.ts';
import {startServices} from './services.ts';
import type {AttachOptions, InjectedFault, RunningLab} from './running-lab.types.ts';

/** Makes a member that checks its arguments, and that works only while the lab runs. */
type Member = <Args extends unknown[], Answer>(
	name: string,
	signature: Signature,
	call: (...args: Args) => Promise<Answer>,
) => (...args: Args) => Promise<Answer>;

const name = z.string();

export function runningLab(test: LabTest): RunningLab {
	const {engine, scenario} = test;
	let ending: Ending | undefined;
	let hasStopped = false;
	const asStep = noticingOwnWaits(test);
	const inTime = followingIdleTime(test);
	const stop = async (): Promise<void> => {
		const end = () => asStep(() => Promise.resolve((ending ??= endingOf(test))));
		const ended = await (ending === undefined ? inTime(end) : end());
		await ended.removed;
		// A lab that has broken down has no run, and its calls have said so.
		const run = await ended.run.catch(() => null);
		if (run === null) {
			// An expectation whose watch was cut off must not pass in silence.
			await (ended.isWatching ? ended.run : null);
			return;
		}
		const jobs = hasStopped
			? []
			: (run.expectations ?? []).filter(({moment}) => moment === MOMENTS.inBackground);
		hasStopped = true;
		requireKept(test, run, [...test.watched, ...jobs]);
		requireUnharmed(test, run);
	};
	const requireRunning = (): void => {
		if (ending !== undefined) {
			throw usage('lab-stopped', 'This lab has been stopped.', 'Start another with `startLab`.');
		}
	};
	const member: Member = (title, signature, call) =>
		checkedMember(title, signature, async (...args) => {
			requireRunning();
			try {
				return await inTime(() => call(...args));
			} catch (error) {
				// A call that `stop` has cut off fails for that reason alone.
				requireRunning();
				throw error;
			}
		});
	const step: Member = (title, signature, call) =>
		member(title, signature, (...args) => asStep(() => call(...args)));
	return {
		run: engine.run ?? '',
		image: engine.image?.() ?? '',
		...faultMembers(test, step),
		...stepMembers(test, step),
		...clusterMembers(test, member),
		...deviceMembers(test, member),
		faults: withoutArguments('faults', scenario.faults.active),
		history: withoutArguments('history', engine.history),
		report: checkedMember('report', {format: name.optional()}, async (format = 'html') =>
			report(reportInputOf(test, await (ending?.run ?? snapshotRun(test))), format),
		),
		// Test runners pass their context to a hook, as in `t.after(lab.stop)`, so an argument is no mistake here.
		stop,
		[Symbol.asyncDispose]: stop,
	};
}

type Ending = {
	readonly run: Promise<ScenarioRun>;
	readonly removed: Promise<void>;
	readonly isWatching: boolean;
};

/** Takes the final run and removes the lab. It first waits if a fault has had no time to act, or an expectation passed before the cluster had reacted. */
function endingOf(test: LabTest): Ending {
	const {engine, scenario, watched} = test;
	const open = scenario.watched();
	// An expectation that has thrown needs no more time.
	const hasThrown = open.length > 0 && !intersects(open, watched);
	if (hasThrown || !scenario.isUnfinished()) {
		return {run: snapshotRun(test), removed: engine.down(), isWatching: false};
	}
	const run = scenario.finish().then(() => snapshotRun(test));
	return {
		run,
		removed: Promise.allSettled([run]).then(() => engine.down()),
		isWatching: open.length > 0,
	};
}

/** An expectation that has passed is "watched" for as long as it has to keep holding. This throws if one whose watch has ended did not hold. */
async function judgeWatched(test: LabTest): Promise<void> {
	const due = test.watched.filter(expectation => !test.scenario.isWatching(expectation));
	if (due.length > 0) {
		requireKept(test, await snapshotRun(test, {goesOn: true}), due);
	}
}

const FAULT_STEP = z.looseObject({fault: name, target: name.or(z.array(name.or(z.array(name))))});

function faultMembers(test: LabTest, member: Member): Pick<RunningLab, 'inject' | 'heal'> {
	const {scenario} = test;
	const {lab, faults} = scenario;
	return {
		inject: member('inject', {step: FAULT_STEP}, async step => {
			const {fault} = await scenario.step(step);
			if (fault === undefined) {
				bug('The step has started no fault');
			}
			if (fault.atStart.warning !== undefined) {
				warn(fault.atStart.warning);
			}
			await fault.over();
			if ((fault.atStart.leftMs ?? 0) > 0) {
				scenario.noteOwnWait();
			}
			await judgeWatched(test);
			const {id, title} = fault.atStart;
			const heal = async (): Promise<void> => {
				await fault.heal();
				await judgeWatched(test);
			};
			return {id, title, heal: member('heal', {}, heal)};
		}),
		heal: member('heal', {fault: z.unknown()}, async (fault?: unknown) => {
			const id = hasKeys(fault, ['id']) ? (fault as InjectedFault).id : fault;
			if (typeof id === 'string' && faults.ids().includes(id)) {
				await scenario.heal([id]);
			} else {
				// Released versions ignored the argument and ended every fault, so this is no error.
				if (fault !== undefined) {
					const known = suggest(typeof id === 'string' ? id : '', faults.ids(), 'Ids');
					warn(`The argument of \`heal\` names no fault of this lab, so all faults end. ${known}`);
				}
				await scenario.heal(faults.ids());
			}
			await judgeWatched(test);
			const limitMs = fullRecoveryMs(lab, scenario.patience());
			return lab.isBroken() || (await lab.waitForHealthy(limitMs)) === 'met';
		}),
	};
}

function stepMembers(test: LabTest, member: Member): Pick<RunningLab, 'expect' | 'step'> {
	const {scenario} = test;
	const runStep = async (step: Readonly<Record<string, unknown>>) => {
		const {expectation, results = []} = await scenario.step(step);
		if ('probe' in step) {
			requireMeasured(String(step['probe']), results);
		}
		await judgeWatched(test);
		if (expectation === undefined) {
			return {results, claims: []};
		}
		const claims = await requireMet(test, expectation);
		test.watched = [...test.watched, expectation];
		return {results, claims};
	};
	return {
		expect: member('expect', {expectation: z.looseObject({})}, async expectation => {
			return (await runStep({expect: expectation})).claims;
		}),
		step: member('step', {step: z.looseObject({})}, async step => (await runStep(step)).results),
	};
}

const ROUND_TRIP_OPTIONS = z.object({path: name, count: z.number(), interval: z.string()});

function clusterMembers(
	test: LabTest,
	member: Member,
): Pick<RunningLab, 'settle' | 'quorate' | 'partitions' | 'roundTrip'> {
	const {engine, scenario, design} = test;
	const partitions = async (call: string) => {
		requireCorosync(design.network, call);
		// This throws if the lab has broken down, and its history is therefore out of date.
		await engine.pass(0);
		return partitionsAfter(design.network, engine.history());
	};
	return {
		settle: member('settle', {}, async () => {
			const patience = scenario.patience();
			const wait = {...patience, endsIfFlapping: true};
			return (await scenario.lab.waitForQuiet(wait, patience.settleLimitMs)) === 'met';
		}),
		partitions: member('partitions', {}, () => partitions('partitions()')),
		quorate: member('quorate', {}, async () => {
			const quorate = (await partitions('quorate()')).flatMap(partition =>
				partition.quorate ? partition.nodes : [],
			);
			return intersection(memberIds(design.network), quorate);
		}),
		roundTrip: member(
			'roundTrip',
			{from: name, to: name, options: ROUND_TRIP_OPTIONS},
			(from, to, options = {}) => measureRoundTrips(test, [from, to], options),
		),
	};
}

const ATTACH = {
	node: name,
	container: made(
		'a GenericContainer of testcontainers that is not started, and for a compose file a call of `compose`',
		['withNetworkMode', 'withLabels', 'start'],
	),
	options: z.object({clientOn: name, name}),
};

const ATTACHED = z.custom(
	value => typeof value === 'string' || hasKeys(value, ['getId']),
	'expected what `attach` returns, or a container’s name',
);

const COMMAND = z.union([z.string(), z.array(z.string()).min(1)], {
	error: 'expected a list of words, or a line for `sh`',
});

function deviceMembers(
	test: LabTest,
	member: Member,
): Pick<RunningLab, 'attach' | 'compose' | 'ready' | 'exec' | 'logs' | 'capture'> {
	const {network} = test.design;
	return {
		compose: member('compose', {file: name, place: placementSchema}, (file, place) =>
			startServices(test, file, place),
		),
		attach: member('attach', ATTACH, async (server, container, options: AttachOptions = {}) => {
			const engine = liveEngine(test, 'attach');
			const node = serverNamed(network, server);
			const clientOn = serverNamed(network, options.clientOn ?? server);
			const placement = {node, clientOn, name: options.name, warn};
			return engine.attach(node, place => startOnNode(container, {...place, ...placement}));
		}),
		ready: member('ready', {container: ATTACHED}, container =>
			liveEngine(test, 'ready').untilReady(
				typeof container === 'string' ? container : container.getId(),
			),
		),
		exec: member('exec', {device: name, command: COMMAND}, async (device, command) => {
			const engine = liveEngine(test, 'exec');
			const [program = '', ...rest] = typeof command === 'string' ? ['sh', '-c', command] : command;
			test.scenario.noteOwnAction();
			return engine.exec(deviceNamed(network, device), [program, ...rest]);
		}),
		logs: member('logs', {device: name, daemon: name.optional()}, (device, daemon) =>
			Promise.resolve(readLog(liveEngine(test, 'logs'), network, {device, daemon})),
		),
		capture: member('capture', {cable: name}, async cable => {
			const stop = await liveEngine(test, 'capture').capture(cableNamed(network, cable));
			return {stop: member('stop', {}, stop)};
		}),
	};
}

const checkedMember: Member = (title, signature, call) => {
	const checked = checkedAsync(title, signature, call);
	return (...args) => {
		warnOfSurplus(title, Object.keys(signature), args);
		return checked(...args);
	};
};

function withoutArguments<Answer>(title: string, call: () => Answer): () => Answer {
	return (...args: readonly unknown[]) => {
		warnOfSurplus(title, [], args);
		return call();
	};
}

function warnOfSurplus(title: string, parameters: readonly string[], args: readonly unknown[]) {
	if (args.slice(parameters.length).some(value => value !== undefined)) {
		warn(`\`${title}(${parameters.join(', ')})\` was given a further argument, and ignores it.`);
	}
}
