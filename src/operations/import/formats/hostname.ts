/** `hostname`. */
import type {Format} from '../facts.types.ts';

export const hostname: Format = {
	name: 'hostname',
	command: /^hostname$|^cat \/etc\/hostname$/,
	identity: () => ['hostname'],
	// By its name only: any other file of one word may be a password.
	isLike: (lines, path) =>
		/(^|[/._-])hostname(\.txt)?$/.test(path) &&
		/^[A-Za-z0-9][A-Za-z0-9.-]{0,252}$/.test(lines[0] ?? ''),
	keys: null,
	read: ({lines}) => ({
		hostname: lines
			.map(line => line.trim())
			.filter(Boolean)
			.slice(0, 1),
	}),
};
