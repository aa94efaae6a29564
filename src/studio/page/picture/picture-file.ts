/** The picture as a file of its own, with the colours that the page has at this moment. */
import {bug} from '../../../core/errors.ts';
export async function pictureFile(): Promise<string> {
	const drawn = document.querySelector('.picture > svg') ?? bug('Nothing is drawn yet');
	const style = await (await fetch('style.css')).text();
	const copy = drawn.cloneNode(true) as SVGElement;
	copy.querySelector('.wiring')?.remove();
	copy.setAttribute('font-family', 'system-ui, Arial, sans-serif');
	const sheet = document.createElementNS(copy.namespaceURI, 'style');
	sheet.textContent = style;
	copy.prepend(sheet);
	return new XMLSerializer().serializeToString(copy);
}
