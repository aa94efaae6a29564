/**
 * How one process asks another that keeps a lab, when they share nothing but Docker's API. A small container holds the
 * messages, each one line of JSON.
 *
 *   asking command ──exec──▶ a FIFO ──▶ the container's output ──▶ keeper
 *   asking command ◀──exec── a file ◀── the container's input ◀─── keeper
 *
 * The container ends when its input does. So it runs exactly as long as the keeper lives.
 */
import {randomUUID} from 'node:crypto';
import type {Duplex} from 'node:stream';
import {bug, unavailable} from '../../core/errors.ts';
import {type DockerClient, statusOf} from './client.ts';
import {CONFINED, createContainer, helperName} from './containers.ts';
import {LABEL, labelsFor} from './labels.ts';
import {execute, lineSplitter} from './processes/exec.ts';
import {standardOutput} from './streams.ts';

const READY = 'ready';

/** Each answer follows a line with its id and its length. Other lines are passed over: dockerode sends its options first. */
const SERVE = `
mkdir -p /run/mailbox && cd /run/mailbox && mkfifo requests && exec 3<>requests || exit
cat <&3 &
echo ${READY}
while read -r word id bytes; do
	[ "$word" = answer ] && head -c "$bytes" >answer && mv answer "$id"
done`;

/** The lock keeps long requests apart, which a FIFO would mix. */
const ASK = `
cd /run/mailbox
{ flock 9 && printf '%s %s\\n' "$1" "$2" >requests; } 9>lock || exit
until [ -e "$1" ]; do sleep 0.02; done
cat "$1" && rm "$1"`;

export type Mailbox = {
	/** Resolves when the lab has been removed, or Docker has gone. */
	readonly closed: Promise<void>;
};

/** Answers requests from now on. `answer` must not reject. */
export async function openMailbox(
	client: DockerClient,
	run: string,
	answer: (request: unknown) => Promise<unknown>,
): Promise<Mailbox> {
	const [device] = await client.listContainers({
		filters: {label: [`${LABEL.run}=${run}`, LABEL.device]},
	});
	if (device === undefined) {
		bug(`The lab ${run} has no device`);
	}
	const container = await createContainer(client, {
		name: helperName(run, 'mailbox'),
		Image: device.ImageID,
		Entrypoint: ['sh', '-c', SERVE],
		OpenStdin: true,
		StdinOnce: true,
		Labels: labelsFor(device.Labels, 'mailbox'),
		HostConfig: {...CONFINED, LogConfig: {Type: 'none', Config: {}}},
	});
	const options = {hijack: true, stream: true, stdin: true, stdout: true};
	const stream = (await container.attach(options)) as Duplex;
	const output = standardOutput(container, stream).setEncoding('utf8');
	const closed = new Promise<void>(resolve => output.once('end', resolve));
	const reply = async (line: string): Promise<void> => {
		const blank = line.indexOf(' ');
		const text = JSON.stringify(await answer(JSON.parse(line.slice(blank + 1))));
		stream.write(`\nanswer ${line.slice(0, blank)} ${Buffer.byteLength(text)}\n${text}`);
	};
	const ready = new Promise<void>(resolve => {
		const onText = lineSplitter(line => (line === READY ? resolve() : void reply(line)));
		output.on('data', onText);
	});
	await container.start();
	await Promise.race([ready, closed]);
	return {closed};
}

/** @throws RingproofError (69) if no process keeps the lab */
export async function askKeeper(
	client: DockerClient,
	run: string,
	request: unknown,
): Promise<unknown> {
	const container = client.getContainer(helperName(run, 'mailbox'));
	const words = ['sh', '-c', ASK, 'sh', randomUUID(), JSON.stringify(request)] as const;
	const result = await execute(container, words).catch((error: unknown) => {
		// The container has ended, or the lab is from a release that had none.
		if (statusOf(error) === 404 || statusOf(error) === 409) {
			return null;
		}
		throw error;
	});
	if (result?.exitCode !== 0) {
		throw unavailable(
			'keeper-gone',
			`The background process that keeps the faults and logs of the lab ${run} has ended.`,
			{
				remedy: `\`exec\` still works. For faults and logs, run \`ringproof down ${run}\` and \`ringproof up\`.`,
			},
		);
	}
	return JSON.parse(result.stdout);
}
