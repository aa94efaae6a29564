/**
 * The page, served to this machine's own browser. Its address holds a secret that every request has to begin with, and the
 * names under which it was asked must be its own: no other page that the browser has open can reach it, be it by a
 * guessed port or by a name that was pointed at this machine. Copied links lead to `/shared/`, which needs no secret and has
 * only the page's static files: neither the design nor the lab.
 */
import {randomBytes} from 'node:crypto';
import {createServer, type IncomingMessage, type ServerResponse} from 'node:http';
import type {AddressInfo} from 'node:net';
import {extname} from 'node:path';
import {unavailable} from '../../core/errors.ts';
import {formatErrorForPage} from '../play/error-text.ts';
import {type LiveRoom, openLiveRoom, type StartLab} from './live-room.ts';

export type StudioOptions = {
	/** A file of the built page; rejects where there is none. */
	readonly readPage: (name: string) => Promise<Uint8Array>;
	/** Reads the design that the page opens with, as it is now. It gives `null` if the command names none. */
	readonly readDesign: () => Promise<string | null>;
	/** The port to listen on, or 0 for any free one. */
	readonly port: number;
	readonly startLab: StartLab;
};

export type Studio = {readonly address: string; readonly close: () => Promise<void>};

const TYPES: Readonly<Record<string, string>> = {
	'.html': 'text/html; charset=utf-8',
	'.js': 'text/javascript; charset=utf-8',
	'.svg': 'image/svg+xml',
	'.css': 'text/css; charset=utf-8',
	'.yaml': 'text/yaml; charset=utf-8',
	'.json': 'application/json',
	'.png': 'image/png',
};

const HEADERS = {
	'cache-control': 'no-store',
	'cross-origin-opener-policy': 'same-origin',
	'cross-origin-resource-policy': 'same-origin',
	'referrer-policy': 'no-referrer',
	'x-content-type-options': 'nosniff',
	'x-frame-options': 'SAMEORIGIN',
};

export async function startStudio(options: StudioOptions): Promise<Studio> {
	const secret = randomBytes(18).toString('base64url');
	const room = openLiveRoom(options.startLab);
	const server = createServer((request, response) => {
		answer(request, response, {...options, secret, room}).catch(() => refuse(response, 500));
	});
	await new Promise<void>((resolve, reject) => {
		server.once('error', cause => {
			const message = `Port ${options.port} is in use, or closed to this user.`;
			reject(unavailable('port-in-use', message, {remedy: 'Name another with `--port`.', cause}));
		});
		server.listen(options.port, '127.0.0.1', resolve);
	});
	const {port} = server.address() as AddressInfo;
	return {
		address: `http://127.0.0.1:${port}/${secret}/`,
		close: async () => {
			await room.close();
			server.closeAllConnections();
			server.close();
		},
	};
}

type Context = StudioOptions & {readonly secret: string; readonly room: LiveRoom};

async function answer(
	request: IncomingMessage,
	response: ServerResponse,
	context: Context,
): Promise<void> {
	const {pathname} = new URL(request.url ?? '/', 'http://studio');
	const [, secret, ...rest] = pathname.split('/');
	const isShared = secret === 'shared' && request.method === 'GET';
	if (!isSameOrigin(request) || (secret !== context.secret && !isShared)) {
		refuse(response, 403);
		return;
	}
	const path = rest.join('/') || 'index.html';
	if (isShared) {
		await sendFile(response, context.readPage, path);
	} else if (path === 'live') {
		await context.room.answer(request, response);
	} else if (request.method !== 'GET') {
		refuse(response, 405);
	} else if (path === 'studio.json') {
		const file = await context.readDesign().then(
			design => ({design}),
			(error: unknown) => ({design: null, problem: formatErrorForPage(error)}),
		);
		send(response, '.json', JSON.stringify(file));
	} else {
		await sendFile(
			response,
			path === 'index.html' ? marked(context.readPage) : context.readPage,
			path,
		);
	}
}

/** Marks the page, so that it knows that this server offers more than static files. */
const marked =
	(readPage: StudioOptions['readPage']): StudioOptions['readPage'] =>
	async name =>
		Buffer.from(
			new TextDecoder().decode(await readPage(name)).replace('<html ', '<html data-studio '),
		);

/** Checks `Origin`, which gives away another site's page, and `Host`, which gives away a foreign name that was pointed at this machine. */
function isSameOrigin({headers: {host, origin}, socket}: IncomingMessage): boolean {
	const port = String(socket.localPort);
	const hosts = [`127.0.0.1:${port}`, `localhost:${port}`];
	return (
		host !== undefined &&
		hosts.includes(host) &&
		(origin === undefined || origin === `http://${host}`)
	);
}

async function sendFile(
	response: ServerResponse,
	readPage: StudioOptions['readPage'],
	path: string,
): Promise<void> {
	if (!/^((designs|incidents|docs)\/)?[\w-]+\.(html|js|css|yaml|json|txt|png|svg)$/.test(path)) {
		refuse(response, 404);
		return;
	}
	const body = await readPage(path).catch(() => null);
	if (body === null) {
		refuse(response, 404);
	} else {
		send(response, extname(path), body);
	}
}

function send(response: ServerResponse, extension: string, body: string | Uint8Array): void {
	response.writeHead(200, {...HEADERS, 'content-type': TYPES[extension] ?? 'text/plain'});
	response.end(body);
}

function refuse(response: ServerResponse, status: number): void {
	if (!response.headersSent) {
		response.writeHead(status, HEADERS);
	}
	response.end();
}
