/** The attributes that make an SVG group a button for the mouse, the keyboard and screen readers. */
export type ButtonProps = {
	readonly role: 'button';
	readonly tabindex: 0;
	readonly onClick: () => void;
	readonly onKeyDown: (event: KeyboardEvent) => void;
};

export function buttonProps(press: () => void): ButtonProps {
	return {
		role: 'button',
		tabindex: 0,
		onClick: press,
		onKeyDown: event => {
			if (event.key === 'Enter' || event.key === ' ') {
				event.preventDefault();
				press();
			}
		},
	};
}
