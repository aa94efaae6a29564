/** Which groups of tests the arguments of `npm test` choose. Set-up reads that too, before any package is installed. */

const QUICK = ['static', 'unit', 'daemons'];

/** The steps of a lane run in this order of their groups. */
const LONG = ['draws', 'slow', 'contract', 'live', 'machine'];

export const HALVES = ['core', 'side'];

export const USAGE = `[--all | --only ${[...QUICK, ...LONG, 'long', ...HALVES, 'changed'].join('|')}]`;

/**
 * @param {string[]} args
 * @returns {string[][] | undefined} rounds, whose groups run side by side; undefined if the arguments are wrong
 */
export function roundsOf(args) {
	const [option, group] = args;
	if (args.length === 0) return [QUICK];
	if (args.length === 1 && option === '--all') return [QUICK, LONG];
	if (option === '--only' && group === 'changed') return [[group]];
	if (args.length !== 2 || option !== '--only') return undefined;
	// test/runner/halves.test.ts holds that the core has no test of `machine`.
	if (group === 'core') return [LONG.filter(name => name !== 'machine')];
	if (group === 'side' || group === 'long') return [LONG];
	return [...QUICK, ...LONG].includes(group) ? [[group]] : undefined;
}

/** Whether a group's tests start live labs. */
export const needsLab = group => ['daemons', 'contract', 'live', 'machine'].includes(group);
