/** Reads a compose file as `compose config` prints it: merged, interpolated and validated, with absolute paths. */
import {parse, type ScalarTag} from 'yaml';
import * as z from 'zod';
import {invalidInput, type Problem, type RingproofError} from '../../../core/errors.ts';
import {readPathKind, readInput} from '../../../core/files/read.ts';
import {lineWithOddSpace} from '../../../core/pasted.ts';
import type {ComposeRequest} from '../../interface/containers.ts';
import {findComposeFiles} from './find-files.ts';
import {callCompose, type ComposeAnswer} from './program.ts';

const mapping = z.record(z.string(), z.unknown());
const texts = z.array(z.string());

/** Compose 1 leaves some keys in their short form, which later versions write out. */
const byName = <Value extends z.ZodType>(value: Value) =>
	z.preprocess(
		(given): unknown =>
			Array.isArray(given) ? Object.fromEntries(given.map(name => [name, null])) : given,
		z.record(z.string(), value.nullable()),
	);

/** Also reads Compose 1's short form `source:target:mode`, and keeps that text in `short`, so that the mount can be written back as it was. */
const mountSchema = z.preprocess(
	given => {
		if (typeof given !== 'string') {
			return given;
		}
		const [first = '', target, mode = ''] = given.split(':');
		const type = target !== undefined && first.startsWith('/') ? 'bind' : 'volume';
		return target === undefined
			? {type, target: first}
			: {type, source: first, target, read_only: mode.split(',').includes('ro'), short: given};
	},
	z.looseObject({
		type: z.string(),
		source: z.string().optional(),
		target: z.string().optional(),
		read_only: z.boolean().optional(),
		short: z.string().optional(),
	}),
);

/** Of a short form such as `127.0.0.1:8080:80/udp`, it keeps the container's port and the protocol. */
const portSchema = z.preprocess(
	given => {
		const [, target, protocol] =
			/(\d+)(?:\/(\w+))?$/.exec(
				typeof given === 'string' || typeof given === 'number' ? String(given) : '',
			) ?? [];
		return target === undefined ? given : {target, protocol};
	},
	z.object({target: z.coerce.number(), protocol: z.string().default('tcp')}),
);

/** `name=address` or `name:address`, in which an IPv6 address has colons of its own and may stand in brackets. */
const hostsSchema = z
	.union([
		texts,
		z
			.record(z.string(), z.string())
			.transform(hosts => Object.entries(hosts).map(pair => pair.join('='))),
	])
	.transform(entries =>
		entries.map(entry => {
			const [, name = '', address = ''] = /^([^:=]*)[:=]\[?(.*?)\]?$/.exec(entry) ?? [];
			return {name, address};
		}),
	);

const serviceSchema = z.looseObject({
	image: z.string().optional(),
	container_name: z.string().optional(),
	hostname: z.string().optional(),
	network_mode: z.string().optional(),
	networks: byName(z.looseObject({aliases: texts.optional()})).optional(),
	depends_on: byName(mapping).default({}),
	links: texts.default([]),
	ports: z.array(portSchema).default([]),
	extra_hosts: hostsSchema.default([]),
	volumes: z.array(mountSchema).default([]),
	labels: mapping.default({}),
	deploy: mapping.optional(),
});

const projectSchema = z.looseObject({
	name: z.string().optional(),
	services: z.record(z.string(), serviceSchema).default({}),
	volumes: z.record(z.string(), mapping.nullable()).default({}),
});

export type Service = z.output<typeof serviceSchema>;
export type Project = z.output<typeof projectSchema>;

const READ_LIMIT_MS = 120_000;

