/** The live engine: a lab of containers with the real daemons, wired by the patch panel. */
import {bug, unavailable} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {CorosyncFiles} from '../interface/corosync-files.ts';
import type {Effect} from '../interface/effect.types.ts';
import {touchedCables} from '../interface/effective.ts';
import type {EngineOptions, LabEngine} from '../interface/engine.types.ts';
import {NO_EFFECTS} from '../interface/guest-servers.ts';
import type {Happening} from '../interface/history.types.ts';
import {EMULATED_WATCHDOG} from '../interface/stored-words.ts';
import {attachTo, closeAttached} from './attached/attach.ts';
import {liveContainers} from './attached/containers.ts';
import {untilReady} from './attached/ready.ts';
import {bringUpLiveLab, type LiveLab} from './bring-up.ts';
import {detachLab, removeLab} from './cleanup.ts';
import {connectDocker, dockerAnswers, bareErrorMessage, type DockerClient} from './client.ts';
import {liveCorosyncFiles} from './corosync/corosync-files.ts';
import {startLabCluster, stopLabCluster} from './corosync/corosync-process.ts';
import {daemonsOf} from './daemons.ts';
import {enact} from './effects.ts';
import {followGuestMachines, type GuestEffects} from './guest-machines.ts';
import {openLiveJournal, type LiveJournal} from './live-journal.ts';
import {newRunId, ownerName} from './labels.ts';
import {runningNode} from './lab.ts';
import {labNetwork} from './lab-network.ts';
import {countFaults, type FaultCounts} from './panel/fault-counts.ts';
import {withPeerings} from './peerings.ts';
import {findUnsupportedInLab} from './unsupported.ts';
import {runLabProbe} from './probes/probes.ts';
import {provideImage} from './provide-image.ts';
import {startReaper, type Reaper} from './reaper.ts';
import {recordsOf, restartLogs} from './records.ts';
import {execute} from './processes/exec.ts';
import {beginStartUp, endStartUp} from './processes/start-up.ts';
import {resetDevice} from './reset-device.ts';
import {labVersions} from './versions.ts';
import {followWatchdogs, resetsNodes, WATCHDOG_NOTE} from './watchdog.ts';
import {neededDaemons, type NeededDaemons} from '../../model/network/queries/needed-daemons.ts';
import {timeMs} from '../../model/network/times.ts';

export type DockerEngine = LabEngine &
	AsyncDisposable & {
		readonly corosyncFiles: CorosyncFiles;
		/** Lets the lab outlive this process: from now on only `down` by its name removes it. */
		readonly detach: () => Promise<void>;
		/** Why the Docker host refused real-time priority to the lab; `null`: it granted it. */
		readonly realTimeRefusal: () => string | null;
	};

const WITHOUT_REAL_TIME =
	'The live lab ran without real-time priority, which its Docker daemon does not grant. Other work on that machine disturbs its times sooner.';

export function createDockerEngine(
	options: EngineOptions,
	run = newRunId(),
	journal = openLiveJournal(options.network.cluster),
): DockerEngine {
	const session = openSession(options, run, journal);
	const {client} = session;
	const lab = (): LiveLab => liveLab(session);
	/** Awaits the work and then reads the panel's lateness and counts, so that they are up to date when a scenario ends. */
	const measured = async <Result>(work: Promise<Result>): Promise<Result> => {
		const result = await work;
		await (session.live &&
			Promise.all([session.live.lateness.refresh(), session.counts.refresh()]));
		return result;
	};
	return {
		kind: 'docker',
		evidence: 'measured',
		run,
		image: () => lab().image,
		attach: (device, start) => attachTo(lab(), device, start),
		containers: liveContainers(client, lab),
		untilReady: container => untilReady(lab(), container),
		exec: (device, words) => execute(runningNode(lab(), device, 'command').container, words),
		capture: cable => lab().captures.startOne(cable),
		noteHostLoad: () => noteHostLoad(session),
		lacks: () => findUnsupportedInLab(client, options),
		up: onStep => up(session, onStep),
		untilPathsWork: () => lab().pathsWork,
		startCluster: nodes => startLabCluster(lab(), nodes),
		stopCluster: nodes => stopLabCluster(lab(), nodes),
		corosyncFiles: liveCorosyncFiles(lab),
		nowMs: journal.nowMs,
		apply: (id, effects) => measured(startFault(session, id, effects)),
		heal: id => measured(endFault(session, id)),
		waitFor: (condition, limitMs) => measured(journal.waitFor(condition, limitMs)),
		pass: durationMs => measured(journal.pass(durationMs)),
		// A quorum probe reads the lateness first, so that its result is recorded without delay.
		probe: async probe => {
			if (probe.kind !== 'quorum') {
				return measured(runLabProbe(lab(), probe));
			}
			await session.live?.lateness.refresh();
			return runLabProbe(lab(), probe);
		},
		record: happening => record(session, happening),
		history: journal.history,
		versions: () => labVersions(lab()),
		captures: () => lab().captures.end(),
		records: () => (session.live === null ? [] : recordsOf(session.live)),
		daemons: device => daemonsOf(session.options.network, device),
		detach: () => detach(session),
		realTimeRefusal: () => session.realTimeRefusal,
		...(resetsNodes(options) && {isResetComing: () => session.lookAtWatchdogs()}),
		notes: () => (session.realTimeRefusal === null ? [] : [WITHOUT_REAL_TIME]),
		down: () => down(session),
		[Symbol.asyncDispose]: () => down(session),
	};
}

