/** The facts about a finding's failures that general advice starts from. */
import {uniq} from 'es-toolkit/array';
import type {Network} from '../../../model/network/network.types.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {guestMachines} from '../../../model/workload/guest-machines.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import {failureKind} from '../../../model/network/failure-ids.ts';
import {findCausedLosses, listLostDevices} from '../_caused-losses.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {partsText} from '../../../outcome/words/failure-names.ts';
import type {RootCause} from '../../../outcome/causes.ts';
import type {Row} from '../../../outcome/row.schema.ts';

export type FailureFacts = {
	readonly network: Network;
	/** The failures, the worst first. */
	readonly rows: readonly Row[];
	/** What the worst failure takes, such as `site east`. */
	readonly part: string;
	/** Whether the worst failure takes this device. */
	readonly isLost: (device: string) => boolean;
	readonly guests: readonly Guest[];
	/** The stores that the failures stop, in words. */
	readonly stores: string;
	/** The causes for which the worst failure stops storage even with a working network, such as too few monitors. */
	readonly storageCauses: readonly RootCause[];
};

const STORAGE_SHORTAGES = ['monitors', 'copies', 'storage-host'] as const;

export function gatherFailureFacts(network: Network, rows: readonly Row[]): FailureFacts {
	const [worst] = rows;
	const losses = findCausedLosses(network, rows, worst?.status === 'violated');
	const lost = new Set(losses.filter(({id}) => id === worst?.id).flatMap(listLostDevices));
	// A server that is a guest stops with its host, unless HA restarts it.
	const stopped = new Set<string>(
		guestMachines(network).flatMap(({server, machine, highlyAvailable}) =>
			lost.has(server) && !highlyAvailable ? machine : [],
		),
	);
	const kind = worst === undefined ? 'part' : failureKind(worst);
	const hasSeveralOfKind = rows.filter(row => failureKind(row) === kind).length > 1;
	const isUnnamed =
		kind === 'cable' || kind === 'uplink' || (kind === 'server' && hasSeveralOfKind);
	return {
		network,
		rows,
		part: isUnnamed ? `any one ${kind}` : partsText(rows.slice(0, 1), rows),
		isLost: device => lost.has(device) || stopped.has(device),
		guests: uniq(losses.flatMap(({guests}) => guests)),
		stores:
			formatNamesBriefly(losses.flatMap(({store}) => store ?? []).map(storeText)) || 'the storage',
		storageCauses: STORAGE_SHORTAGES.filter(shortage =>
			losses.some(({id, cause}) => id === worst?.id && cause === shortage),
		),
	};
}
