import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import {counted} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import type {Caveat, Check, CheckOutcome, Cost} from '../check.types.ts';
import {withEquivalentFailures} from '../_caveats.ts';
import {LOSS_BREAKS_RATIO, LOSS_RATIO_MAX} from '../_loss.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {isMet, formatRequirementLimit, requirementsFor} from '../_requirements.ts';
import {percent, roundedMs} from '../_words.ts';
import {storageLimits, USUAL_STORAGE_LIMIT} from '../_storage-limit.ts';
import {calculateTokenTiming} from './_latency.ts';
import {isRttGate} from '../../../model/network/rtt-gate.ts';
import {figures} from '../_figures.ts';
import {pathLoss} from '../../../model/network/delays/path-loss.ts';
import {
	type DetourBudget,
	detourBudgets,
	judgedRttMs,
	storageDetourBudgets,
} from './_round-trips.ts';
import {allNodesMeet, distancesAreKnown, detoursAreKnown, storageIsKnown} from '../_premises.ts';
import {costOf, about} from '../_costs.ts';
import {FORMS} from '../../../outcome/words/forms.ts';
import {maxBy} from 'es-toolkit/array';

const TEXT = {
	noDetours: 'No failure leaves another path that is slower or loses packets.',
	holds: (ring: number, storage: number) =>
		`After a single failure, ${[
			...(ring === 0
				? []
				: [`corosync keeps its limits for latency and loss on ${counted(ring, 'detour')}`]),
			...(storage === 0
				? []
				: [`storage keeps its limit for latency on ${counted(storage, 'detour')}`]),
		].join(', and ')}.`,
	slow: ({failure, title, from, to, rttMs}: BackupPath, limit: string, withJitter = '') =>
		`After ${failure.title} fails, ${title} typically has a round trip of ${formatRoundTrips(roundedMs(rttMs))} ` +
		`between ${from.device} and ${to.device}${withJitter}; ${limit}.`,
};

type BackupPath = DetourBudget & {readonly lossRatio: number};

/** Checks the backup paths, which keep the cluster together only if their latency and loss are low enough. */
export const figuresAfterFailure: Check = {
	id: 'figures-after-failure',
	titles: {
		pass: 'Detours after a failure stay within the limits',
		fail: 'A backup path is too slow or loses packets',
	},
	category: 'latency',
	source:
		'The limits of the paths without a failure: the design’s requirements, and what corosync did over delayed and lossy cables in the lab.',
	gate: true,
	premises: [allNodesMeet, distancesAreKnown, detoursAreKnown, storageIsKnown],
	figures: {rttMs: 'time', lossRatio: 'figure'},
	costs: listCosts,
	caveats: (network, {status}) => (status === 'fail' ? listCaveats(network) : []),
	judge({network}) {
		if (!isImpaired(network)) {
			return notApplicable(TEXT.noDetours);
		}
		const ring = listWorseDetours(network, detourBudgets(network));
		const storage = listWorseDetours(network, storageDetourBudgets(network));
		const [worst] = [...ringProblems(network, ring), ...storageProblems(network, storage)].sort(
			blockingFirst,
		);
		if (worst === undefined) {
			const count = countPaths([...ring, ...storage]);
			return count === 0
				? notApplicable(TEXT.noDetours)
				: passed(TEXT.holds(countPaths(ring), countPaths(storage)), {
						paths: count,
						...ringValues(ring),
					});
		}
		const {backup, reason, breaks, isLoss = false} = worst;
		const {failure, rttMs, lossRatio} = backup;
		return failed(
			{
				reason,
				remedy:
					'Give the backup path the quality of the first one, or plan for a slow cluster until the repair.',
				gate: breaks,
				...(isLoss && {flaw: 'lossy-detour'}),
			},
			{
				failure: failure.title,
				...figures({rttMs, lossRatio}),
				...ringValues(ring),
			},
		);
	},
};

const countPaths = (backups: readonly BackupPath[]): number =>
	sum(backups.map(({equivalentCount}) => equivalentCount));

/** The check's reason names only the worst failure. These caveats mark every failure whose backup path misses a limit. */
function listCaveats(network: Network): readonly Caveat[] {
	const kinds = [
		['quorum', detourBudgets(network), ringProblems, 'holds;'],
		['storage', storageDetourBudgets(network), storageProblems, 'storage'],
	] as const;
	return kinds.flatMap(([topic, detours, problemsOf, of]) =>
		[...groupBy(listWorseDetours(network, detours), ({failure}) => failure.id)].flatMap(
			([id, failureBackups]) =>
				problemsOf(network, failureBackups).map(({backup, isLoss}) => {
					const ms = roundedMs(backup.rttMs);
					const text =
						isLoss === true
							? FORMS.lossyDetour({of, loss: percent(backup.lossRatio)})
							: FORMS.slowDetour({of, lowMs: ms, highMs: ms});
					return {failures: withEquivalentFailures(network, id), cells: {[topic]: text}};
				}),
		),
	);
}