type Session = {
	readonly options: EngineOptions;
	readonly needed: NeededDaemons;
	readonly client: DockerClient;
	readonly run: string;
	readonly journal: LiveJournal;
	readonly counts: FaultCounts;
	/** The effects of the active faults, oldest first. */
	readonly faults: Map<string, readonly Effect[]>;
	/** The running lab, or `null` before `up` and after `down`. */
	live: LiveLab | null;
	reaper: Reaper | null;
	realTimeRefusal: string | null;
	/** Whether the first scenario has been brought up. A daemon that ends after that is a result. */
	isStarted: boolean;
	lookAtWatchdogs: () => boolean;
	lookAtGuests: () => GuestEffects;
	/** The changes of faults that are under way. The lab's own, such as a reset, take turns with those that were asked for. */
	askedChanges: Promise<unknown>;
	ownChanges: Promise<unknown>;
};

function openSession(options: EngineOptions, run: string, journal: LiveJournal): Session {
	const session: Session = {
		options: {...options, network: withPeerings(labNetwork(options.network))},
		needed: neededDaemons(options.network),
		client: connectDocker(),
		run,
		journal,
		counts: countFaults(() => liveLab(session).panel, journal.record),
		faults: new Map(),
		live: null,
		reaper: null,
		realTimeRefusal: null,
		isStarted: false,
		lookAtWatchdogs: () => false,
		lookAtGuests: () => [],
		askedChanges: Promise.resolve(),
		ownChanges: Promise.resolve(),
	};
	return session;
}

const activeEffects = ({faults}: Session): readonly Effect[] => [...faults.values()].flat();

function liveLab({live}: Session): LiveLab {
	return live ?? bug('The lab is not up');
}

async function up(session: Session, onStep?: EngineOptions['onProgress']): Promise<void> {
	const {options, client, run, journal} = session;
	const {network, seed, captures = []} = options;
	const onProgress = (text: string): void => {
		options.onProgress(text);
		onStep?.(text);
	};
	const owner = ownerName();
	session.reaper = startReaper(run);
	const active = (): readonly Effect[] => activeEffects(session);
	try {
		session.live = await bringUpLiveLab({
			client,
			network,
			seed,
			journal,
			onProgress,
			active,
			run,
			owner,
			captures,
			provideImage: () => provideImage(client, session.needed, options.imageBuild),
			reset: device => reset(session, device, changeIfUp),
		});
		session.realTimeRefusal = session.live.realTime.refusal();
		actOut(session, session.live);
	} catch (error) {
		await downAfter(session);
		throw error;
	}
}

function reset(session: Session, device: DeviceId, change: typeof changeIfUp): Promise<void> {
	const resetMs = timeMs(session.options.network, 'reset-time');
	return resetDevice({...session, resetMs, change: edit => change(session, edit)}, device);
}

const ACT_OUT_MS = 250;

/** Does what a cluster does by itself and no daemon of the lab: resets nodes, and starts the servers that are guests. */
function actOut(session: Session, lab: LiveLab): void {
	const {options, journal, faults} = session;
	if (resetsNodes(options)) {
		session.lookAtWatchdogs = followWatchdogs(lab, node => {
			options.onReset?.(node);
			reset(session, node, changeByItself).catch(journal.fail);
		});
	}
	session.lookAtGuests = followGuestMachines(lab);
	const timer = setInterval(() => {
		if (session.live === null) {
			clearInterval(timer);
			return;
		}
		session.lookAtWatchdogs();
		if (
			session.lookAtGuests().some(([id, effects]) => effects !== (faults.get(id) ?? NO_EFFECTS))
		) {
			changeByItself(session, () => undefined).catch(journal.fail);
		}
	}, ACT_OUT_MS).unref();
}

