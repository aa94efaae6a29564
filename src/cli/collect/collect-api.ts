/** The HTTPS client of `--api`. The token is sent only after the certificate is checked, and redirects are not followed. */
import {once} from 'node:events';
import {get, type IncomingMessage} from 'node:http';
import {isIP} from 'node:net';
import {connect, type TLSSocket} from 'node:tls';
import {invalid, RingproofError, unavailable, usage} from '../../core/errors.ts';
import {FILE_LIMITS} from '../../core/files/limits.ts';
import {ownValueOf} from '../../core/merge-patch.ts';
import {readPathKind, readInput} from '../../core/files/read.ts';
import {jsonIn} from '../../operations/import/formats/_options.ts';
import type {InputFile} from '../../operations/import/import.ts';
import {readCluster, type ApiAnswer} from '../../operations/import/proxmox-api.ts';
import {TOKEN_VARIABLE, type ApiFlags} from './api-options.ts';

/** The API gives up on any node's report after 30 s (pve-http-server, AnyEvent.pm). The rest is for a slow connection. */
const REQUEST_TIMEOUT_MS = 120_000;
const CONNECT_TIMEOUT_MS = 20_000;
const API_PORT = 8006;

type Server = {
	readonly host: string;
	readonly port: number;
	readonly token: string;
	/** SHA-256, as hexadecimal digits; `null`: the certificate has to verify. */
	readonly fingerprint: string | null;
};

/** Reads the cluster through the API, and returns the answers as files to import. Without `--api`, it returns none. */
export async function collectApi({
	api,
	tokenFile,
	fingerprint,
}: ApiFlags): Promise<readonly InputFile[]> {
	if (api === undefined) {
		if ((tokenFile ?? fingerprint) === undefined) return [];
		throw usage(
			'usage',
			'`--token-file` and `--fingerprint` need `--api`.',
			'Add `--api https://NODE:8006`.',
		);
	}
	const pinned = fingerprint === undefined ? null : digitsOf(fingerprint);
	if (pinned !== null && !/^[0-9A-F]{64}$/.test(pinned)) {
		throw usage(
			'usage',
			'`--fingerprint` is no SHA-256 fingerprint.',
			'`pvenode cert info` on the node shows it.',
		);
	}
	const server = {...endpointOf(api), token: await tokenFrom(tokenFile), fingerprint: pinned};
	return readCluster(path => request(server, path));
}

/** Returns the hexadecimal digits of a fingerprint such as `SHA256 Fingerprint=ab:cd:…`. */
const digitsOf = (fingerprint: string): string =>
	fingerprint.replace(/^.*=/, '').replaceAll(/[:\s]/g, '').toUpperCase();

function endpointOf(api: string): Pick<Server, 'host' | 'port'> {
	const text = api.includes('://') ? api : `https://${isIP(api) === 6 ? `[${api}]` : api}`;
	const url = URL.canParse(text) ? new URL(text) : null;
	if (url?.protocol !== 'https:' || url.username !== '') {
		throw usage(
			'usage',
			'`--api` takes an HTTPS address without credentials.',
			'Write it as `https://pve1:8006`.',
		);
	}
	// A URL drops the default port of its scheme.
	const port = url.port === '' ? (/:443(\/|$)/.test(text) ? 443 : API_PORT) : Number(url.port);
	return {host: url.hostname.replaceAll(/[[\]]/g, ''), port};
}

async function tokenFrom(file: string | undefined): Promise<string> {
	const remedy = `Put \`USER@REALM!NAME=SECRET\` in ${TOKEN_VARIABLE}, or in a file for \`--token-file\`.`;
	if (file !== undefined && /!.*=/.test(file))
		throw usage('usage', '`--token-file` takes a file, not the token.', remedy);
	// What was given is not repeated, since it may be the secret.
	if (file !== undefined && (await readPathKind(file)) === 'missing')
		throw invalid('unreadable-file', 'The file given as `--token-file` does not exist.', remedy);
	const text =
		file === undefined ? (process.env[TOKEN_VARIABLE] ?? '') : await readInput(file, 'token file');
	const token = text.trim().replace(/^PVEAPIToken=/, '');
	if (!/^[!-~]{1,200}@[\w.-]+![\w.-]+=[\w-]+$/.test(token)) {
		throw usage(
			'usage',
			token === '' ? '`--api` needs an API token.' : 'The API token has the wrong form.',
			remedy,
		);
	}
	return token;
}

async function request(server: Server, path: string): Promise<ApiAnswer> {
	const {host, port, token} = server;
	// `verify` rejects instead, so that it can take a pinned certificate and name an unknown one.
	const socket = connect({
		host,
		port,
		rejectUnauthorized: false,
		...(isIP(host) === 0 && {servername: host}),
	});
	try {
		await once(socket, 'secureConnect', {signal: AbortSignal.timeout(CONNECT_TIMEOUT_MS)});
		verify(socket, server);
		const response = await new Promise<IncomingMessage>((resolve, reject) => {
			const options = {
				host,
				port,
				path: `/api2/json${path}`,
				headers: {authorization: `PVEAPIToken=${token}`},
			};
			get(
				{
					...options,
					createConnection: () => socket,
					signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
				},
				resolve,
			).on('error', reject);
		});
		const {statusCode: status = 0, statusMessage = ''} = response;
		const reason = statusMessage.replaceAll(token.slice(token.lastIndexOf('=') + 1), '…');
		return {status, reason, data: status === 200 ? await dataOf(response) : null};
	} catch (error) {
		if (error instanceof RingproofError) throw error;
		const {code, message} = error as NodeJS.ErrnoException;
		throw unavailable(
			'api-failed',
			`${host} port ${port} gave no answer to ${path}: ${code === 'ABORT_ERR' ? 'timed out' : (code ?? message)}.`,
			{
				remedy: 'Check the address, name another node of the cluster, or use `--ssh`.',
			},
		);
	} finally {
		socket.destroy();
	}
}

function verify(socket: TLSSocket, {host, fingerprint}: Server): void {
	const shown = socket.getPeerCertificate().fingerprint256;
	if (fingerprint === null ? socket.authorized : digitsOf(shown) === fingerprint) return;
	const why =
		fingerprint === null
			? `is not trusted (${socket.authorizationError})`
			: 'does not match `--fingerprint`';
	throw unavailable(
		'api-certificate',
		`The certificate of ${host} ${why}; the token was not sent. Its fingerprint is ${shown}.`,
		{
			remedy:
				'If `pvenode cert info` on the node shows the same, pass it as `--fingerprint`. Or set NODE_EXTRA_CA_CERTS to a copy of /etc/pve/pve-root-ca.pem.',
		},
	);
}

/** Returns the field `data` of the body, or `undefined` if that is not JSON. */
async function dataOf(response: IncomingMessage): Promise<unknown> {
	const chunks: Buffer[] = [];
	let byteCount = 0;
	for await (const chunk of response as AsyncIterable<Buffer>) {
		byteCount += chunk.length;
		if (byteCount > FILE_LIMITS.imported)
			throw new Error(`more than ${FILE_LIMITS.imported / 2 ** 20} MiB`);
		chunks.push(chunk);
	}
	return ownValueOf(jsonIn(Buffer.concat(chunks).toString()), 'data');
}