export async function readProject(request: ComposeRequest): Promise<Project> {
	const {files} = await findComposeFiles(request);
	const named = {...request, file: files[0]};
	await requireFiles(files, request);
	const config: Config = (words, profiles) =>
		callCompose({
			words: [...files.flatMap(file => ['--file', file]), 'config', ...words],
			limitMs: READ_LIMIT_MS,
			profiles,
		});
	const {isDone, stdout, complaint} = await config([], '*');
	const project = isDone ? parseProject(stdout, named) : await withoutUnusedProfiles(config, named);
	if (project === null) {
		const text = await readInput(named.file, 'compose file').catch(() => null);
		const sentence = complaint.replaceAll(/\s*\n\s*/g, ' ').replace(/\.?$/, '.');
		const message = `Compose cannot read it: ${sentence}`;
		throw mistakesIn(named, [{code: 'compose-file', message, ...hiddenCause(text)}]);
	}
	return project;
}

async function requireFiles(files: readonly string[], request: ComposeRequest): Promise<void> {
	for (const file of files) {
		if ((await readPathKind(file).catch(() => 'file')) === 'missing') {
			const isUnfound = request.isDefault === true && file === request.file;
			const message = `There is no such file${isUnfound ? ', nor one with another of Compose’s default names, here or in a folder above' : ''}.`;
			const remedy = 'Name the compose file with `compose.file`, relative to the scenario.';
			throw mistakesIn({...request, file}, [{code: 'compose-file', message, remedy}]);
		}
	}
}

type Config = (words: readonly string[], profiles: '*' | '') => Promise<ComposeAnswer>;

/** A service that does not run may name an `env_file` that is absent. Of such services, this reads only the names. */
async function withoutUnusedProfiles(
	config: Config,
	request: ComposeRequest,
): Promise<Project | null> {
	const namesOf = async (profiles: '*' | ''): Promise<readonly string[]> => {
		const {isDone, stdout} = await config(['--services'], profiles);
		return isDone ? (stdout.match(/\S+/g) ?? []) : [];
	};
	const [all, usual] = await Promise.all([namesOf('*'), namesOf('')]);
	const used = all.filter(
		name => usual.includes(name) || (request.nodes.get(name) ?? []).length > 0,
	);
	const answer = used.length === all.length ? null : await config(used, '');
	if (answer?.isDone !== true) {
		return null;
	}
	const project = parseProject(answer.stdout, request);
	const unused = all.map(name => [name, serviceSchema.parse({profiles: []})] as const);
	return {...project, services: {...Object.fromEntries(unused), ...project.services}};
}

/** Names the causes that Compose reports as something else. */
function hiddenCause(text: string | null): Pick<Problem, 'remedy'> {
	if (text?.trim() === '') {
		return {remedy: 'The file is empty. Write the `services` into it.'};
	}
	const line = lineWithOddSpace(text ?? '');
	return line === null
		? {}
		: {remedy: `Line ${line} has a non-breaking space. Replace it with a plain one.`};
}

/**
 * Compose quotes only what its own YAML library would take for a number, so texts such as `8e12345` and `0815` come bare. A value
 * is therefore read as a number only if that is written the same way again. Compose takes a text wherever it takes a number.
 */
const PLAIN_NUMBER: ScalarTag = {
	tag: 'tag:yaml.org,2002:float',
	default: true,
	test: /^(?:0|-?[1-9]\d{0,14}|-?(?:0|[1-9]\d*)\.\d*[1-9])$/,
	resolve: text => Number(text),
};

export function parseProject(printed: string, request: ComposeRequest): Project {
	const read = projectSchema.safeParse(
		parse(printed, {
			logLevel: 'error',
			schema: 'failsafe',
			customTags: ['null', 'bool', PLAIN_NUMBER],
		}),
	);
	if (!read.success) {
		const keys = read.error.issues.map(({path}) => `\`${path.join('.')}\``).join(', ');
		throw mistakesIn(request, [
			{code: 'compose-file', message: `The lab cannot read what Compose makes of ${keys}.`},
		]);
	}
	return read.data;
}

export const mistakesIn = (
	{file, place}: ComposeRequest,
	problems: readonly Problem[],
): RingproofError =>
	invalidInput(
		problems.map(problem => ({
			...problem,
			message: `${file}: ${problem.message}`,
			...(place && {place}),
		})),
	);
