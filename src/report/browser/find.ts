/** An element that the page always has. */
export const find = (parent: Element, selector: string): HTMLElement =>
	parent.querySelector(selector) as HTMLElement;
