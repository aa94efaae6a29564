/**
 * Runs a search on Kubernetes through the user's kubectl. Pods share no disk with this machine, so each keeps its answers until
 * they are fetched from it.
 */
import {randomBytes} from 'node:crypto';
import {basename, join} from 'node:path';
import {setTimeout as delay} from 'node:timers/promises';
import type {Job} from 'kubernetes-types/batch/v1.js';
import type {EventList} from 'kubernetes-types/core/v1.js';
import {formatExploreCommand} from '../../../app/explore/explore.ts';
import {unavailable} from '../../../core/errors.ts';
import {FILE_LIMITS} from '../../../core/files/limits.ts';
import {readInput} from '../../../core/files/read.ts';
import {writeAtomically} from '../../../core/files/write.ts';
import type {BatchJob, BatchSearch, BatchWatch} from './batch.types.ts';
import {FETCHED, searchManifest} from './kubernetes-manifest.ts';
import {requireActive, requireHealthy, type SeenPod, whyPending} from './kubernetes-status.ts';
import {runProgram} from './run-program.ts';

const POLL_MS = 2000;

/** Matches the characters that a ConfigMap key may not have. */
const OTHER_CHARACTERS = /[^-._a-zA-Z0-9]/g;

/** How long to wait while no part is running. The controller creates pods at once; scheduling may have to wait for a new node. */
export type StartTimeouts = {readonly createMs: number; readonly scheduleMs: number};

const START_TIMEOUTS: StartTimeouts = {createMs: 60_000, scheduleMs: 15 * 60_000};

export async function submitToKubernetes(
	{file, options, parts, folder, image}: BatchSearch,
	timeouts = START_TIMEOUTS,
): Promise<BatchJob> {
	const name = `ringproof-${randomBytes(4).toString('hex')}`;
	const design = {
		file: basename(file).replace(OTHER_CHARACTERS, '_'),
		text: await readInput(file, 'design'),
	};
	const search = formatExploreCommand(design.file, options);
	const command = `${search} --shard auto --out /parts --quiet`;
	const manifest = searchManifest({name, image, parts, design, command});
	const cancel = async (): Promise<void> => {
		const objects = [`job/${name}`, `configmap/${name}`];
		await kubectl(['delete', '--ignore-not-found', '--wait=false', ...objects]);
	};
	await kubectl(['create', '--filename=-'], manifest).catch(async (error: unknown) => {
		// The ConfigMap may have been accepted before the Job was refused.
		await cancel().catch(() => undefined);
		throw error;
	});
	return {
		name,
		follow: async watch => {
			try {
				await fetchAll({name, parts, folder}, watch, timeouts);
			} finally {
				await cancel();
			}
		},
		cancel,
	};
}

async function fetchAll(
	{name, parts, folder}: {readonly name: string; readonly parts: number; readonly folder: string},
	{signal, onLeft}: BatchWatch,
	{createMs, scheduleMs}: StartTimeouts,
): Promise<void> {
	const fetched = new Set<string>();
	let lastRunningMs = performance.now();
	for (;;) {
		const {items: pods} = await get<{items: SeenPod[]}>('pods', `--selector=job-name=${name}`);
		requireHealthy(pods);
		for (const pod of pods.filter(isReady)) {
			const part = partOf(pod);
			if (!fetched.has(part)) {
				await fetchPart(pod, join(folder, `part-${part}.ndjson`));
				fetched.add(part);
			}
		}
		if (fetched.size === parts) {
			return;
		}
		requireActive(await get<Job>('job', name));
		if (pods.some(({status}) => status.phase === 'Running')) {
			lastRunningMs = performance.now();
		} else if (performance.now() - lastRunningMs > (pods.length === 0 ? createMs : scheduleMs)) {
			throw await notStarted(name, pods);
		}
		onLeft(parts - fetched.size);
		await delay(POLL_MS, undefined, {signal});
	}
}

async function get<Answer>(...args: readonly string[]): Promise<Answer> {
	return JSON.parse(
		await kubectl(['get', ...args, '--output=json', '--request-timeout=60s']),
	) as Answer;
}

async function notStarted(name: string, pods: readonly SeenPod[]): Promise<Error> {
	const warnings = `--field-selector=involvedObject.name=${name},type=Warning`;
	// The user may lack the right to read events; the timeout is reported all the same.
	const events = await get<EventList>('events', warnings).catch(() => null);
	const why = whyPending(pods) ?? events?.items.at(-1)?.message ?? 'Kubernetes gives no reason';
	const step = pods.length === 0 ? 'created' : 'started';
	return unavailable('job-not-started', `No pod of the job ${name} is being ${step}: ${why}.`, {
		remedy: 'Check the namespace’s quota and policies; each part needs one processor and 1 GiB.',
	});
}

const partOf = ({metadata: {annotations = {}}}: SeenPod): string =>
	annotations['batch.kubernetes.io/job-completion-index'] ?? '';

const isReady = ({status: {conditions = []}}: SeenPod): boolean =>
	conditions.some(({type, status}) => type === 'Ready' && status === 'True');

async function fetchPart({metadata}: SeenPod, file: string): Promise<void> {
	const inPod = ['exec', metadata.name, '--', 'sh', '-c'];
	await writeAtomically(file, await kubectl([...inPod, 'cat /parts/*.ndjson']));
	// This ends the pod, and its end can kill the command. The answers are here by then.
	await kubectl([...inPod, `touch ${FETCHED}`]).catch(() => undefined);
}

const kubectl = (args: readonly string[], input = ''): Promise<string> =>
	runProgram({
		program: 'kubectl',
		args,
		input,
		outputMax: FILE_LIMITS.searchPart,
		failure: why =>
			unavailable('kubernetes-failed', `\`kubectl ${args[0] ?? ''}\` does not work here: ${why}.`, {
				remedy:
					'Try `kubectl auth can-i create jobs`; context and namespace are those of your kubectl.',
			}),
	});
