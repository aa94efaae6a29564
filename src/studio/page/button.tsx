import type {ButtonHTMLAttributes} from 'preact';

/** A button that sends no form. */
export const Button = (attributes: ButtonHTMLAttributes) => (
	<button type="button" {...attributes} />
);

type HeadingProps = {
	readonly title: string;
	/** The button's words. Without them it shows a cross, for which a screen reader says `label`. */
	readonly back?: string;
	readonly label?: string;
	readonly onLeave: () => void;
};

/** The heading of a dialog, a notice or a part's properties, with the button that leaves them. */
export const Heading = ({title, back = '×', label, onLeave}: HeadingProps) => (
	<div class="heading">
		<h2>{title}</h2>
		<Button class="quiet" aria-label={label} onClick={onLeave}>
			{back}
		</Button>
	</div>
);
