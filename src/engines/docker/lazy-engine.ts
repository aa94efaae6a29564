/** The live engine with all its members, before its code is loaded. Docker's client alone takes longer to load than the whole library. */
import {bug} from '../../core/errors.ts';
import type {EngineOptions} from '../interface/engine.types.ts';
import {daemonsOf} from './daemons.ts';
import type {DockerEngine} from './engine.ts';
import {labNetwork} from './lab-network.ts';
import {newRunId} from './labels.ts';
import {openLiveJournal} from './live-journal.ts';
import {resetsNodes} from './watchdog.ts';

export function lazyDockerEngine(options: EngineOptions): DockerEngine {
	const [run, journal] = [newRunId(), openLiveJournal(options.network.cluster)];
	let loading: Promise<DockerEngine> | undefined;
	let real: DockerEngine | undefined;
	const load = (): Promise<DockerEngine> =>
		(loading ??= import('./engine.ts').then(
			({createDockerEngine}) => (real = createDockerEngine(options, run, journal)),
		));
	/** Makes an asynchronous member, which loads the engine. After that it adds no delay, so calls keep their order. */
	const later =
		<Args extends unknown[], Answer>(
			member: (engine: DockerEngine) => (...args: Args) => Promise<Answer>,
		) =>
		async (...args: Args): Promise<Answer> =>
			member(real ?? (await load()))(...args);
	/** Returns the engine for a member that needs a running lab. */
	const running = (): DockerEngine => real ?? bug('The lab is not up');
	return {
		kind: 'docker',
		evidence: 'measured',
		run,
		image: () => running().image(),
		attach: async (device, start) => (await load()).attach(device, start),
		containers: {
			check: later(({containers}) => containers.check),
			compose: later(({containers}) => containers.compose),
			list: () => running().containers.list(),
			run: (...args) => running().containers.run(...args),
		},
		untilReady: later(engine => engine.untilReady),
		exec: later(engine => engine.exec),
		capture: later(engine => engine.capture),
		noteHostLoad: () => real?.noteHostLoad(),
		lacks: later(engine => engine.lacks),
		up: later(engine => engine.up),
		untilPathsWork: later(engine => async () => engine.untilPathsWork?.()),
		startCluster: later(engine => engine.startCluster),
		stopCluster: later(engine => engine.stopCluster),
		corosyncFiles: {
			write: later(({corosyncFiles}) => corosyncFiles.write),
			reload: later(({corosyncFiles}) => corosyncFiles.reload),
			ask: later(({corosyncFiles}) => corosyncFiles.ask),
		},
		nowMs: journal.nowMs,
		apply: later(engine => engine.apply),
		heal: later(engine => engine.heal),
		waitFor: later(engine => engine.waitFor),
		pass: later(engine => engine.pass),
		probe: later(engine => engine.probe),
		record: happening => (real ?? journal).record(happening),
		history: journal.history,
		versions: later(engine => engine.versions),
		captures: later(engine => engine.captures),
		records: () => real?.records() ?? [],
		daemons: device => real?.daemons(device) ?? daemonsOf(labNetwork(options.network), device),
		detach: later(engine => engine.detach),
		realTimeRefusal: () => real?.realTimeRefusal() ?? null,
		...(resetsNodes(options) && {isResetComing: () => real?.isResetComing?.() === true}),
		notes: () => real?.notes?.() ?? [],
		down: later(engine => engine.down),
		[Symbol.asyncDispose]: later(engine => engine.down),
	};
}
