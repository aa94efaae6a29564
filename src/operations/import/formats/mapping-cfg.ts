/** The files in /etc/pve/mapping (pve-guest-common, PVE/Mapping): the nodes that have a mapped PCI device, USB device or folder. */
import type {Excerpt, Format, MappedResource} from '../facts.types.ts';
import {groupIn} from './_lines.ts';
import {optionValuesOf} from './_options.ts';
import {configEntries, isSet} from './_section-config.ts';

const FILE = /\b(pci|usb|directory)\.cfg$/;

export const mappingCfg: Format = {
	name: 'resource mappings',
	command: /^cat (\S*\/)?(pci|usb|directory)\.cfg$/,
	isLike: (_, path) => FILE.test(path),
	keys: {
		of: excerpt => entriesOf(excerpt).flatMap(({written}) => written),
		used: 'map mdev',
		irrelevant: 'description live-migration-capable',
	},
	read: excerpt => {
		const kind = groupIn(excerpt.path, FILE) as MappedResource['kind'];
		const mappings = entriesOf(excerpt).map(({name, written, options}) => ({
			kind,
			name,
			nodes: optionValuesOf(written, 'map').flatMap(
				value => groupIn(value, /(?:^|,)node=([\w.-]+)/) ?? [],
			),
			isMediated: isSet(options, 'mdev'),
		}));
		return {mappings};
	},
};

/** Unlike in Proxmox VE's other files, an entry begins with its name alone. */
const entriesOf = (excerpt: Excerpt) => configEntries(excerpt, /^()(?!mdev$)(\S+)$/);
