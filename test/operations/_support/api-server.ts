/**
 * A server on loopback that answers as the source of Proxmox VE's API says: pve-http-server (AnyEvent.pm), pve-manager
 * (HTTPServer.pm, API2/Nodes.pm, API2/ReplicationConfig.pm), pve-ha-manager (API2/HA) and pve-access-control.
 */
import {execFileSync} from 'node:child_process';
import {X509Certificate} from 'node:crypto';
import {once} from 'node:events';
import {readFileSync, writeFileSync} from 'node:fs';
import {createServer} from 'node:https';
import type {AddressInfo} from 'node:net';
import {join} from 'node:path';
import type {ExecutionContext} from 'ava';
import {requirePrograms} from '../../_support/skip.ts';
import {ownFolder} from '../../_support/folder.ts';
import {caseFiles} from './cases.ts';

export const TOKEN = 'audit@pve!ringproof=00000000-1111-2222-3333-444444444444';

type Reply = {readonly status?: number; readonly reason?: string; readonly data?: unknown};

const NODES = ['ash', 'birch', 'cedar'];
const AUDITOR = {'Sys.Audit': 1, 'VM.Audit': 1, 'Datastore.Audit': 1};

/** Without replication.cfg, as version 8 writes it. */
function reportOf(node: string, index: number): string {
	const text = (caseFiles('zfs-replication')[0]?.text ?? '')
		.replace(/# cat \/etc\/pve\/replication\.cfg[^=]*/, '')
		.replace('# hostname\nash', `# hostname\n${node}`)
		.replace('address 10.20.0.11', `address 10.20.0.${11 + index}`);
	return index === 0
		? text.replace('cores:', 'cipassword: hunter2\ncores:')
		: text.replace(/# cat \S+100\.conf.*?\n\n/s, '');
}

const version9 = (): Record<string, Reply> => ({
	'/access/permissions': {data: {'/': AUDITOR, '/nodes': AUDITOR, '/vms': AUDITOR}},
	'/nodes': {data: NODES.toReversed().map(node => ({node, status: 'online', type: 'node'}))},
	...Object.fromEntries(
		NODES.map((node, index) => [`/nodes/${node}/report`, {data: reportOf(node, index)}]),
	),
	'/cluster/ha/resources': {data: [{sid: 'vm:100', type: 'vm', state: 'started', digest: 'a1'}]},
	'/cluster/ha/groups': {
		status: 500,
		reason: 'cannot index groups: ha groups have been migrated to rules',
	},
	'/cluster/ha/rules': {
		data: [
			{
				rule: 'pair',
				type: 'node-affinity',
				resources: 'vm:100',
				nodes: 'ash:2,birch:1',
				strict: 1,
				order: 1,
				digest: 'b2',
			},
		],
	},
	'/cluster/replication': {
		data: [{id: '100-0', type: 'local', guest: 100, jobnum: 0, target: 'birch', schedule: '*/10'}],
	},
});

export async function apiServer(
	t: ExecutionContext,
	changes: Readonly<Record<string, Reply>> = {},
) {
	requirePrograms('openssl');
	const folder = await ownFolder(t);
	const [key, certificate, tokenFile] = [
		join(folder, 'key'),
		join(folder, 'certificate'),
		join(folder, 'token'),
	];
	const request =
		'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=ash -addext subjectAltName=IP:127.0.0.1';
	execFileSync('openssl', [...request.split(' '), '-keyout', key, '-out', certificate], {
		stdio: 'ignore',
	});
	writeFileSync(tokenFile, `${TOKEN}\r\n`);
	const replies = {...version9(), ...changes};
	const requests: string[] = [];
	const cert = readFileSync(certificate);
	const server = createServer(
		{key: readFileSync(key), cert},
		({method, url = '', headers}, response) => {
			requests.push(`${method ?? ''} ${url}`);
			const known = replies[url.replace(/^\/api2\/json/, '')] ?? {
				status: 501,
				reason: 'not implemented',
			};
			const reply: Reply =
				headers.authorization === `PVEAPIToken=${TOKEN}`
					? known
					: {status: 401, reason: 'authentication failure'};
			response
				.writeHead(reply.status ?? 200, reply.reason, {location: '/elsewhere'})
				.end(JSON.stringify({data: reply.data ?? null}));
		},
	);
	await once(server.listen(0, '127.0.0.1'), 'listening');
	t.teardown(() => void server.close());
	const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
	const unpinned = ['--api', url, '--token-file', tokenFile];
	const fingerprint = new X509Certificate(cert).fingerprint256;
	return {
		folder,
		url,
		certificate,
		tokenFile,
		fingerprint,
		requests,
		unpinned,
		flags: [...unpinned, '--fingerprint', fingerprint],
	};
}
