/** Reads the processor from `lscpu`. It decides whether a running VM can migrate to the machine. */
import type {Format} from '../facts.types.ts';
import {fieldOf, hasLines} from './_lines.ts';

export const lscpu: Format = {
	name: 'lscpu',
	command: /^lscpu$/,
	isLike: hasLines(/^Vendor ID:\s/),
	keys: null,
	read: excerpt => {
		const text = excerpt.lines.map(line => line.trim()).join('\n');
		const [vendor, model] = [fieldOf(text, 'Vendor ID'), fieldOf(text, 'Model name')];
		return vendor === null || model === null ? {} : {processors: [{vendor, model}]};
	},
};
