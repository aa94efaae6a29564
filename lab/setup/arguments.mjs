/** The command line of set-up, as pure functions. */

const VERBS = ['start', 'test', 'setup'];
const DEFAULT_DESIGN = 'topology/tap-overlay.yaml';

/**
 * Takes apart `VERB [--no-install] [--on-hypervisor] [arguments of what is started]`.
 *
 * @param {string[]} argv
 * @returns {{verb: string, install: boolean, onHypervisor?: true, rest: string[]} | undefined} undefined when the verb is not known
 */
export function splitArguments([verb, ...args]) {
	if (!VERBS.includes(verb)) return undefined;
	return {
		verb,
		install: !args.includes('--no-install'),
		...(args.includes('--on-hypervisor') && {onHypervisor: true}),
		rest: args.filter(arg => arg !== '--no-install' && arg !== '--on-hypervisor'),
	};
}

/**
 * The arguments of `ringproof prove`: the user's, with the README's design where none is named.
 *
 * @param {string[]} args
 * @returns {string[]}
 */
export function withDefaultDesign(args) {
	const wantsHelp = args.includes('--help') || args.includes('-h');
	return wantsHelp || designsIn(args).length > 0 ? args : [DEFAULT_DESIGN, ...args];
}

/**
 * The same proof in the simulator, which has an answer before there is a live lab; `undefined` where nobody reads one.
 *
 * @param {string[]} args those of `ringproof prove`
 * @returns {string[] | undefined}
 */
export function inSimulator(args) {
	const isRead = !['--help', '-h', '--json', '--quiet', '--engine', '--pcap'].some(flag =>
		args.some(arg => arg.split('=')[0] === flag),
	);
	return isRead ? [...args, '--engine', 'simulator'] : undefined;
}

/**
 * Whether the proof asks for the simulator, and so for no lab. Of several `--engine` options, the last counts.
 *
 * @param {string[]} args those of `ringproof prove`
 */
export function asksForSimulator(args) {
	const words = args.flatMap(arg => (arg.startsWith('--engine=') ? arg.split('=') : arg));
	return words.includes('--engine') && words[words.lastIndexOf('--engine') + 1] === 'simulator';
}

/**
 * Scenarios are YAML files too: those that follow --scenario, up to the next option, are no designs.
 *
 * @param {string[]} args those of `ringproof prove`
 * @returns {string[]}
 */
export function designsIn(args) {
	let insideScenarios = false;
	return args.filter(arg => {
		if (arg.startsWith('-')) insideScenarios = arg === '--scenario';
		return !insideScenarios && /^[^-].*\.ya?ml$/.test(arg);
	});
}
