import type {ButtonHTMLAttributes} from 'preact';

/** A button that sends no form. */
export function Button(attributes: ButtonHTMLAttributes) {
	return <button type="button" {...attributes} />;
}

type HeadingProps = {
	readonly title: string;
	/** The button's words. Without them it shows a cross, for which a screen reader says `label`. */
	readonly back?: string;
	readonly label?: string;
	readonly onLeave: () => void;
};

/** The heading of a dialog, a notice or a part's properties, with the button that leaves them. */
export function Heading({title, back = '×', label, onLeave}: HeadingProps) {
	return (
		<div class="heading">
			<h2>{title}</h2>
			<Button class="quiet" aria-label={label} onClick={onLeave}>
				{back}
			</Button>
		</div>
	);
}
