/** An element that the page always has. */
export function find(parent: Element, selector: string): HTMLElement {
	const found = parent.querySelector<HTMLElement>(selector);
	if (found === null) {
		throw new Error(`The page has no ${selector}.`);
	}

	return found;
}