/** The slowest path that corosync is left with after one failure. */
function ringValues(backups: readonly BackupPath[]): CheckOutcome['values'] {
	const slowest = maxBy(backups, ({rttMsMax}) => rttMsMax);
	return {
		...figures({ringRttMsMax: slowest === undefined ? null : roundedMs(slowest.rttMsMax)}),
		ringFailure: slowest?.failure.title ?? null,
	};
}

type Problem = {
	readonly backup: BackupPath;
	readonly reason: string;
	/** Whether the problem blocks the design: the path is bad enough to break traffic, or it misses a mandatory limit. */
	readonly breaks: boolean;
	readonly isLoss?: true;
};

/** Whether any cable has delay or loss. If none has, no path can miss a limit. */
function isImpaired({cables}: Network): boolean {
	return cables.some(({impairment}) =>
		Object.values(impairment).some(
			({oneWayDelayMs, lossRatio, burstLoss}) =>
				oneWayDelayMs > 0 || lossRatio > 0 || burstLoss !== null,
		),
	);
}

/** A detour that is no worse than the usual path is judged with that. */
const listWorseDetours = (
	network: Network,
	detours: readonly DetourBudget[],
): readonly BackupPath[] =>
	detours
		.filter(({isWorse}) => isWorse)
		.map(detour => ({...detour, lossRatio: pathLoss(network, detour.path).ratio}));

/** Returns a problem for each limit that any of these paths misses, with the path that misses it most. */
function missedLimits(
	backups: readonly BackupPath[],
	limits: readonly Requirement[],
): readonly Problem[] {
	return limits.flatMap(limit => {
		const backup = maxBy(backups, path => judgedRttMs(path, limit));
		if (backup === undefined || isMet(limit, judgedRttMs(backup, limit))) {
			return [];
		}
		const required =
			limit === USUAL_STORAGE_LIMIT
				? 'at most 10 ms is usual for copies that a write waits for'
				: `required: ${formatRequirementLimit(limit)}`;
		const withJitter = isMet(limit, backup.rttMs)
			? `, and up to ${formatRoundTrips(roundedMs(backup.rttMsMax))} with jitter`
			: '';
		return {backup, reason: TEXT.slow(backup, required, withJitter), breaks: isRttGate(limit)};
	});
}

function ringProblems(network: Network, backups: readonly BackupPath[]): readonly Problem[] {
	const breaksAtMs = calculateTokenTiming(network, 0)?.breaksAtRttMs ?? Infinity;
	const slowest = maxBy(backups, ({rttMs}) => rttMs);
	const tooSlow =
		slowest !== undefined && slowest.rttMs >= breaksAtMs
			? [
					{
						backup: slowest,
						reason: TEXT.slow(
							slowest,
							`memberships break above about ${formatDurationMs(breaksAtMs)}, so the cluster falls apart`,
						),
						breaks: true,
					},
				]
			: missedLimits(backups, requirementsFor(network, 'rtt')).toSorted(blockingFirst).slice(0, 1);
	return [...tooSlow, ...lossProblems(backups)];
}

const storageProblems = (network: Network, backups: readonly BackupPath[]): readonly Problem[] =>
	missedLimits(backups, storageLimits(network));

const blockingFirst = (a: Problem, b: Problem): number => Number(b.breaks) - Number(a.breaks);

function lossProblems(backups: readonly BackupPath[]): readonly Problem[] {
	const worst = maxBy(backups, ({lossRatio}) => lossRatio);
	return worst === undefined || worst.lossRatio < LOSS_RATIO_MAX
		? []
		: [
				{
					backup: worst,
					reason:
						`After ${worst.failure.title} fails, ${worst.title} loses ${percent(worst.lossRatio)} of its packets ` +
						`between ${worst.from.device} and ${worst.to.device}; limit: below ${percent(LOSS_RATIO_MAX)}.`,
					breaks: worst.lossRatio >= LOSS_BREAKS_RATIO,
					isLoss: true,
				},
			];
}

function listCosts(network: Network): readonly Cost[] {
	const kinds = [
		['corosync', detourBudgets(network), ringProblems],
		['storage', storageDetourBudgets(network), storageProblems],
	] as const;
	return kinds.flatMap(([traffic, detours, problemsOf]) =>
		listWorseDetours(network, detours)
			.flatMap(detour => problemsOf(network, [detour]))
			.flatMap(({backup, isLoss}) =>
				withEquivalentFailures(network, backup.failure.id).map(id => {
					const subject = about`${traffic} without ${id}`;
					return isLoss === true
						? costOf(subject, 'size', backup.lossRatio)
						: costOf(subject, 'estimate', backup.rttMsMax);
				}),
			),
	);
}
