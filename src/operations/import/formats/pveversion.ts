/** `pveversion --verbose`: a package and its version a line. */
import type {Format} from '../facts.types.ts';
import {factsIn, hasLines, writtenLines} from './_lines.ts';

export const pveversion: Format = {
	name: 'pveversion',
	command: /^pveversion( -\S+)?$/,
	starts: /^(proxmox-ve: |pve-manager\/)\d/,
	isLike: hasLines(/^(proxmox-ve|pve-manager)(: |\/)\d/),
	keys: null,
	read: excerpt => ({
		versions: factsIn(
			writtenLines(excerpt),
			/^([\w.+-]+)(?:: |\/)(\d[^\s/]*)/,
			(name, version) => ({name, version}),
		),
	}),
};
