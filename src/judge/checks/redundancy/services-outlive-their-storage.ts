import {uniq} from 'es-toolkit/array';
import {arraysServing} from '../../../model/network/queries/arrays.ts';
import {controllersOf} from '../../../model/network/queries/disk-paths.ts';
import type {SharedDisk} from '../../../model/network/workload.types.ts';
import {guestsText} from '../../../engines/readings/words.ts';
import type {Check, CheckInput} from '../check.types.ts';
import {failed, notApplicable, passed, withOutcomeTitle} from '../_outcome.ts';
import {joined, folded, oneOrMany} from '../../../core/text.ts';
import {failsFor} from '../_costs.ts';
import {findStoreLoss} from '../_store-loss.ts';

const TEXT = {
	several: (arrays: readonly string[]) =>
		'Every shared disk has a second ' +
		`controller.${arrays.length === 0 ? '' : ` A failure of the chassis of ${joined(folded(arrays), 'or')} still stops its guests.`}`,
	alone: (targets: readonly string[], guests: string, count: number) =>
		`If ${joined(folded(targets), 'or')} fails, ${guests} ${oneOrMany(count, 'loses its disk', 'lose their disks')}.`,
};

export const servicesOutliveTheirStorage: Check = {
	id: 'services-outlive-their-storage',
	titles: {
		pass: 'Shared disks survive the loss of a target',
		fail: 'A shared disk depends on a single target',
	},
	category: 'redundancy',
	source:
		'RFC 3720: an iSCSI session ends at one target. A disk that is neither mirrored nor reached through a second target is as available as that server.',
	gate: false,
	costs: network => failsFor(listDiskUses({network, runs: []}).flatMap(({lost}) => lost)),
	judge({network, runs}) {
		const users = listDiskUses({network, runs});
		if (users.length === 0) {
			return notApplicable('No guest uses a shared disk.');
		}
		const {services} = network.workload;
		const fragile = users.filter(({lost}) => lost.length > 0);
		const lost = uniq(fragile.flatMap(user => user.lost));
		const values = {disks: users.length, servicesLost: lost.length, services: services.length};
		const serving = users.flatMap(({disk}) => arraysServing(network.workload, disk));
		const unmirrored = uniq(serving)
			.filter(({mirror}) => mirror === null)
			.map(({name}) => name);
		if (fragile.length === 0) {
			return users.every(({needed}) => needed.length === 0)
				? passed(TEXT.several(unmirrored), values)
				: withOutcomeTitle(
						'No guest depends on a single target on another node',
						passed('Guests use shared disks with a single target on that node only.', values),
					);
		}
		return failed(
			{
				reason: TEXT.alone(
					uniq(fragile.flatMap(({needed}) => needed)),
					guestsText(network, lost),
					lost.length,
				),
				remedy:
					'Mirror the disk to a second target in another failure domain, or use storage replicated between the nodes.',
			},
			values,
		);
	},
};

type DiskUse = {
	readonly disk: SharedDisk;
	/** The controllers whose failure makes the disk unavailable. */
	readonly needed: readonly string[];
	/** The guests that would survive the loss of the target's machine if their disk were not on it. */
	readonly lost: readonly string[];
};

function listDiskUses({network, runs}: CheckInput): readonly DiskUse[] {
	const {sharedDisks, services} = network.workload;
	return sharedDisks.flatMap(disk => {
		const users = services.filter(({storage}) => storage === disk.store);
		const needed = controllersOf(disk).filter(
			controller => findStoreLoss({network, runs}, controller, disk.store) !== undefined,
		);
		const lost = users.filter(({group}) =>
			needed.some(controller => group.some(server => server !== controller)),
		);
		return users.length === 0 ? [] : [{disk, needed, lost: lost.map(({name}) => name)}];
	});
}
