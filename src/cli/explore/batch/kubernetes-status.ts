/** Reads from the status of a Job and its pods that it has failed, or why it does not start. */
import type {Job} from 'kubernetes-types/batch/v1.js';
import type {ContainerStatus, PodStatus} from 'kubernetes-types/core/v1.js';
import {unavailable} from '../../../core/errors.ts';
import {FAILURE_CODE} from './kubernetes-manifest.ts';

/** States that last until somebody does something. */
const STUCK = ['ImagePullBackOff', 'ErrImageNeverPull', 'InvalidImageName'];

/** What an API server always says of a pod. */
export type SeenPod = {
	readonly metadata: {
		readonly name: string;
		readonly annotations?: Readonly<Record<string, string>>;
	};
	readonly status: PodStatus;
};

/** @throws RingproofError (69) where a container cannot start or has failed */
export function requireHealthy(pods: readonly SeenPod[]): void {
	for (const {metadata, status} of pods) {
		const why = (status.containerStatuses ?? []).map(whyStuck).find(text => text !== undefined);
		if (why !== undefined) {
			throw unavailable('part-failed', `The pod ${metadata.name} fails: ${why.trim()}`, {
				remedy:
					'Name an image that has this version of Ringproof and that the nodes can pull: `--image`.',
			});
		}
	}
}

/** @throws RingproofError (69) where the Job has ended, and so will start no more pods */
export function requireActive({metadata, status}: Job): void {
	const end = status?.conditions?.find(
		condition =>
			['Failed', 'FailureTarget', 'Complete'].includes(condition.type) &&
			condition.status === 'True',
	);
	if (end !== undefined) {
		throw unavailable(
			'job-failed',
			`The job ${metadata?.name ?? ''} ended before all parts were fetched: ${end.message ?? end.type}.`,
			{remedy: 'See `kubectl get events` for what ended its pods, and run the search again.'},
		);
	}
}

/** What the scheduler or the kubelet says of the first pod that waits. */
export const whyPending = (pods: readonly SeenPod[]): string | undefined =>
	pods
		.flatMap(({status}) => status.conditions ?? [])
		.find(({status, message}) => status === 'False' && message !== undefined)?.message;

function whyStuck({state = {}, lastState = {}}: ContainerStatus): string | undefined {
	const {reason = '', message = reason} = state.waiting ?? {};
	if (STUCK.includes(reason)) {
		return message;
	}
	const {exitCode = 0, message: lastWords} = lastState.terminated ?? state.terminated ?? {};
	return hasFailed(exitCode) ? (lastWords ?? `it ended with ${exitCode}`) : undefined;
}

/** Whether an exit code is an error of Ringproof, or 128 for a container that could not start. One that was killed (above 128) restarts and resumes. */
const hasFailed = (exitCode: number): boolean => exitCode >= FAILURE_CODE && exitCode <= 128;
