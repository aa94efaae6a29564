import type {ComponentChildren} from 'preact';
import {useLayoutEffect, useRef} from 'preact/hooks';
import {Heading} from '../button.tsx';

export type DialogProps = {readonly onClose: () => void};

type Props = DialogProps & {readonly title: string; readonly children: ComponentChildren};

export function Dialog({title, onClose, children}: Props) {
	const element = useRef<HTMLDialogElement>(null);
	useLayoutEffect(() => element.current?.showModal(), []);
	return (
		<dialog ref={element} aria-label={title} onClose={onClose}>
			<Heading title={title} label="Close" onLeave={() => element.current?.close()} />
			{children}
		</dialog>
	);
}
