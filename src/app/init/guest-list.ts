/** Reads a spreadsheet of guests for `init`. The readers load only when it is called. */
import * as z from 'zod';
import type {GuestListOptions} from '../../operations/import/guest-list/read-guest-list.ts';
import {callback, checkedAsync, options} from '../arguments.ts';

export const readGuestList = checkedAsync(
	'readGuestList',
	{
		content: z.union([z.string(), z.instanceof(Uint8Array)], 'expected a file’s bytes or its text'),
		options: options<GuestListOptions>({
			askUnit: callback,
			clusters: z.array(z.string()),
			askClusters: callback,
		}),
	},
	async (content: Uint8Array | string, given?: GuestListOptions) =>
		(await import('../../operations/import/guest-list/read-guest-list.ts')).readGuestList(
			content,
			given,
		),
);
