import type {Blocks} from '../../report/document/document.types.ts';
import {blocksMarkup} from '../../report/document/html.ts';

/** Writes blocks of a report for a dialog or a notice, beneath its heading. The writer escapes every text. */
export const htmlOf = (blocks: Blocks): string =>
	blocksMarkup(blocks, {level: 3, isWayBack: false}).markup;
