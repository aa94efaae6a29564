/** Records each start, exit and change of health of an attached container, and tells the exits that a fault or the test asked for from its own. */
import {setTimeout as sleep} from 'node:timers/promises';
import type {AttachedContainer, Lab, LabNode} from '../lab.ts';
import type {Life, LifeState} from './life.types.ts';

export const newLife = (isHeldByTest: boolean): Life => ({
	asked: [],
	haltCount: 0,
	isHeldByTest,
	mayFinish: true,
	isOver: false,
	omens: new Set(),
	state: null,
	isHealthy: null,
});

/** One of Docker's events about a container. */
export type DockerContainerEvent = {
	readonly action: string;
	readonly attributes: Readonly<Record<string, string>>;
	readonly atMs: number;
};

/** SIGHUP, SIGUSR1 and SIGUSR2, which ask a program to reload and not to end. */
const RELOAD_SIGNALS = ['1', '10', '12'];
const KILLED = 137;

export const HEALTH_ACTION = 'health_status';

export function recordLife(
	journal: Pick<Lab['journal'], 'record'>,
	{
		node: {device, ending},
		attached: {request, life},
	}: {readonly node: LabNode; readonly attached: AttachedContainer},
	{action, attributes, atMs}: DockerContainerEvent,
): void {
	const common = {kind: 'container', node: device.id, container: request.name} as const;
	if (life.isOver) {
		return;
	}
	if (action === 'start') {
		life.state = stateAfterStart(life);
		life.omens.clear();
		life.isHealthy = null;
		journal.record({...common, state: life.state}, atMs);
	} else if (action === 'die') {
		const exitCode = exitCodeIn(attributes);
		const isOutOfMemory = exitCode === KILLED && life.omens.has('memory');
		const state = stateAfterExit(life, exitCode);
		// While the node goes down, any exit is expected: a container that shares another's processes may end before the lab stops it.
		life.state = ending ? 'halted' : state;
		const exit = {exitCode, ...(isOutOfMemory && {isOutOfMemory})};
		journal.record({...common, state: life.state, ...exit}, atMs);
	} else if (action.startsWith(HEALTH_ACTION)) {
		const isHealthy = changedHealth(life, {action, attributes});
		if (isHealthy !== undefined) {
			life.isHealthy = isHealthy;
			journal.record({...common, kind: 'health', isHealthy}, atMs);
		}
	} else if (action === 'oom') {
		life.omens.add('memory');
	} else if (!RELOAD_SIGNALS.includes(attributes['signal'] ?? '')) {
		// The only action left is `kill`, which Docker reports for any signal (see the filter in watch.ts).
		life.omens.add('signal');
	}
}

/** Reads an event's exit code, which Podman calls `containerExitCode`. It is −1 if there is none. */
const exitCodeIn = (attributes: DockerContainerEvent['attributes']): number =>
	Number(attributes['exitCode'] ?? attributes['containerExitCode'] ?? -1);

/** Docker has the result in the action. Podman has it in an attribute, and reports every check. */
function changedHealth(
	life: Life,
	{action, attributes}: Omit<DockerContainerEvent, 'atMs'>,
): boolean | undefined {
	const status = attributes[HEALTH_ACTION] ?? action.split(' ').at(-1);
	const isHealthy = status === 'healthy';
	return (isHealthy || status === 'unhealthy') && isHealthy !== life.isHealthy
		? isHealthy
		: undefined;
}

function stateAfterStart({asked, state}: Life): LifeState {
	// A container that was killed while it waited for its restart has had no exit.
	const wasAsked = asked.splice(0, asked.indexOf('start') + 1).length > 0;
	return !wasAsked && (state === 'crashed' || state === 'finished') ? 'restarted' : 'started';
}

function stateAfterExit(
	{asked, omens, isHeldByTest, mayFinish}: Life,
	exitCode: number,
): LifeState {
	if (asked[0] === 'stop' || (asked[0] === 'kill' && exitCode === KILLED)) {
		asked.shift();
		return 'halted';
	}
	if (isHeldByTest && omens.has('signal')) {
		return 'halted';
	}
	return exitCode === 0 && mayFinish ? 'finished' : 'crashed';
}

const EVENT_MS_MAX = 3000;
const RECHECK_MS = 20;

/** Docker's event and the last lines of the log may come after a request has failed because of the exit. */
export async function untilExitIsRecorded(attached: AttachedContainer): Promise<void> {
	const {container, life} = attached;
	const status = (await container.inspect().catch(() => null))?.State.Status;
	const seemsUp = (): boolean => [null, 'started', 'restarted'].includes(life.state);
	if (status === 'exited' || status === 'restarting') {
		for (let leftMs = EVENT_MS_MAX; leftMs > 0 && seemsUp(); leftMs -= RECHECK_MS) {
			await sleep(RECHECK_MS);
		}
	}
	if (status === 'exited') {
		await Promise.race([attached.untilLogged(), sleep(EVENT_MS_MAX, undefined, {ref: false})]);
	}
}
