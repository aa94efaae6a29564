/** The words of the command line, understood or refused with a sentence. */
import {parseArgs} from 'node:util';
import type {Length} from '../timed/timed.types.ts';

export type Options = {
	/** Draws to run. */
	readonly count: number;
	readonly seed: number;
	/** The length of the faults, if designs with tunnels are drawn. */
	readonly tunnels: Length | null;
	/** The length of the faults, if designs with storage are drawn. */
	readonly storage: Length | null;
	/** The length of the faults, if designs with Ceph in stretch mode are drawn. */
	readonly stretched: Length | null;
	/** The first draw's index. */
	readonly from: number;
	/** Labs side by side. */
	readonly labs: number;
	/** No draw is begun after so long. */
	readonly limitMs: number;
	readonly json: boolean;
	/** A folder for the files and histories of draws in disagreement; `null`: they are not kept. */
	readonly keep: string | null;
};

export const USAGE = `usage: npm run task fidelity -- --random N [--tunnels L | --storage L | --stretched L] [--seed S] [--from K] [--labs L] [--minutes M] [--keep FOLDER] [--json]

  --random N     so many designs and schedules are drawn and run on the live lab and in the simulator
  --tunnels L    draws clusters on tunnels and compares times, with faults of up to 70 s (short) or 15 min (long)
  --storage L    draws Ceph, Gluster, iSCSI or sanlock and compares times, with faults of up to 100 s (short) or 15 min (long)
  --stretched L  draws Ceph in stretch mode and compares times, with faults of up to 75 s (short) or 15 min (long)
  --seed S       what the draws depend on; 1 when left out
  --from K       the first draw; a run that ended early is taken up again with it
  --labs L       labs side by side; 3 when left out
  --minutes M    no draw is begun after so long
  --keep FOLDER  keeps design, scenario and both histories of every draw in disagreement;
                 with --tunnels, --storage or --stretched it keeps every lab's run, and does not repeat one that it finds there
  --json         one JSON document on standard output`;

export function readOptions(args: readonly string[]): Options | {readonly mistake: string} {
	try {
		const {values} = parseArgs({
			args: [...args],
			options: {
				random: {type: 'string'},
				tunnels: {type: 'string'},
				storage: {type: 'string'},
				stretched: {type: 'string'},
				seed: {type: 'string', default: '1'},
				from: {type: 'string', default: '1'},
				labs: {type: 'string', default: '3'},
				minutes: {type: 'string', default: '1440'},
				keep: {type: 'string'},
				json: {type: 'boolean', default: false},
			},
		});
		if ([values.tunnels, values.storage, values.stretched].filter(Boolean).length > 1) {
			return {mistake: 'Give only one of --tunnels, --storage and --stretched.'};
		}
		return {
			count: wholeOf('--random', values.random ?? '', 1),
			seed: wholeOf('--seed', values.seed, 0),
			tunnels: lengthOf('--tunnels', values.tunnels),
			storage: lengthOf('--storage', values.storage),
			stretched: lengthOf('--stretched', values.stretched),
			from: wholeOf('--from', values.from, 1),
			labs: wholeOf('--labs', values.labs, 1),
			limitMs: 60_000 * wholeOf('--minutes', values.minutes, 1),
			json: values.json,
			keep: values.keep ?? null,
		};
	} catch (error) {
		return {mistake: error instanceof Error ? error.message : String(error)};
	}
}

function lengthOf(name: string, text: string | undefined): Length | null {
	if (text !== undefined && text !== 'short' && text !== 'long') {
		throw new Error(`${name} takes short or long, not "${text}".`);
	}
	return text ?? null;
}

function wholeOf(name: string, text: string, min: number): number {
	const value = Number(text);
	if (!/^\d+$/.test(text) || value < min || !Number.isSafeInteger(value)) {
		throw new Error(`${name} takes a whole number from ${min} on, not "${text}".`);
	}
	return value;
}
