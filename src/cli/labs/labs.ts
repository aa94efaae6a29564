/** The labs that Docker knows of, and how a command line names one of them. */
import {unavailable, usage} from '../../core/errors.ts';
import {suggest} from '../../core/nearest.ts';
import {type LabInfo, type Listing, listLabs} from '../../engines/docker/cleanup.ts';
import {connectDocker, dockerAnswers, type DockerClient} from '../../engines/docker/client.ts';

export type OpenLabs = {readonly client: DockerClient; readonly labs: readonly LabInfo[]};

/** @throws RingproofError (69) when Docker does not answer */
export async function openLabs(listing: Listing = {}): Promise<OpenLabs> {
	const client = connectDocker();
	const problem = await dockerAnswers(client);
	if (problem !== null) {
		throw problem;
	}
	return {client, labs: await listLabs(client, listing)};
}

/** The labs of `up`, each of which a background process, its keeper, holds. */
export const keptLabs = (labs: readonly LabInfo[]): readonly LabInfo[] =>
	labs.filter(({state}) => state === 'detached');

/** The lab that was named, or else the only one of `up`. Without any of those, it is the only one there is. */
export function labToEnter(labs: readonly LabInfo[], run: string | undefined): LabInfo {
	const kept = keptLabs(labs);
	return chosenLab(run === undefined && kept.length > 0 ? kept : labs, run);
}

/** The lab that was named, or the only one there is. `how` says how this command names one. */
export function chosenLab(
	labs: readonly LabInfo[],
	run: string | undefined,
	how = 'with `--run`',
): LabInfo {
	const known = labs.map(lab => lab.run);
	if (run === undefined) {
		const [only] = labs;
		if (only === undefined) {
			throw unavailable('no-lab', 'No lab is running.', {
				remedy: 'Start one with `ringproof up DESIGN`.',
			});
		}
		if (labs.length > 1) {
			throw usage(
				'which-lab',
				'More than one lab is running.',
				`Name one of them ${how}: ${known.join(', ')}.`,
			);
		}
		return only;
	}
	const lab = labs.find(candidate => candidate.run === run);
	if (lab === undefined) {
		throw usage('unknown-lab', `There is no lab \`${run}\`.`, suggest(run, known, 'Labs'));
	}
	return lab;
}

/** The device of that name in the lab. */
export function chosenDevice(lab: LabInfo, name: string): LabInfo['devices'][number] {
	const device = lab.devices.find(candidate => candidate.device === name);
	if (device === undefined) {
		const known = lab.devices.map(candidate => candidate.device);
		throw usage(
			'unknown-device',
			`The lab ${lab.run} has no device \`${name}\`.`,
			suggest(name, known, 'Devices'),
		);
	}
	return device;
}
