/** What a signature approves, and the lines to sign on. Only paper has the lines. */
import type {Drawing} from '../document/document.types.ts';
import {markup} from '../markup.ts';

export const signatureBlock = (approved: string): Drawing => ({
	kind: 'drawing',
	markup: markup`<div class="signing"><p dir="auto">${approved}</p><p class="signature"><span>Date</span> <span>Name</span> <span>Signature</span></p></div>`,
});

export const NOTHING_APPROVED =
	'Signing approves no purchase. It only confirms that you have read this page.';
