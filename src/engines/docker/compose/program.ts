/** Calls Compose's own program, which reads the user's file and creates the containers. */
import {execFile} from 'node:child_process';
import {unavailable} from '../../../core/errors.ts';

export type ComposeAnswer = {
	readonly isDone: boolean;
	readonly stdout: string;
	readonly complaint: string;
};

type Call = {
	readonly words: readonly string[];
	readonly input?: string;
	readonly limitMs: number;
	/** The placement says which services run, so by default those of every profile are read. */
	readonly profiles?: '*' | '';
};

/** Docker's plugin, and the standalone program of any version. */
const PROGRAMS = [['docker', 'compose'], ['docker-compose']] as const;

const VERSION_LIMIT_MS = 60_000;
const COMPLAINT_LINES_MAX = 12;

let found: readonly string[] | undefined;

/** @throws RingproofError (69) if Compose is not installed */
export async function callCompose(call: Call): Promise<ComposeAnswer> {
	found ??= await findProgram();
	return start({...call, words: [...found, ...call.words]});
}

/** @throws RingproofError (69) if Compose is not installed */
export async function composeVersion(): Promise<string> {
	return (
		await callCompose({words: ['version', '--short'], limitMs: VERSION_LIMIT_MS})
	).stdout.trim();
}

async function findProgram(): Promise<readonly string[]> {
	for (const program of PROGRAMS) {
		if ((await start({words: [...program, 'version'], limitMs: VERSION_LIMIT_MS})).isDone) {
			return program;
		}
	}
	throw unavailable(
		'compose-missing',
		'A compose file needs Docker Compose, and neither `docker compose` nor `docker-compose` answers.',
		{
			remedy: 'Install it, on Debian with `sudo apt-get install docker-compose`.',
		},
	);
}

function start({
	words: [program = '', ...words],
	input = '',
	limitMs,
	profiles = '*',
}: Call): Promise<ComposeAnswer> {
	const settings = {COMPOSE_PROFILES: profiles, COMPOSE_ANSI: 'never'};
	// Compose 1 is written in Python, and would read and print in the locale's encoding.
	const env = {...process.env, ...settings, PYTHONUTF8: '1', PYTHONIOENCODING: 'utf-8'};
	return new Promise(resolve => {
		const child = execFile(
			program,
			words,
			{env, timeout: limitMs, maxBuffer: 2 ** 28},
			(error, stdout, stderr) => {
				const lastLines = stderr.trim().split('\n').slice(-COMPLAINT_LINES_MAX).join('\n');
				const complaint =
					error?.killed === true
						? `It did not end within ${limitMs / 60_000} min. ${lastLines}`
						: lastLines;
				resolve({isDone: error === null, stdout, complaint});
			},
		);
		child.stdin?.on('error', () => undefined).end(input);
	});
}
