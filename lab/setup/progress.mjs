/** Follows the long requests to Docker, which answer with a stream of progress messages. */
import {lastLines, SetupError} from './shell.mjs';

/**
 * Waits for the request's end, and gives what it printed.
 *
 * @param {import('dockerode')} docker
 * @param {string} what the step in words, for the message of a failure
 * @param {Promise<NodeJS.ReadableStream>} request
 * @returns {Promise<string>}
 */
export async function follow(docker, what, request) {
	const stream = await request;
	let output = '';
	let refusal;
	const onMessage = ({stream: text, status, error}) => {
		output += text ?? (status === undefined ? '' : `${status}\n`);
		refusal ??= error;
	};
	const broken = await new Promise(done => docker.modem.followProgress(stream, done, onMessage));
	if (refusal !== undefined || broken) {
		throw new SetupError(`${what} failed: ${refusal ?? broken}`, {log: lastLines(output, 40)});
	}
	return output;
}
