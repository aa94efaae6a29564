/** The labels that record a container's purpose and owner. Clean-up never touches a container without the run's label. */
import {randomBytes} from 'node:crypto';
import {hostname} from 'node:os';

export const LABEL = {
	/** The run that made it. */
	run: 'dev.ringproof.run',
	/** `server`, `switch`, `router`, `panel`, `keeper`, `mailbox`, `survey`, `attached` for a user's own, or `host` for the one that gives it a host name. */
	role: 'dev.ringproof.role',
	/** The device's name in the design; the panel has none. */
	device: 'dev.ringproof.device',
	/** The device whose network a `host` has joined. */
	hostOn: 'dev.ringproof.host-on',
	/** The design's name, for `ringproof ps`. */
	design: 'dev.ringproof.design',
	/** The process that will remove the lab. A detached lab has an extra container whose owner is `nobody`. */
	owner: 'dev.ringproof.owner',
} as const;

/** The labels for a further container of the same lab, from those of one of its devices. */
export function labelsFor(
	ofDevice: Readonly<Record<string, string>>,
	role: 'attached' | 'host' | 'mailbox',
): Record<string, string> {
	const shared = Object.values<string>(LABEL).filter(key => key !== LABEL.device);
	const sharedLabels = Object.entries(ofDevice).filter(([key]) => shared.includes(key));
	return {...Object.fromEntries(sharedLabels), [LABEL.role]: role};
}

/** The owner of a detached lab, which only `down` removes. */
export const NOBODY = 'nobody';

/** Returns a random id of twelve hexadecimal digits, which is short enough to type and unlikely to collide. */
export const newRunId = (): string => randomBytes(6).toString('hex');

/** The name is only for people who look for a lab's owner. Whether the owner lives is known from its connection to the panel. */
export const ownerName = (pid: number = process.pid): string => `${pid}@${hostname()}`;
