/** Runs a command in an attached container, through Docker's exec. What it writes also goes into the node's log. */
import {PassThrough} from 'node:stream';
import type {CommandState, Containers, RunningCommand} from '../../interface/containers.ts';
import {bareErrorMessage, statusOf} from '../client.ts';
import {type Lab, labNodeOf} from '../lab.ts';
import {textRecorder} from '../records.ts';
import {startIn} from './exec-in.ts';
import {keepOutput} from './kept-output.ts';
import {untilExitIsRecorded} from './life.ts';

const CONTAINER_NOT_RUNNING = 409;

/** The exit codes after SIGKILL and SIGTERM. */
const KILLED = [137, 143];

type Progress = Pick<CommandState, 'progress' | 'exitCode' | 'endedAtMs'>;

export function runIn(
	lab: Lab,
	...[{name, node: device}, words, {isQuiet = false} = {}]: Parameters<Containers['run']>
): RunningCommand {
	const node = labNodeOf(lab, device);
	const {nowMs} = lab.journal;
	const attached = node.attached.findLast(({request}) => request.name === name);
	const haltsBefore = attached?.life.haltCount;
	const output = keepOutput(nowMs);
	const newLog = () => textRecorder(lab, node, `${name}-command`);
	let progress: Progress = {progress: 'running', exitCode: null, endedAtMs: null};
	const sink = (stream: 'stdout' | 'stderr'): PassThrough => {
		const log = isQuiet ? null : newLog();
		return new PassThrough({encoding: 'utf8'})
			.on('data', (text: string) => {
				output.add(stream, text);
				log?.(text);
			})
			.on('end', () => log?.('\n'));
	};
	const starting =
		attached === undefined
			? Promise.reject(new Error('it was removed'))
			: startIn(attached.container, words, {stdout: sink('stdout'), stderr: sink('stderr')});
	const follow = async (): Promise<Progress> => {
		const exitCode = await (await starting).exitCode;
		const isInterrupted =
			KILLED.includes(exitCode ?? 0) && attached?.life.haltCount !== haltsBefore;
		return {progress: isInterrupted ? 'interrupted' : 'ended', exitCode, endedAtMs: nowMs()};
	};
	const ended = follow()
		.catch((error: unknown): Progress => {
			output.add(
				'stderr',
				statusOf(error) === CONTAINER_NOT_RUNNING ? '' : bareErrorMessage(error),
			);
			return {progress: 'not-started', exitCode: null, endedAtMs: nowMs()};
		})
		.then(async last => {
			if (attached !== undefined && last.exitCode !== 0) {
				await untilExitIsRecorded(attached);
			}
			progress = last;
		});
	return {
		state: span => ({...progress, ...output.read(span)}),
		started: Promise.allSettled([starting]).then(() => undefined),
		ended,
		writeLog: () => {
			const {stdout, stderr} = output.read();
			newLog()(isQuiet ? `${stdout}\n${stderr}\n` : '');
		},
	};
}
