/** Arrays are set up with their vendor's tools, so the runbook only states what the results assume of them. */
import {formatDurationMs} from '../../../core/units.ts';
import type {StackEnd, StorageArray} from '../../../model/network/workload.types.ts';
import {formatNameRanges, when} from '../../procedures/blocks.ts';
import type {SetupStep} from '../export.types.ts';
import {addressesOf} from '../../procedures/servers.ts';
import {leftToReader} from '../step-parts.ts';
import type {Network} from '../../../model/network/network.types.ts';

export function arraysStep(network: Network): SetupStep {
	const {arrays} = network.workload;
	const left = arrays.flatMap(array => [
		`Set up the array ${array.name} with its vendor’s tools: none of its configuration is exported.`,
		...when(
			array.takeoverMs > 0,
			`Test that ${array.name} fails over between its controllers within ${formatDurationMs(array.takeoverMs)}.`,
		),
		...mirrorLeft(array),
	]);
	return leftToReader('Storage arrays', ...left);
}

function mirrorLeft({name, mirror}: StorageArray): readonly string[] {
	if (mirror?.isPreferred !== true) {
		return [];
	}
	const addresses = (ends: readonly StackEnd[]): string => formatNameRanges(addressesOf(ends));
	const {partner, syncNetworks, witness, witnessNetwork, takeoverMs} = mirror;
	return [
		`Mirror ${name} and ${partner} synchronously over ${addresses(syncNetworks.flat())}, with ${name} preferred.`,
		...when(
			witness !== null,
			`Install the vendor’s witness on ${witness ?? ''} (${addresses(witnessNetwork.slice(0, 1))}), ` +
				`and test that either array continues alone within ${formatDurationMs(takeoverMs)}.`,
		),
	];
}
