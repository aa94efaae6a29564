/** The real guests of a draft: their names in a design, their nodes, and what a draft says about them. */
import {minBy, uniq} from 'es-toolkit/array';
import {sum, sumBy} from 'es-toolkit/math';
import {deburr} from 'es-toolkit/string';
import {bug} from '../../core/errors.ts';
import {counted, joined, listed} from '../../core/text.ts';
import {freeName} from '../edit/spec.ts';
import {formatGiB} from '../workload/capacity.ts';
import type {Question} from './import-notes.ts';
import {parseSizeGib} from './sizes.ts';

export type ListedGuest = {
	/** The name as its owner wrote it. */
	readonly name: string;
	readonly memoryMib: number;
	readonly cpuCores?: number | undefined;
	readonly diskMib?: number | undefined;
	/** `false` if the guest is not to restart by itself, whatever the purpose says. */
	readonly highlyAvailable?: boolean;
};

/** A rule for the placement of guests. */
export type ListedRule = {
	readonly name: string;
	/** Whether it is known to be an anti-affinity rule. */
	readonly keepsApart: boolean;
	/** Their places in the list, from 0. */
	readonly guests: readonly number[];
};

/** One of several clusters in a list, with its running guests. */
export type ListedCluster = {
	readonly name: string;
	readonly guestCount: number;
	readonly memoryMib: number;
};

/** Chooses every cluster of a list. */
export const ALL_CLUSTERS = 'all';

const sizeText = (mib: number): string => formatGiB(mib * 2 ** 20);

export const clusterText = ({name, guestCount, memoryMib}: ListedCluster): string =>
	`${name} (${counted(guestCount, 'guest')}, ${sizeText(memoryMib)})`;

export type GuestList = {
	readonly file: string;
	/** The clusters that were chosen from it. */
	readonly clusters?: readonly string[];
	readonly guests: readonly ListedGuest[];
	readonly rules?: readonly ListedRule[];
	/** How many of the guests are in rows that a workbook hides. */
	readonly hiddenCount?: number;
	/** The columns that the sizes were read from. */
	readonly columns?: readonly string[];
	/** The columns that look like sizes and were not read, and hidden ones that would be. */
	readonly unreadColumns?: readonly string[];
	/** Those of them that may be further disks. */
	readonly furtherDisks?: readonly string[];
	/** Whether the list has only the disks that the guests boot from. */
	readonly hasOnlyBootDisks?: boolean;
	/** A phrase for each kind of row that is no running guest, such as `1 template (base)`. */
	readonly leftOut?: readonly string[];
};

/** A list, with the size of a guest where it gives none. */
type SizeAnswers = {
	readonly guestList?: GuestList;
	readonly guestCores: number;
	readonly guestDisk: string;
};

export type SizedGuest = Pick<ListedGuest, 'name' | 'highlyAvailable'> &
	Readonly<Record<'memoryMib' | 'cpuCores' | 'diskMib', number>>;

export const sizedGuests = ({
	guestList,
	guestCores,
	guestDisk,
}: SizeAnswers): readonly SizedGuest[] =>
	(guestList?.guests ?? []).map(
		({cpuCores = guestCores, diskMib = parseSizeGib(guestDisk) * 1024, ...guest}) => ({
			...guest,
			cpuCores,
			diskMib: Math.ceil(diskMib),
		}),
	);

export const disksGibOf = (guests: readonly SizedGuest[]): number =>
	sumBy(guests, ({diskMib}) => diskMib) / 1024;

/**
 * Returns the bin of each guest. The largest goes first, each into the bin with the least memory. The bins also get equal numbers of
 * guests, because the HA manager sends those of a lost node to the node with the fewest. `apart` has the guests that must not share a
 * bin with a guest, all by their places in `guests`. Each has fewer of them than there are bins.
 */
export function spreadByMemory<Guest extends ListedGuest>(
	guests: readonly Guest[],
	ids: readonly number[],
	apart: ReadonlyMap<number, ReadonlySet<number>> = new Map(),
): ReadonlyMap<Guest, number> {
	const bins = ids.map(id => ({id, count: 0, mib: 0}));
	const share = Math.floor(guests.length / ids.length);
	const spread = new Map<Guest, number>();
	for (const [index, guest] of [...guests.entries()].sort(
		([, a], [, b]) => b.memoryMib - a.memoryMib,
	)) {
		const taken = [...(apart.get(index) ?? [])]
			.flatMap(other => guests[other] ?? [])
			.map(other => spread.get(other));
		const allowed = bins.filter(({id}) => !taken.includes(id));
		const mayExceed = bins.filter(({count}) => count > share).length < guests.length % ids.length;
		const open = allowed.filter(({count}) => count < share + Number(mayExceed));
		const bin = minBy(open.length > 0 ? open : allowed, ({mib}) => mib) ?? bug('No node is left.');
		bin.count += 1;
		bin.mib += guest.memoryMib;
		spread.set(guest, bin.id);
	}
	return spread;
}

