/** Sizes that can be bought. */
import {parseSizeBytes} from '../../core/units.ts';

/** How full disks may get. The figure is chosen, not measured. */
export const DISK_FILL_RATIO = 0.75;

export const parseSizeGib = (size: string): number => (parseSizeBytes(size) ?? 0) / 2 ** 30;

export const roundUp = (value: number, step: number): number => Math.ceil(value / step) * step;

/** Room for so many disks of guests. */
export const diskFor = (count: number, guestDisk: string): string =>
	`${roundUp((count * parseSizeGib(guestDisk)) / DISK_FILL_RATIO, 500)}GiB`;
