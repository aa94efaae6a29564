/** Finds the columns of a guest list by their headings. */
import {deburr} from 'es-toolkit/string';
import {UNIT} from './sizes.ts';

/**
 * The headings of RVTools, vCenter, PowerCLI, Hyper-V and Proxmox VE, and those that people write. They are compared in lower case, without
 * spaces, punctuation and a unit. The first that a table has counts: `Provisioned` also includes swap files and snapshots, and beside
 * Proxmox VE's `maxmem`, `maxdisk` and `cpus`, its `mem`, `disk` and `cpu` are what is in use.
 */
const HEADINGS = {
	name:
		'(?:vm|guest|(?:virtual)?machine|(?:vm)?instance)name vms? name virtualmachine guest displayname servername server ' +
		'hostname machine maschine rechner bezeichnung nom nombre',
	memory:
		'maxmem #?(?:configured|allocated|assigned|provisioned|total)?(?:memory|v?ram)(?:size)? mem ' +
		'memoryassigned memorystartup startup(?:ram|memory) (?:arbeits|haupt)speicher memoire memoria speicher',
	cores:
		'maxcpu cpus (?:#|#of|num|numberof|anzahl)?v?cpus?(?:count|nb|#)? (?:#|#of)?(?:v?cpu)?(?:cores|kerne) ' +
		'processor(?:s|count) prozessoren',
	disk:
		'total(?:disk|storage)(?:size|space|capacity)? maxdisk provisioned(?:space|storage)? (?:disk|storage)(?:size|space|capacity)? ' +
		'hdd (?:fest)?platten? speicher(?:platz)? disque disco (?:boot|root|os|system)disk(?:size)?',
	/** Hyper-V's guests with dynamic memory may hold less now than they need to start. */
	startupMemory: 'memorystartup',
	state:
		'power(?:state|status|edon)? state (?:betriebs)?zustand (?:vm|guest|machine|instance)(?:state|status) status running',
	template: '(?:is)?template vorlage',
	placeholder: 'srmplaceholder',
	/** How many guests or hosts a row stands for. */
	count:
		'(?:#|#of|num|numberof|noof|anzahl)(?:vms|guests|hosts) (?:vm|guest|host)count vms quantity qty count anzahl menge',
	id: 'id',
	cluster: 'cluster(?:name)?',
	datacenter: 'datacenter',
	restartPriority: 'harestartpriority',
	ruleKinds: 'clusterrules?',
	ruleNames: 'clusterrulenames?',
};

type Kind = keyof typeof HEADINGS;

export type Column = {
	readonly index: number;
	readonly heading: string;
	/** The unit that the heading states. */
	readonly unit: string | undefined;
};

export type Columns = Partial<Record<Kind, Column>> & Record<'name' | 'memory', Column>;

const SIZE_KINDS: ReadonlySet<string> = new Set<Kind>(['memory', 'disk', 'startupMemory']);

const PATTERNS = Object.entries(HEADINGS).flatMap(([kind, headings]) => {
	const unit = SIZE_KINDS.has(kind) ? `(${UNIT})?` : '';
	const patterns = headings.split(' ').map(heading => `^${unit}${heading}(?:in)?${unit}$`);
	// Without a unit, `Disks` is their number.
	return [...patterns, ...(kind === 'disk' ? [`^disks(${UNIT})$`] : [])].map(
		pattern => [kind as Kind, new RegExp(pattern)] as const,
	);
});

/** Returns all columns whose heading is of that kind, the best first. */
export function columnsOfKind(wanted: Kind, headings: readonly string[]): readonly Column[] {
	// RVTools can write its internal names, such as `vInfoMemory`.
	const keys = headings.map(cell =>
		deburr(cell)
			.toLowerCase()
			.replaceAll(/^vinfo|[^a-z\d%#]/g, ''),
	);
	return PATTERNS.filter(([kind]) => kind === wanted).flatMap(([, pattern]) =>
		keys.flatMap((key, index) => {
			const match = pattern.exec(key);
			return match ? {index, heading: headings[index] ?? '', unit: match[2] ?? match[1]} : [];
		}),
	);
}

/** Returns `null` unless the row has the headings of a name and of memory. */
export function columnsIn(headings: readonly string[]): Columns | null {
	const [[name], [memory]] = [columnsOfKind('name', headings), columnsOfKind('memory', headings)];
	if (name === undefined || memory === undefined) return null;
	// The German `Speicher` is the disk only beside another column for memory.
	const others = (Object.keys(HEADINGS) as Kind[]).map(kind => [
		kind,
		columnsOfKind(kind, headings).find(({index}) => index !== memory.index),
	]);
	return {...(Object.fromEntries(others) as Partial<Columns>), name, memory};
}

/** Whether the heading is one of any kind that is read. */
export const isKnownHeading = (heading: string): boolean =>
	(Object.keys(HEADINGS) as Kind[]).some(kind => columnsOfKind(kind, [heading]).length > 0);

/** Proxmox VE's `maxdisk` is a VM's first boot disk, or a container's root (qemu-server, `bootdisk_size`). */
export const isBootDisk = ({heading}: Column): boolean =>
	/maxdisk|(?:boot|root|os|system)\W?disk/i.test(heading);

export const hasGuestHeadings = (cells: readonly string[]): boolean => columnsIn(cells) !== null;
