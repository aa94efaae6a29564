/** Provides what live labs need: a Docker daemon, where this machine is to have one, and the node images. */
import {ownPlace} from '../../core/files/own.ts';
import {connectDocker, dockerAnswers, type DockerClient} from '../../engines/docker/client.ts';
import {isRemote} from '../../engines/docker/endpoint.ts';
import {builtImages} from '../../engines/docker/image.ts';
import {allowOnHypervisor} from '../../engines/docker/unsupported-by-machine.ts';
import {surveyMachine} from '../../engines/docker/survey.ts';
import type {NeededDaemons} from '../../model/network/queries/needed-daemons.ts';

export type LabsWanted = {
	readonly install: boolean;
	readonly onHypervisor?: true;
	readonly images: readonly Partial<NeededDaemons>[];
};

/** These steps are plain JavaScript in lab/setup, beside those that run before anything is compiled. */
type Steps = {
	readonly provideMachine: (options: LabsWanted & {readonly answers: boolean}) => Promise<void>;
	readonly provideImages: (docker: DockerClient, options: LabsWanted) => Promise<void>;
};

/** Docker answers an import only when it has the whole archive, which takes long over a slow line. */
const BUILD_LIMITS = {answerMs: 60 * 60_000, pingMs: 10_000};

/** @throws the SetupError of lab/setup where a step cannot be done here, or a RingproofError (69) from Docker */
export async function provideLabs(wanted: LabsWanted): Promise<void> {
	const steps = (await import(ownPlace('lab/setup/live.mjs').href)) as Steps;
	const problem = await dockerAnswers(connectDocker());
	if (process.platform === 'linux' && !isRemote()) {
		await steps.provideMachine({...wanted, answers: problem === null});
	} else if (problem !== null) {
		throw problem;
	}
	const client = connectDocker(BUILD_LIMITS);
	await steps.provideImages(client, wanted);
	const [image = ''] = await builtImages(client);
	if (wanted.onHypervisor === true && (await surveyMachine(client, image)).hypervisor !== null) {
		await allowOnHypervisor(client);
	}
}
