/** Provides what live labs need: a Docker daemon, where this machine is to have one, and the node images. */
import {ownPlace} from '../../core/files/own.ts';
import {connectDocker, dockerAnswers} from '../../engines/docker/client.ts';
import {isRemote} from '../../engines/docker/endpoint.ts';
import {builtImages} from '../../engines/docker/image.ts';
import {provideImage, removeOldImages} from '../../engines/docker/provide-image.ts';
import {allowOnHypervisor} from '../../engines/docker/unsupported-by-machine.ts';
import {surveyMachine} from '../../engines/docker/survey.ts';
import type {ImageBuild} from '../../engines/interface/engine.types.ts';
import type {NeededDaemons} from '../../model/network/queries/needed-daemons.ts';

export type LabsWanted = {
	readonly install: boolean;
	readonly onHypervisor?: true;
	readonly images: readonly NeededDaemons[];
};

/** This step is plain JavaScript in lab/setup, beside those that run before anything is compiled. */
type Steps = {
	readonly provideMachine: (options: LabsWanted & {readonly answers: boolean}) => Promise<void>;
};

/** Without a design, the trial lab needs some image. This is the smaller one for the stack that `init` chooses. */
const FOR_TRIAL: NeededDaemons = {debian: 13, daemons: 'network'};

/** @throws the SetupError of lab/setup where a step cannot be done here, or a RingproofError (69) from Docker or the build */
export async function provideLabs(wanted: LabsWanted, build: ImageBuild): Promise<void> {
	const steps = (await import(ownPlace('lab/setup/live.mjs').href)) as Steps;
	const problem = await dockerAnswers(connectDocker());
	if (process.platform === 'linux' && !isRemote()) {
		await steps.provideMachine({...wanted, answers: problem === null});
	} else if (problem !== null) {
		throw problem;
	}
	const client = connectDocker();
	const needsAny = wanted.images.length === 0 && (await builtImages(client)).length === 0;
	for (const needed of needsAny ? [FOR_TRIAL] : wanted.images) {
		await provideImage(client, needed, {...build, install: wanted.install});
	}
	await removeOldImages(client);
	const [image = ''] = await builtImages(client);
	if (wanted.onHypervisor === true && (await surveyMachine(client, image)).hypervisor !== null) {
		await allowOnHypervisor(client);
	}
}
