/**
 * Finds out whether containers are healthy after the repair. Docker's own status can be minutes old, so the lab runs each
 * health check itself.
 */
import type {HealthConfig} from 'dockerode';
import {lastFaultEvent} from '../../interface/timeline.ts';
import {stateOf, statusOf} from '../client.ts';
import type {Lab} from '../lab.ts';
import {runIn} from './commands.ts';
import type {OnNode} from './ready.ts';

/** The time that a service gets to notice the last fault or repair, and the least that it gets to recover. Both are guesses. */
const NOTICE_MS = 10_000;
const RECOVERY_MS_MIN = 60_000;

/** The defaults of HEALTHCHECK, from the Dockerfile reference. */
const DEFAULTS = {intervalMs: 30_000, timeoutMs: 30_000, retries: 3};

/** A health check that runs once an hour must not keep a test waiting for hours. */
const RECOVERY_MS_MAX = 300_000;
const RETRY_PAUSE_MS = 1000;
const RECHECK_MS = 50;
const OUTPUT_CHARACTERS_KEPT = 300;

type HealthCheck = {
	readonly words: readonly string[];
	readonly timeoutMs: number;
	readonly recoveryMs: number;
};

export async function checkHealth(lab: Lab, all: readonly OnNode[]): Promise<void> {
	const {history, nowMs, pass} = lab.journal;
	const noticedMs = (lastFaultEvent(history())?.atMs ?? -Infinity) + NOTICE_MS;
	await Promise.all(
		all.map(async entry => {
			const check = await healthCheckOf(entry);
			if (check !== null) {
				const beginMs = nowMs();
				await pass(Math.max(0, noticedMs - beginMs));
				await recordHealth(lab, entry, {...check, beginMs});
			}
		}),
	);
}

/** The container's health check, from the compose file or the image. */
async function healthCheckOf({attached}: OnNode): Promise<HealthCheck | null> {
	const config: HealthConfig = await attached.container.inspect().then(
		({Config: {Healthcheck: healthcheck}}) => healthcheck ?? {},
		(error: unknown) => (statusOf(error) === 404 ? {} : Promise.reject(error as Error)),
	);
	const [kind, ...rest] = config.Test ?? [];
	if (kind !== 'CMD' && kind !== 'CMD-SHELL') {
		return null;
	}
	// Docker counts in nanoseconds, and 0 stands for the default.
	const msOf = (ns = 0, defaultMs = 0): number => (ns > 0 ? ns / 1e6 : defaultMs);
	const {Retries: retries = 0} = config;
	const startMs =
		msOf(config.StartPeriod) +
		msOf(config.Interval, DEFAULTS.intervalMs) * (retries > 0 ? retries : DEFAULTS.retries);
	return {
		words: kind === 'CMD' ? rest : ['/bin/sh', '-c', ...rest],
		timeoutMs: msOf(config.Timeout, DEFAULTS.timeoutMs),
		recoveryMs: Math.min(RECOVERY_MS_MAX, Math.max(RECOVERY_MS_MIN, startMs)),
	};
}

/** Repeats the check until it passes or the time is up. A container that has ended has no health: its exit is in the history. */
async function recordHealth(
	lab: Lab,
	{node: {device}, attached}: OnNode,
	{words, timeoutMs, recoveryMs, beginMs}: HealthCheck & {readonly beginMs: number},
): Promise<void> {
	const {nowMs, pass, record} = lab.journal;
	const {name} = attached.request;
	while (((await stateOf(attached.container))?.Status ?? 'exited') !== 'exited') {
		const {state} = runIn(lab, {name, node: device.id}, words, {isQuiet: true});
		const untilMs = nowMs() + timeoutMs;
		while (state().progress === 'running' && nowMs() < untilMs) {
			await pass(RECHECK_MS);
		}
		const {exitCode, stdout, stderr} = state();
		const [isHealthy, waitedMs] = [exitCode === 0, nowMs() - beginMs];
		if (isHealthy || waitedMs >= recoveryMs) {
			const output = (stdout + stderr).trim().slice(-OUTPUT_CHARACTERS_KEPT);
			const afterRepair = {waitedMs, output: isHealthy ? '' : output};
			attached.life.isHealthy = isHealthy;
			record({kind: 'health', node: device.id, container: name, isHealthy, afterRepair});
			return;
		}
		await pass(RETRY_PAUSE_MS);
	}
}
