/** Resolves a scenario's services and commands for a network. */
import {uniq, uniqBy} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {serverIds} from '../../../model/network/queries/lookup.ts';
import {containersNamed} from '../../faults/_containers.ts';
import {namesIn} from '../../faults/_selectors.ts';
import type {ComposeRequest, ContainerOnNode} from '../../interface/containers.ts';
import type {CommandClaim, Expectation} from '../../interface/expectation.types.ts';
import {MOMENTS} from '../../interface/stored-words.ts';
import type {Expected} from '../expect.schema.ts';
import type {PlannedAction, PlannedStep} from '../plan.types.ts';
import type {Scenario, Step} from '../scenario.types.ts';
import type {Placement, WrittenCommand} from './command.schema.ts';
import {shellWords} from './shell-line.ts';
import {ofKind} from '../../../core/of-kind.ts';
import {unknownNameError} from '../../faults/_unknown-name.ts';

export type CommandAim = {
	readonly scenario: Pick<Scenario, 'steps' | 'placeOf'>;
	readonly containers: readonly ContainerOnNode[];
};

type Run = Extract<Step, {kind: 'run'}>;

/** @throws RingproofError (65) for a server that the design lacks */
export function placedNodes(network: Network, placement: Placement): ComposeRequest['nodes'] {
	const servers = serverIds(network);
	const serverNamed = (name: string): DeviceId => {
		const found = servers.find(id => id === name);
		if (found === undefined) {
			const message = `The design "${network.name}" has no server "${name}".`;
			throw unknownNameError(message, name, servers);
		}
		return found;
	};
	return new Map(
		Object.entries(placement).map(([service, names]) => [
			service,
			uniq([names].flat().flatMap(namesIn).map(serverNamed)),
		]),
	);
}

export const containersOf = (nodes: ComposeRequest['nodes']): readonly ContainerOnNode[] =>
	[...nodes].flatMap(([name, serviceNodes]) => serviceNodes.map(node => ({name, node})));

const wordsOf = ({run}: WrittenCommand): readonly string[] =>
	typeof run === 'string' ? shellWords(run) : run;

/** A step without an `id` is known by its number, in a form that no id has. */
const jobOf = ({id, path}: Run): string => id ?? `step ${Number(path[1]) + 1}`;

export function planRunStep(step: Run, aim: CommandAim): PlannedAction {
	const {command, path, limitMs} = step;
	const place = aim.scenario.placeOf(path) ?? null;
	if (step.isBackground) {
		const containers = containersNamed(aim.containers, command.in);
		const id = jobOf(step);
		const written = {key: `job.${id}`, text: claimText(command), place};
		return {kind: 'job', id, containers, words: wordsOf(command), written};
	}
	const expectation = {
		moment: `step ${Number(path[1]) + 1}`,
		withinMs: limitMs,
		claims: claimsOf(command, {way: 'once', job: null}, aim).map(claim => ({...claim, key: 'run'})),
		written: [{key: 'run', text: claimText(command), place}],
		place,
	};
	return {kind: 'expect', expectation};
}

/** The command of an `expect`, if it has one. */
export function expectedCommand(
	expected: Expected,
	aim: CommandAim,
): readonly {
	readonly key: string;
	readonly text: string;
	readonly claims: readonly CommandClaim[];
}[] {
	const {run, in: container, job, exitCode, output, outputMatches} = expected;
	const answer = {exitCode, output, outputMatches};
	if (run !== undefined && container !== undefined) {
		const command = {run, in: container, ...answer};
		return [
			{
				key: 'run',
				text: claimText(command),
				claims: claimsOf(command, {way: 'until-met', job: null}, aim),
			},
		];
	}
	return backgroundSteps(aim)
		.filter(({id}) => id === job)
		.slice(-1)
		.map(step => ({
			key: 'job',
			text: [`job: ${jobOf(step)}`, ...answerTexts(answer)].join(', '),
			claims: claimsOf({...step.command, ...answer}, {way: 'job', job: jobOf(step)}, aim),
		}));
}

/** A load that died would let the expectations after it pass. So each job whose end nobody expects is looked at when the run ends. */
export function checkOfJobs(planned: readonly PlannedStep[]): Expectation | undefined {
	const awaited = planned
		.flatMap(step => (step.kind === 'expect' ? step.expectation.claims : []))
		.flatMap(claim => (claim.kind === 'command' && claim.exitCode !== null ? claim.job : []));
	const open = ofKind(planned, 'job').filter(({id}) => !awaited.includes(id));
	const anyAnswer = {way: 'no-failure', exitCode: null, output: null, outputMatches: null} as const;
	const claims = open.flatMap(({id: job, containers, words, written: {key}}) =>
		containers.map(({name: container, node}) => ({
			kind: 'command' as const,
			container,
			node,
			words,
			job,
			key,
			...anyAnswer,
		})),
	);
	const written = uniqBy(
		open.map(step => step.written),
		({key}) => key,
	);
	return open.length === 0
		? undefined
		: {moment: MOMENTS.inBackground, withinMs: null, claims, written, place: null};
}

const backgroundSteps = ({scenario}: CommandAim): readonly Run[] =>
	ofKind(scenario.steps, 'run').filter(({isBackground}) => isBackground);

function claimsOf(
	command: WrittenCommand,
	{way, job}: Pick<CommandClaim, 'way' | 'job'>,
	aim: CommandAim,
): readonly CommandClaim[] {
	const {output = null, outputMatches = null} = command;
	const mayRunOn = way === 'job' && output === null && outputMatches !== null;
	const exitCode = command.exitCode ?? (mayRunOn ? null : 0);
	return containersNamed(aim.containers, command.in).map(({name, node}) => ({
		kind: 'command',
		container: name,
		node,
		words: wordsOf(command),
		way,
		job,
		exitCode,
		output,
		outputMatches,
	}));
}

const COMMAND_CHARACTERS_SHOWN = 60;

function claimText(command: WrittenCommand): string {
	const line = [command.run].flat().join(' ').trim().replaceAll(/\s+/g, ' ');
	const shown =
		line.length > COMMAND_CHARACTERS_SHOWN ? `${line.slice(0, COMMAND_CHARACTERS_SHOWN)}…` : line;
	return [`run: ${shown}`, `in: ${command.in}`, ...answerTexts(command)].join(', ');
}

const answerTexts = (answer: Omit<WrittenCommand, 'run' | 'in'>): readonly string[] =>
	(['exitCode', 'output', 'outputMatches'] as const).flatMap(key =>
		answer[key] === undefined ? [] : `${key}: ${answer[key]}`,
	);
