/** Tries fast LACP, with what it needs, against the cables and switches that cost more if they fail with their links up. */
import {groupBy} from '../../../core/group-by.ts';
import {intersects} from '../../../core/lists.ts';
import type {Proposal} from '../../../judge/advice/_change.ts';
import {NO_PROBLEM} from '../../../judge/advice/_problems.ts';
import {deriveProposal, listPurchases} from '../../../judge/advice/_proposal.ts';
import {listWrittenBonds, type WrittenBonds} from '../../../judge/advice/cabling/_bond.ts';
import {leadsAt} from '../../../judge/advice/cabling/_cabling.ts';
import {networksByNic} from '../../../judge/advice/cabling/_nic-networks.ts';
import {setBondMode} from '../../../judge/advice/cabling/bond-mode.ts';
import {proposeFastRate} from '../../../judge/advice/cabling/lacp-fast.ts';
import {mlagPair} from '../../../judge/advice/cabling/mlag-pair.ts';
import {proposalsOf} from '../../../judge/advice/index.ts';
import {listBlockers} from '../../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import type {Result} from '../../../judge/scoring/result.types.ts';
import {lacpModeOf} from '../../../model/network/bond-modes.ts';
import {lookupOf} from '../../../model/network/queries/lookup.ts';
import {describeRepairDrawback} from './drawbacks.ts';
import {applyChanges, type RepairSearch, type Variant, withChanges} from '../search/search.ts';
import {failuresOf} from '../../../outcome/catalogue/failures.ts';
import {listSilentCables} from '../../../outcome/catalogue/silent.ts';
import {isNoWorseIn} from '../effects/harm.ts';
import {findInterface} from '../../../judge/advice/_sections.ts';
import {REPAIRS, isRepairNamed} from '../../../judge/advice/_repair-names.ts';

/** Whether nothing blocks, and a bond or LAG is slow to notice a silent failure, or never does. */
export const wantsSilentRemedy = (judgement: Judgement): boolean =>
	listBlockers(judgement).length === 0 &&
	listRemedies(judgement).some(({bonds, lags}) => bonds.length > 0 || lags !== undefined);

const listRemedies = ({silentFailures}: Judgement) =>
	silentFailures.flatMap(({silent}) => silent.remedies);

const listSilentIds = ({silentFailures}: Judgement): readonly string[] =>
	silentFailures.map(({id}) => id);

/** Returns the remedy if it removes a silent cost and brings no finding. A cost that only a run shows is left out, since no forecast can see it go. */
export function trySilentRemedy(
	judgement: Judgement,
	search: RepairSearch,
): Pick<Result, 'silentRemedy'> {
	const {base} = search;
	const after = withChanges(search, proposeFastLacp(search)) ?? base;
	const [shown, left] = [listSilentIds(judgement), listSilentIds(after.judgement)];
	const failures = listSilentIds(base.judgement).filter(
		id => shown.includes(id) && !left.includes(id),
	);
	if (failures.length === 0 || !isNoWorseIn(['finding', 'silent'], base, after)) {
		return {};
	}
	// The switches are paired first, although only the changed bonds show which to pair.
	const isPair = ({id}: Proposal): number => Number(isRepairNamed(id, REPAIRS.mlagPair));
	const titles = after.proposals.toSorted((a, b) => isPair(b) - isPair(a)).map(({title}) => title);
	const drawback = describeRepairDrawback({before: base, after}, false);
	return {
		silentRemedy: {text: titles.join(' '), ...listPurchases(after.proposals), failures, drawback},
	};
}

/** Turns on LACP in the bonds that notice nothing, pairs the separate switches that those are cabled to, and speeds up the LACP that is there. */
export function proposeFastLacp(search: RepairSearch): readonly Proposal[] {
	const {design} = search.base;
	const wanted = listBondsThatFailOver(search.base);
	const withoutLacp = wanted.filter(({server, nic}) => {
		const over = lookupOf(design.network).ports.get(`${server}.${nic}`)?.over;
		return over?.kind === 'bond' && over.lacpRate === null;
	});
	const modes = [...groupBy(withoutLacp, lacpModeOf)].flatMap(
		([mode, same]) => deriveProposal(design, setBondMode(design.network, same, mode)) ?? [],
	);
	return withSwitchSettings(search, modes, wanted);
}

/**
 * Lists the bonds that a silent failure with a cost leaves another cable, and those of the same network on like servers. A bond whose
 * cables all end at a hung switch gains nothing from noticing it.
 */
function listBondsThatFailOver({design, judgement}: Variant): WrittenBonds {
	const {spec, network} = design;
	const ids = listSilentIds(judgement);
	const silentCables = failuresOf(network)
		.filter(({id}) => ids.includes(id))
		.map((failure): readonly string[] => listSilentCables(network, failure));
	const names = listRemedies(judgement).flatMap(({bonds}) => bonds);
	const bonds = listWrittenBonds(spec).map(bond => {
		const nics = (findInterface(spec, bond.server, bond.nic)?.ports ?? []).map(
			nic => `${bond.server}.${nic}`,
		);
		const cables = nics.flatMap(nic => leadsAt(spec, nic)).map(({name}) => name);
		const failsOver = silentCables.some(
			silent => intersects(cables, silent) && cables.some(id => !silent.includes(id)),
		);
		return {
			...bond,
			failsOver: failsOver && names.includes(bond.nic),
			key: networksByNic(design).get(nics[0] ?? '') ?? String(nics),
		};
	});
	const keys = new Set(bonds.flatMap(({failsOver, key}) => (failsOver ? key : [])));
	return bonds.filter(({key}) => keys.has(key));
}

function withSwitchSettings(
	search: RepairSearch,
	made: readonly Proposal[],
	bonds: WrittenBonds,
): readonly Proposal[] {
	const design = applyChanges(search, made)?.design;
	if (design === undefined) {
		return [];
	}
	const [pair] = proposalsOf(mlagPair, design, {...NO_PROBLEM, cause: 'bonds-meet-one-switch'});
	return pair === undefined
		? [
				...made,
				...proposeFastRate(design, bonds).flatMap(repair => deriveProposal(design, repair) ?? []),
			]
		: withSwitchSettings(search, [...made, pair], bonds);
}
