/** Makes a repair on a copy of a design, and takes its words, parts and prices from what that changes. */
import {summariseRepair} from './_summaries.ts';
import {addExtras, listExtraParts} from './_extras.ts';
import {sum} from 'es-toolkit/math';
import {joined, listed, oneOrMany} from '../../core/text.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {settlePrices} from '../../model/edit/prices.ts';
import {removedPings} from '../../model/edit/set-aside.ts';
import {copyOf, unlessRefused} from '../../model/edit/spec.ts';
import {GIGABIT, withNewCablesAtSpeed} from '../../model/edit/speeds.ts';
import type {AnyRepair, DesignAsWritten, Proposal} from './_change.ts';
import {listNewParts} from './_new-parts.ts';
import {countParts, inListOrder, shoppingList} from './_purchase.ts';
import {titleOf} from './_repair.ts';
import {withRunbookSettings} from './_runbook-settings.ts';
import {describeSparePorts} from './_spare-ports.ts';
import {powerNewDevices} from './shared-risks/_supplies.ts';
import {describeRemovedOptions} from './votes/_removed-options.ts';
import {memoizePair} from '../../core/memoize.ts';
import {joinSentences} from '../checks/_sentences.ts';

/**
 * Returns `null` if the edit does not fit the design. The proposal's `change` does more than the repair's: it also plugs new devices into a power feed,
 * and settles the speed of new cables and the prices.
 */
export const deriveProposal = memoizePair(
	(design: DesignAsWritten, repair: AnyRepair): Proposal | null => {
		const newNetworkRate = repair.suffices === 'small-switch' ? GIGABIT : undefined;
		const edit = (draft: DesignSpec, before: DesignSpec) => {
			let settingTexts: readonly string[] = [];
			const change = (): void => {
				settingTexts = withRunbookSettings(draft, () =>
					withNewCablesAtSpeed(draft, () => repair.change(draft), newNetworkRate),
				);
			};
			const powerText = powerNewDevices(draft, change);
			addExtras(draft, repair.extras);
			settlePrices(before, draft);
			return {powerText, settingTexts};
		};
		return unlessRefused(() => {
			const after = copyOf(design.spec);
			const {powerText, settingTexts} = edit(after, design.spec);
			const optionsText = describeRemovedOptions(design.spec, after, repair.namedOptions);
			const pingsText = describeRemovedPings(design.spec, after);
			const parts = [
				...listNewParts(design, after, repair.suffices),
				...listExtraParts(repair.extras),
			].sort(inListOrder);
			const purchase = countParts(parts);
			const rents = parts.flatMap(({monthlyEur}) => monthlyEur ?? []);
			const portsText = describeSparePorts(design, after, repair.namedPort);
			return {
				...repair,
				repair,
				weakens: repair.weakens ?? null,
				madeFor: design.spec,
				edited: after,
				title: joinSentences(
					titleOf(repair, after, design.spec),
					...settingTexts,
					portsText,
					powerText,
					optionsText,
					pingsText,
				),
				summary:
					summariseRepair(repair.id, {purchase, before: design.spec, after}) ??
					titleOf(repair, after, design.spec),
				parts,
				purchase,
				costs:
					parts.length > 0
						? `${joined(shoppingList(purchase))}.`
						: (repair.costs ?? 'Nothing to buy.'),
				monthlyEur: rents.length === parts.length ? sum(rents) : null,
				change: draft => void edit(draft, copyOf(draft)),
			};
		});
	},
);

function describeRemovedPings(before: DesignSpec, after: DesignSpec): string | null {
	const pings = removedPings(before, after).map(
		({between, mean}) => `${joined(between)} (${mean})`,
	);
	return pings.length === 0
		? null
		: `The ${oneOrMany(pings, 'ping', 'pings')} between ${listed(pings)} then no longer ${oneOrMany(pings, 'counts', 'count')}, so ping again.`;
}

/** Derives a proposal again if it was made for another design. When an earlier step is left out, a later one may need other words and parts. */
export const refitProposal = (design: DesignAsWritten, proposal: Proposal): Proposal | null =>
	proposal.madeFor === design.spec ? proposal : deriveProposal(design, proposal.repair);

/** What these changes buy, as a step or a suggestion stores it. */
export function listPurchases(proposals: readonly Proposal[]) {
	const parts = proposals
		.flatMap(proposal => proposal.parts)
		.sort(inListOrder)
		.map(({monthlyEur: _, ...part}) => part);
	return {toBuy: shoppingList(countParts(parts)), ...(parts.length > 0 && {parts})};
}
