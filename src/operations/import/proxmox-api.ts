/**
 * Reads a cluster through Proxmox VE's API, with GET requests that the role PVEAuditor allows. Each node's report is the text
 * of `pvereport`; the cluster-wide lists that it lacks are turned back into their files, so that the same readers take all.
 */
import {chunk} from 'es-toolkit/array';
import * as z from 'zod';
import {unavailable} from '../../core/errors.ts';
import type {InputFile} from './input/collect.ts';

/** The API has its error message in the status line. */
export type ApiAnswer = {readonly status: number; readonly reason: string; readonly data: unknown};

/** @param path below `/api2/json` */
export type ApiGet = (path: string) => Promise<ApiAnswer>;

const NODES = z
	.array(z.object({node: z.string().regex(/^[A-Za-z0-9][\w-]*$/), status: z.string()}))
	.max(1000);
const PERMISSIONS = z.record(z.string(), z.record(z.string(), z.unknown()));
const ENTRIES = z.array(z.record(z.string(), z.unknown()));

/** `idKey`: the field that names a section. */
const LISTS = [
	{path: '/cluster/ha/resources', file: 'ha/resources.cfg', idKey: 'sid'},
	{path: '/cluster/ha/groups', file: 'ha/groups.cfg', idKey: 'group'},
	{path: '/cluster/ha/rules', file: 'ha/rules.cfg', idKey: 'rule'},
	{path: '/cluster/replication', file: 'replication.cfg', idKey: 'id'},
] as const;

/** Fields that the API adds to a section, and free text. */
const NOT_OPTIONS = new Set(['type', 'digest', 'order', 'guest', 'jobnum', 'comment']);

/** pveproxy has three workers, and the web interface needs one. */
const PARALLEL_REPORTS = 2;

/** @throws RingproofError (69) when the token is refused or lacks a privilege, or no node gives a report */
export async function readCluster(get: ApiGet): Promise<readonly InputFile[]> {
	requirePrivileges(await required(get, '/access/permissions', PERMISSIONS));
	const nodes = (await required(get, '/nodes', NODES)).toSorted((a, b) =>
		a.node < b.node ? -1 : 1,
	);
	const files: InputFile[] = [];
	for (const some of chunk(nodes, PARALLEL_REPORTS))
		files.push(...(await Promise.all(some.map(node => reportOf(get, node)))));
	if (files.every(({problem}) => problem !== undefined)) {
		throw unavailable('api-failed', `No node gave its report. ${files[0]?.problem ?? ''}`, {
			remedy:
				'Reports are slow when commands hang, as Ceph’s do without quorum. Use `ringproof import --ssh root@NODE`, or run `pvereport > NODE.txt` on each node.',
		});
	}
	for (const list of LISTS) files.push(...fileOf(list, await get(list.path)));
	return files;
}

async function required<Data>(get: ApiGet, path: string, schema: z.ZodType<Data>): Promise<Data> {
	const answer = await get(path);
	if (answer.status === 401) {
		throw unavailable('api-token-refused', 'The API refused the token.', {
			remedy: 'Check its name, its secret and its expiry date with `pveum user token list USER`.',
		});
	}
	const parsed = schema.safeParse(answer.data);
	if (!parsed.success) {
		throw unavailable('api-failed', `${path} ${failureOf(answer)}.`, {
			remedy: 'Give the address of a Proxmox VE node, such as `https://pve1:8006`.',
		});
	}
	return parsed.data;
}

const failureOf = ({status, reason}: ApiAnswer): string =>
	status === 200
		? 'gave an answer that is not Proxmox VE’s'
		: `answered ${status} ${reason.trim().slice(0, 200)}`;

/** Without VM.Audit the API leaves replication jobs out instead of refusing, so it is checked first. It must propagate. */
function requirePrivileges(permissions: z.infer<typeof PERMISSIONS>): void {
	const missing = [
		...(permissions['/']?.['Sys.Audit'] === undefined ? ['Sys.Audit on /'] : []),
		...(Number(permissions['/vms']?.['VM.Audit']) === 1 ? [] : ['VM.Audit on /vms']),
	];
	if (missing.length > 0) {
		throw unavailable('api-privilege-missing', `The token lacks ${missing.join(' and ')}.`, {
			remedy:
				"Run `pveum acl modify / --roles PVEAuditor --users USER --tokens 'USER!TOKEN'`: both the token and its user need the role.",
		});
	}
}

async function reportOf(
	get: ApiGet,
	{node, status}: z.infer<typeof NODES>[number],
): Promise<InputFile> {
	const lacking = (why: string, hint = ''): InputFile => ({
		name: node,
		text: '',
		problem: `${node} ${why}: its interfaces and guests were not read.${hint}`,
	});
	if (status === 'offline') return lacking('is offline');
	const answer = await get(`/nodes/${node}/report`);
	return typeof answer.data === 'string'
		? {name: node, text: answer.data}
		: lacking(
				failureOf(answer),
				answer.status >= 500 ? ' The API waits 30 s for a report; `--ssh` waits longer.' : '',
			);
}

function fileOf(
	{path, file, idKey}: (typeof LISTS)[number],
	answer: ApiAnswer,
): readonly InputFile[] {
	// Version 8 has no rules, and 9 refuses to list groups once it has migrated them.
	if ((answer.status === 501 && idKey === 'rule') || answer.reason.includes('migrated to rules'))
		return [];
	const name = `etc/pve/${file}`;
	const entries = ENTRIES.safeParse(answer.data).data;
	if (entries === undefined)
		return [{name, text: '', problem: `${path} ${failureOf(answer)}: ${file} was not read.`}];
	const sections = entries.map(({[idKey]: id, ...entry}) =>
		[
			`${textOf(entry['type'])}: ${textOf(id).replace(/^(vm|ct):/, '')}`,
			...Object.entries(entry)
				.filter(([key, value]) => !NOT_OPTIONS.has(key) && textOf(value) !== '')
				.map(([key, value]) => `\t${textOf(key)} ${textOf(value)}`)
				.toSorted(),
		].join('\n'),
	);
	return [{name, text: sections.toSorted().join('\n\n')}];
}

const textOf = (value: unknown): string =>
	typeof value === 'string'
		? value.replaceAll(/\s+/g, ' ')
		: typeof value === 'number' || typeof value === 'boolean'
			? String(Number(value))
			: '';
