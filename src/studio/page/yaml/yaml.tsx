/** The design as text. Picture and text are the same design. */
import {useEffect, useRef, useState} from 'preact/hooks';
import {Prose} from '../prose.tsx';
import {opened, problems} from '../store.ts';
import {discardDraft, typeText} from '../work/editing.ts';
import {currentVersion} from '../work/history.ts';
import type {Version} from '../work/saved.ts';
import type {Editor} from './editor.ts';
import {Button} from '../button.tsx';

const textOf = (version: Version | null): string => version?.draft ?? version?.design ?? '';

export function Yaml() {
	const place = useRef<HTMLDivElement>(null);
	const [editor, setEditor] = useState<Editor | null>(null);
	const text = textOf(currentVersion.value);
	const found = problems.value;
	useEffect(() => {
		const host = place.current;
		const opening = import('./editor.ts').then(({openEditor}) => {
			const made = host && openEditor(host, {text, onChange: typeText});
			setEditor(made);
			return made;
		});
		return () => void opening.then(made => made?.close());
	}, []);
	// An effect runs a frame later, by when more may have been typed.
	useEffect(() => editor?.write(textOf(currentVersion.peek())), [editor, text]);
	useEffect(() => editor?.mark(found), [editor, found]);
	return (
		<>
			<div ref={place} class="editor" />
			{found.length > 0 && (
				<div class="problems" role="alert">
					<ul>
						{found.map(({message, remedy = '', place: at}) => (
							<li key={`${at?.line} ${message}`}>
								{at !== undefined && `Line ${at.line}: `}
								<Prose text={`${message} ${remedy}`} />
							</li>
						))}
					</ul>
					{opened.value !== null && <Button onClick={discardDraft}>Discard what was typed</Button>}
				</div>
			)}
		</>
	);
}
