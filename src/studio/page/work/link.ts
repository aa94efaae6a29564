/**
 * Stores a design and its clicks in the address's fragment, which no browser sends to a server. A link is untrusted: only its form is checked
 * here, and its text and steps then go through the same readers as files.
 */
import type {Click, ClickedFault, HealStep} from '../../play/clicks.ts';
import {withShortPauses} from '../../play/pauses.ts';

export type Shared = {
	readonly design: string;
	readonly clicks: readonly Click[];
	/** The moment that was shown. Later clicks happen when their time comes. */
	readonly atMs: number;
	readonly isPaused?: boolean;
};

/** This is room for the largest design and thousands of clicks; a small link may unpack to much more. */
const CHARACTERS_MAX = 1_000_000;

/** Returns the fragment, `#cluster=…`, or `null` if no studio would read one of this size. */
export async function fragmentOf(shared: Shared): Promise<string | null> {
	const json = JSON.stringify({...shared, ...withShortPauses(shared)});
	if (json.length > CHARACTERS_MAX) {
		return null;
	}
	const packed = new Blob([json]).stream().pipeThrough(new CompressionStream('deflate-raw'));
	const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
	const letters = Array.from(bytes, byte => String.fromCharCode(byte)).join('');
	const text = btoa(letters).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
	return `#cluster=${text}`;
}

/** Returns `null` if the fragment is not a link to a design. Throws if it is one, but cannot be read. */
export async function readLink(fragment: string): Promise<Shared | null> {
	const [, text] = /^#cluster=([\w-]+)$/.exec(fragment) ?? [];
	if (text === undefined) {
		return null;
	}
	const letters = atob(text.replace(/-/g, '+').replace(/_/g, '/'));
	const bytes = Uint8Array.from(letters, letter => letter.charCodeAt(0));
	const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'));
	return sharedOf(JSON.parse(await textOf(stream)));
}

async function textOf(stream: ReadableStream<Uint8Array>): Promise<string> {
	const decoder = new TextDecoder();
	const reader = stream.getReader();
	let text = '';
	for (let part = await reader.read(); !part.done; part = await reader.read()) {
		text += decoder.decode(part.value, {stream: true});
		if (text.length > CHARACTERS_MAX) {
			await reader.cancel();
			throw new Error('The link holds more than a design');
		}
	}
	return text + decoder.decode();
}

export function sharedOf(value: unknown): Shared {
	const {design, clicks, atMs, isPaused} = (value ?? {}) as Readonly<Record<string, unknown>>;
	if (typeof design !== 'string' || !Array.isArray(clicks) || !isTime(atMs)) {
		throw new Error('The link holds no cluster');
	}
	return {
		design,
		isPaused: isPaused === true,
		...withShortPauses({atMs, clicks: clicks.map(clickOf)}),
	};
}

function clickOf(value: unknown): Click {
	const {atMs, step} = (value ?? {}) as Readonly<Record<string, unknown>>;
	if (!isTime(atMs) || typeof step !== 'object' || step === null) {
		throw new Error('The link holds an invalid action');
	}
	return {atMs, step: step as ClickedFault | HealStep};
}

function isTime(value: unknown): value is number {
	return typeof value === 'number' && value >= 0 && value <= Number.MAX_SAFE_INTEGER;
}
