/** An element that the page always has. */
export function find<Found extends Element>(
	parent: Element,
	selector: string,
	kind: new () => Found,
): Found {
	const found = parent.querySelector(selector);
	if (!(found instanceof kind)) {
		throw new Error(`The page has no ${selector}.`);
	}
	return found;
}
