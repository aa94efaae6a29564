/** `ha-manager status`: which guests the HA manager looks after, and where they run. */
import type {Excerpt, Format, Sourced} from '../facts.types.ts';
import type {HaState} from '../state.types.ts';
import {factsIn, hasLines, sentencesFor, writtenLines} from './_lines.ts';

export const haStatus: Format = {
	name: 'ha-manager status',
	command: /^ha-manager status\b/,
	starts: /^quorum OK$/,
	isLike: hasLines(/^(lrm|service) \S+ \(/),
	keys: null,
	read: excerpt => ({
		defects: [
			...sentencesFor(
				excerpt,
				/^fencing (disarm\w+)/,
				state =>
					`HA is ${state}: no node is fenced and no guest is recovered. The design has it armed; run \`ha-manager crm-command arm-ha\`.`,
			),
			...sentencesFor(
				excerpt,
				/^service (\S+) \(\S+, error\)/,
				id => `${id} is in the HA state \`error\`, and is not recovered until that is cleared.`,
			),
			...sentencesFor(
				excerpt,
				/^lrm (\S+) \(.*dead\?/,
				node => `The HA manager gets no status from ${node}.`,
			),
			...sentencesFor(
				excerpt,
				/^lrm (\S+) \(maintenance/,
				node => `${node} is in maintenance mode and takes no guests. The design has it in service.`,
			),
		],
		state: haStateIn(excerpt),
		haServices: factsIn(
			writtenLines(excerpt),
			/^service ((?:vm|ct):\d+) \(([^,\s]+), ([^)]+)\)/,
			(id, node, state) => ({id, node, state}),
		),
	}),
};

const ARMED_STATES = ['disarming', 'disarmed', 'standby', 'armed'] as const;

/** Reads the HA manager's state. The list is empty if no manager has ever run. */
function haStateIn(excerpt: Excerpt): readonly Sourced<HaState>[] {
	const lines = writtenLines(excerpt);
	const agents = factsIn(lines, /^lrm (\S+) \((.*)/, (node, status) => ({node, status}));
	const nodesWith = (pattern: RegExp): readonly string[] =>
		agents.filter(({status}) => pattern.test(status)).map(({node}) => node);
	const armedState = ARMED_STATES.find(state =>
		lines.some(({text}) => text.startsWith(`fencing ${state}`)),
	);
	const manager: HaState = {
		kind: 'ha',
		armedState: armedState ?? 'armed',
		isMasterSilent: lines.some(({text}) => /^master \S+ \(.*dead\?/.test(text)),
		maintenance: nodesWith(/^maintenance/),
		silent: nodesWith(/dead\?|^unable|^(restart|reboot|shutdown) mode|^lost_agent_lock/),
		troubled: agents
			.filter(({status}) => !/^(active|idle|disarm|maintenance)/.test(status))
			.map(({node, status}) => ({node, status: status.replace(/[,)].*/, '')})),
	};
	return agents.slice(0, 1).map(({from}) => ({...manager, from}));
}
