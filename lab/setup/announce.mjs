/** As root, set-up lists all that it will change on this machine before it changes anything. It asks nothing. */
import {mayInstall} from './apt.mjs';
import {keyChanges} from './debian.mjs';
import {dockerChanges, tapChanges} from './docker-daemon.mjs';
import {say} from './shell.mjs';

/**
 * What live labs lack here, in words.
 *
 * @param {{answers: boolean}} options whether a Docker daemon is known to answer already
 * @returns {Promise<string[]>}
 */
export async function labChanges({answers}) {
	return [...(answers ? [] : await dockerChanges()), ...tapChanges(), ...keyChanges()];
}

/** Prints the changes, unless set-up may make none. */
export function announce(changes, options) {
	if (changes.length === 0 || !mayInstall(options)) return;
	say('this will change the machine (--no-install leaves it as it is):');
	for (const change of changes) say(`  - ${change}`);
}