async function detach(session: Session): Promise<void> {
	const {image, network, panel} = liveLab(session);
	await detachLab(session.client, {run: session.run, design: network.name, image});
	await panel.stay();
	session.reaper?.dismiss();
}

/** Removes everything that the run created, even after a bring-up that failed halfway. */
async function down(session: Session): Promise<void> {
	// Whoever still waits for an event of this lab would wait until its limit.
	session.journal.fail(unavailable('lab-stopped', 'The lab was stopped.'));
	if (session.live !== null) {
		closeAttached(session.live);
	}
	session.live?.close();
	session.live = null;
	const problem = await dockerAnswers(session.client);
	if (problem !== null) {
		throw problem;
	}
	await removeLab(session.client, session.run);
	session.reaper?.dismiss();
}

/** Cleans up after an error without hiding it. The next command removes whatever is left. */
async function downAfter(session: Session): Promise<void> {
	await down(session).catch((error: unknown) => {
		session.options.onProgress(`something of the lab is left: ${bareErrorMessage(error)}`);
	});
}

async function startFault(session: Session, id: string, effects: readonly Effect[]): Promise<void> {
	const {faults, counts, options} = session;
	if (faults.has(id)) {
		throw new Error(`The fault ${id} is in force already`);
	}
	const cables = touchedCables(options.network, effects).map(cable => cable.id);
	await changeAsAsked(session, () => {
		counts.endOn(cables);
		faults.set(id, effects);
	});
	await (session.live && faults.has(id) && counts.begin(id, cables));
}

function endFault(session: Session, id: string): Promise<void> {
	return changeAsAsked(session, () => {
		session.counts.end(id);
		session.faults.delete(id);
	});
}

async function changeFaults(session: Session, edit: () => void): Promise<void> {
	const lab = liveLab(session);
	const before = activeEffects(session);
	edit();
	session.lookAtGuests().forEach(([id, effects]) => session.faults.set(id, effects));
	const after = activeEffects(session);
	// A fault would silence a path that is still being checked.
	await lab.pathsWork;
	lab.endCapacityWatch();
	await enact(lab, {before, after});
}

function changeAsAsked(session: Session, edit: () => void): Promise<void> {
	const change = session.ownChanges.then(() => changeFaults(session, edit));
	session.askedChanges = Promise.allSettled([session.askedChanges, change]).then(() => null);
	return change;
}

function changeByItself(session: Session, edit: () => void): Promise<void> {
	const earlier = Promise.all([session.askedChanges, session.ownChanges]);
	const change = earlier.then(() => changeIfUp(session, edit));
	session.ownChanges = change.catch(() => null);
	return change;
}

/** Changes the faults unless the lab has ended. A reset server may finish its boot after that. */
async function changeIfUp(session: Session, edit: () => void): Promise<void> {
	if (session.live !== null) {
		await changeFaults(session, edit);
	}
}

/**
 * Records an event. At the end of a scenario it adds the panel's lateness and the host's load, which show whether the
 * figures are reliable.
 */
function record(session: Session, happening: Happening): void {
	const {journal, live} = session;
	const edge = happening.kind === 'scenario' ? happening.state : null;
	if (edge === 'end') {
		noteHostLoad(session);
	}
	journal.record(happening);
	if (happening.kind === 'phase' && happening.phase === 'bring-up') {
		followBringUp(session, happening.state);
	}
	if (edge === 'begin' && live !== null) {
		if (resetsNodes(session.options)) {
			journal.record({kind: 'note', topic: EMULATED_WATCHDOG, text: WATCHDOG_NOTE, values: {}});
		}
		restartLogs(live);
		live.load.restart(journal.nowMs());
		live.lateness.restart().catch(journal.fail);
	}
}

/** @throws RingproofError (69) at the end of the first bring-up, if a daemon has ended by then */
function followBringUp(session: Session, edge: 'begin' | 'end'): void {
	const {live} = session;
	if (live !== null && !session.isStarted) {
		session.isStarted = edge === 'end';
		if (session.isStarted) {
			live.endCapacityWatch();
		}
		(edge === 'begin' ? beginStartUp : endStartUp)(live);
	}
}

function noteHostLoad({journal, live, counts}: Session): void {
	if (live !== null) {
		counts.noteSoFar();
		const note = live.lateness.note();
		for (const happening of [...(note === null ? [] : [note]), live.load.note(journal.nowMs())]) {
			journal.record(happening);
		}
	}
}
