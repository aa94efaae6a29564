/** Reads from `qm list` and `pct list` which guests run. Stopped guests take no memory. */
import type {Format} from '../facts.types.ts';
import {factsIn, hasLines, writtenLines} from './_lines.ts';

const HEADER = /^\s*VMID\s+(NAME|Status)\s/;

/** `qm list` has the name before the status. `pct list` has it last, after a lock that may be empty. */
const ROW = /^(\d+)\s+(?:(\S+)\s+)?(running|stopped|paused|suspended|unknown)(?:\s.*?(\S+))?$/;

export const guestList: Format = {
	name: 'qm list',
	command: /^(qm|pct) list(?: --?full.*)?$/,
	starts: HEADER,
	isLike: hasLines(HEADER),
	keys: null,
	read: excerpt => ({
		listedGuests: factsIn(
			writtenLines(excerpt),
			ROW,
			(...[id = '', vmName, status = '', last = '']) => ({id, name: vmName ?? last, status}),
		),
	}),
};
