import type {HTMLAttributes} from 'preact';
import {proseParts} from '../../report/prose.ts';

/** A report's command for a ping, between backticks or in HTML. */
const PING_COMMAND =
	/(?:`|<code>)ringproof ping\b[^`<]*?(?:--between (\S+) (\S+) --over ([^`<]+))?(?:`|<\/code>)/g;

/** The page has a dialog in place of that command. */
export const withoutPingCommand = (text: string): string =>
	text.replaceAll(PING_COMMAND, (_, ...[from, to, over]: readonly (string | undefined)[]) =>
		over === undefined ? '“Paste a ping”' : `“Paste a ping” (from ${from} to ${to}, over ${over})`,
	);

/** A sentence of Ringproof's, with what it has between backticks as code. */
export function Prose({text}: {readonly text: string}) {
	return (
		<>
			{proseParts(withoutPingCommand(text)).map(part =>
				part.kind === 'code' ? <code>{part.text}</code> : part.text,
			)}
		</>
	);
}

export function Paragraph({
	text,
	...attributes
}: HTMLAttributes<HTMLParagraphElement> & {readonly text: string}) {
	return (
		<p {...attributes}>
			<Prose text={text} />
		</p>
	);
}

/** Markup from the reports' writer, which has escaped every text. */
export function Html({html}: {readonly html: string}) {
	return <div class="written" dangerouslySetInnerHTML={{__html: withoutPingCommand(html)}} />;
}
