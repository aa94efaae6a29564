/** The note on what the last action did, or why it did nothing. */
import {useEffect} from 'preact/hooks';
import {Paragraph} from './prose.tsx';
import {message} from './store.ts';
import {Button} from './button.tsx';

/** How long a note is shown: the time to notice it, and to read it. An error stays until it is dismissed. */
const shownMs = (text: string): number => 5000 + 80 * text.length;

export function Message() {
	const now = message.value;
	const dismiss = (): void => {
		message.value = null;
	};
	useEffect(() => {
		const timer = now?.isError === false ? setTimeout(dismiss, shownMs(now.text)) : undefined;
		return () => clearTimeout(timer);
	}, [now]);
	return (
		now && (
			<div class={`message ${now.isError ? 'fail' : ''}`} role={now.isError ? 'alert' : 'status'}>
				<Paragraph text={now.text} />
				<Button class="quiet" aria-label="Dismiss" onClick={dismiss}>
					×
				</Button>
			</div>
		)
	);
}
