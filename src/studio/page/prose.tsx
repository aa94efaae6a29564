import type {HTMLAttributes} from 'preact';
import {proseParts} from '../../report/prose.ts';

/** A sentence of Ringproof's, with what it has between backticks as code. */
export function Prose({text}: {readonly text: string}) {
	return (
		<>
			{proseParts(text).map(part => (part.kind === 'code' ? <code>{part.text}</code> : part.text))}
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
	return <div class="written" dangerouslySetInnerHTML={{__html: html}} />;
}
