/** What a live lab needs of a machine, each step done only where it is missing. */
import {confirmChanges, labChanges} from './announce.mjs';
import {provideDockerDaemon, provideTap} from './docker-daemon.mjs';
import {refuseHypervisor} from './hypervisor.mjs';
import {SetupError} from './shell.mjs';

/**
 * Prepares this machine for a Docker daemon of its own.
 *
 * @param {{install: boolean, onHypervisor?: boolean, answers: boolean}} options with `install` false nothing is installed or started;
 *     `answers` says whether a Docker daemon answers already
 * @throws {import('./shell.mjs').SetupError} with the one command that is missing
 */
export async function provideMachine(options) {
	refuseHypervisor(options);
	if (!(await confirmChanges(await labChanges(options), options))) {
		throw new SetupError(
			'nothing was changed, so no live lab was set up; the simulator needs none',
		);
	}
	await provideTap(options);
	if (!options.answers) await provideDockerDaemon(options);
}