/** Returns a valid name for each guest, which differs from those of the other guests and of the `devices`. A name that is valid already has the first claim. */
export function guestNames({guests}: GuestList, devices: readonly string[]): readonly string[] {
	const wanted = guests.map(
		({name}) =>
			deburr(name)
				.replaceAll(/[^\w-]+/g, '-')
				.replace(/^[-_]+/, '')
				.slice(0, 58)
				.replace(/-+$/, '') || 'guest',
	);
	const taken = [...devices];
	const kept = guests.map(({name}, index) => {
		const isKept = name === wanted[index] && !taken.includes(name);
		if (isKept) taken.push(name);
		return isKept;
	});
	return wanted.map((name, index) => {
		const free = kept[index] === true ? name : freeName(name, taken);
		taken.push(free);
		return free;
	});
}

/** Says what was read, and what was left out. */
export function guestListText(list: GuestList): string {
	const {file, guests, columns = [], unreadColumns = [], leftOut = []} = list;
	const memory = sizeText(sumBy(guests, ({memoryMib}) => memoryMib));
	const largest = guests
		.toSorted((a, b) => b.memoryMib - a.memoryMib)
		.slice(0, 3)
		.map(({name, memoryMib}) => `${name} (${sizeText(memoryMib)})`);
	return [
		`From ${file}: ${counted(guests.length, 'guest')} with ${memory} of memory and ${disksText(list)}.`,
		guests.length > 1 && `The largest are ${joined(largest)}.`,
		columns.length > 0 && `Sizes are from ${joined(columns)}.`,
		unreadColumns.length > 0 && `Not read: ${joined(unreadColumns)}.`,
		leftOut.length > 0 && `Left out: ${joined(leftOut)}.`,
	]
		.filter(Boolean)
		.join(' ');
}

function disksText({guests, hasOnlyBootDisks = false}: GuestList): string {
	const disks = guests.flatMap(({diskMib}) => diskMib ?? []);
	const owners = disks.length < guests.length ? ` for ${disks.length} of them` : '';
	return disks.length === 0
		? 'no disk sizes'
		: `${sizeText(sum(disks))} of ${hasOnlyBootDisks ? 'boot disks' : 'disks'}${owners}`;
}

/** Records where the guests of the draft may differ from the real ones. */
export function guestListQuestions({
	guestList,
	guestCores,
	guestDisk,
}: SizeAnswers): readonly Question[] {
	const {guests = [], leftOut = [], hiddenCount = 0} = guestList ?? {};
	const ask = (weight: number, count: number, text: string) =>
		count === 0 ? [] : {weight, text, path: ['services']};
	const lacking = (key: keyof ListedGuest, what: string, assumed: string) => {
		const {length} = guests.filter(guest => guest[key] === undefined);
		return ask(
			2,
			length,
			`The list gives no ${what} for ${counted(length, 'guest')}, so ${assumed} is assumed for each.`,
		);
	};
	const names = guests.map(({name}) => name);
	const repeated = uniq(names.filter((name, index) => names.indexOf(name) < index));
	return [
		ask(1, leftOut.length, `Do only the running guests move? Left out: ${joined(leftOut)}.`),
		ask(
			2,
			repeated.length,
			`Is each row another guest? That is assumed, although the list repeats ${listed(repeated)}.`,
		),
		ask(
			2,
			hiddenCount,
			`Do the guests in hidden rows move too? That is assumed for ${hiddenCount}; delete their rows if not.`,
		),
		guestList ? diskQuestion(guestList) : [],
		lacking('cpuCores', 'cores', `${guestCores} vCPU`),
		lacking('diskMib', 'disk', guestDisk),
	].flat();
}

/** Capacity, rebuilds, backups and replication all rest on the disks, so the verdict waits for their real total. */
function diskQuestion({
	hasOnlyBootDisks = false,
	furtherDisks = [],
}: GuestList): readonly Question[] {
	if (!hasOnlyBootDisks && furtherDisks.length === 0) return [];
	const doubt = hasOnlyBootDisks
		? 'The draft has only their boot disks.'
		: `The draft leaves out ${listed(furtherDisks)}.`;
	const text = `How large are the guests’ disks in all? ${doubt} Give the list a column \`Total disk (GiB)\`, or correct each guest’s \`disk\`.`;
	return [{weight: 3, text, path: ['services'], holdsVerdict: true}];
}
