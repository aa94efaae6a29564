/** Plans a rolling update, which reboots all nodes or all switches one after the other. A turn is the stop of one of them. */
import {sumBy} from 'es-toolkit/math';
import {uniq, compact} from 'es-toolkit/array';
import {joined} from '../../core/text.ts';
import {usage} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import {naturalOrder} from '../../core/name-ranges.ts';
import type {Network} from '../../model/network/network.types.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {guestsStayingAway, withGuestsAt} from '../../model/workload/maintenance.ts';
import {formatNameList} from '../../engines/readings/words.ts';
import {hasMaintenanceMode} from '../procedures/ha.ts';
import {durationSection} from './duration.ts';
import {findPart, serverPart, uniqueParts, formatPartNames, isLostWith} from './parts.ts';
import type {Plan} from './plan.types.ts';
import type {PlanStart} from './state/start.ts';
import {disarming, frameOf, healthStep} from './expected.ts';
import {nested} from '../procedures/shell.ts';
import {memberIds, switchesOf} from '../../model/network/queries/lookup.ts';
import {assessStop, type StopAssessment, needsDisarming} from './stop/assess.ts';
import {withMigrationCondition} from './migrations.ts';
import {listPlannedMigrations} from './stop/guest-doubts.ts';
import {lostSection, oneMoreSection, verdictOn} from './stop/plan-stop.ts';
import {stopSteps} from './stop/stop-steps.ts';
import {listStopAssumptions, costLines, keptText, restartedGuestsOf} from './stop/words.ts';
import {sampleTurns, sampleSections} from './sample-turns.ts';
import type {Failure} from '../../outcome/catalogue/failure.types.ts';
import {severityOf} from '../../outcome/severity.ts';
import {
	addressHoldersOf,
	guestsOf,
	homesOf,
	monitorHostsOf,
	namesOf,
} from '../procedures/servers.ts';
import {planSection, forecastOnly} from './draft.ts';
import {isQuorate} from './surviving.ts';

export const ROLLING_KINDS = ['nodes', 'switches'] as const;

export type RollingKind = (typeof ROLLING_KINDS)[number];

/** @throws RingproofError (64) where the design has nothing of that kind running */
export function planRolling(start: PlanStart, kind: RollingKind): Plan {
	const turns = turnsOf(start, kind);
	const verdicts = turns.map(turn => ({turn, ...verdictOn(turn)}));
	const refused = verdicts.filter(({answer}) => answer === 'no');
	const decisive = refused[0] ?? verdicts.find(({answer}) => answer === 'cannot-tell');
	const worst = refused[0]?.turn ?? turns.reduce((a, b) => (isWorse(b, a) ? b : a));
	const unforeseen = refused[0]?.unforeseen ?? null;
	const sample = sampleTurns(turns, kind);
	const {steps, repeated} = rollingSteps(start, {turns, sample}, kind);
	const alsoRefused = refused.slice(1).map(({turn}) => turnName(turn));
	const plan = forecastOnly(start, {
		name: `rolling-${kind}`,
		title: `Reboot all ${kind}, one after the other`,
		answer: decisive?.answer ?? 'yes',
		reason:
			decisive === undefined
				? keptText(turns)
				: `without ${turnName(decisive.turn)}, ${decisive.reason ?? ''}`,
		sections: [
			...(decisive?.sections ?? []),
			lostSection(start),
			orderSection(turns, alsoRefused),
			...sampleSections(turns, sample),
			durationSection(start.network, steps),
			...worstMomentSections(worst, unforeseen),
		],
		steps,
		assumptions: listStopAssumptions(start, turns),
		scenario: {
			...frameOf(start, {hasRestarts: turns.some(turn => restartedGuestsOf(turn).length > 0)}),
			repeated,
		},
	});
	return withMigrationCondition(plan, start, turns.flatMap(listPlannedMigrations));
}

function turnsOf(
	start: PlanStart,
	kind: RollingKind,
): readonly [StopAssessment, ...StopAssessment[]] {
	const {design, down} = start;
	const parts = (kind === 'switches' ? switchTurns(design) : nodesOf(design)).filter(
		({dead}) => ![...dead].every(device => isLostWith(down, device)),
	);
	const turns: StopAssessment[] = [];
	for (const part of parts) {
		const last = turns.at(-1);
		turns.push(assessStop(last === undefined ? start : startAfter(last), [part]));
	}
	const [first, ...others] = turns;
	if (first === undefined) {
		throw usage(
			'nothing-to-plan',
			`The design "${design.name}" has no ${kind} that run.`,
			'Name one part with `--stop`.',
		);
	}
	return [first, ...others];
}

/** The state after a turn. Its steps bring back the guests that they moved by hand, but the HA manager may leave its own where they are. */
function startAfter({start, moves}: StopAssessment): PlanStart {
	const {design, network, maintenance} = start;
	const isOnline = (node: DeviceId): boolean => isQuorate(start, node) && !maintenance.has(node);
	const away = guestsStayingAway(network, moves, isOnline);
	return away.size === 0 || !hasMaintenanceMode(design)
		? start
		: {...start, network: withGuestsAt(network, away)};
}

/** Names the guests that some turn finds on another node than the first did. */
function displacedGuests(turns: readonly StopAssessment[]): readonly string[] {
	const [first = [], ...later] = turns.map(({start}) => guestsOf(start.network));
	return namesOf(
		first.filter(({server}, index) => later.some(guests => guests[index]?.server !== server)),
	);
}

function rollingSteps(
	start: PlanStart,
	{
		turns,
		sample,
	}: {readonly turns: readonly StopAssessment[]; readonly sample: readonly StopAssessment[]},
	kind: RollingKind,
): {readonly steps: Plan['steps']; readonly repeated: readonly number[]} {
	const isNetwork = kind === 'switches';
	// HA is disarmed once for all switches. For nodes it stays armed, because it has to empty them.
	const isDisarmed = isNetwork && turns.some(needsDisarming);
	const byTurn = turns.map(turn => ({turn, steps: stopSteps(turn, {isReboot: true, isDisarmed})}));
	const repeats = new Set(byTurn.flatMap(({turn, steps}) => (sample.includes(turn) ? [] : steps)));
	const steps = [
		healthStep(start, {isNetwork}),
		...nested(
			[isDisarmed ? disarming(start) : null],
			byTurn.flatMap(turn => turn.steps),
		),
	];
	return {steps, repeated: steps.flatMap((step, index) => (repeats.has(step) ? index + 1 : []))};
}

function orderSection(
	turns: readonly StopAssessment[],
	alsoRefused: readonly string[],
): Plan['sections'][number] {
	const displaced = displacedGuests(turns);
	return planSection(
		'order',
		'Order',
		compact([
			`${turns.map(turnName).join(', ')}. Finish each, with its checks, before the next.`,
			displaced.length > 0 &&
				`The HA manager does not bring ${formatNameList(displaced)} back after maintenance, so later turns have less room. ` +
					'Migrate guests back after each turn to regain it.',
			alsoRefused.length > 0 && `The answer is also no for ${joined(alsoRefused)}.`,
		]),
	);
}

function worstMomentSections(worst: StopAssessment, unforeseen: string | null): Plan['sections'] {
	return [
		planSection(
			'worst-moment',
			`Worst moment: while ${turnName(worst)} is down`,
			costLines(worst, unforeseen),
		),
		...(unforeseen === null ? [oneMoreSection(worst, 'One more failure at that moment')] : []),
	];
}

const turnName = ({parts}: StopAssessment): string => formatPartNames(parts);

/** Returns the nodes and storage servers in the order of their turns. Ceph's monitors must be upgraded before its OSDs. */
function nodesOf(design: Network): readonly Failure[] {
	const hosts = sharedStores(design).flatMap(store => (store.isReplicated ? store.dataHosts : []));
	const unclustered = [...homesOf(guestsOf(design)), ...addressHoldersOf(design)];
	const others = [
		...(design.cluster === null ? unclustered : memberIds(design)),
		...hosts,
	].toSorted(naturalOrder);
	return uniq([...monitorHostsOf(design).toSorted(naturalOrder), ...others]).map(node =>
		serverPart(design, node),
	);
}

/** Returns the switches to reboot. A stack restarts as one, and a provider's switches are left out. */
function switchTurns(design: Network): readonly Failure[] {
	const isOwn = (id: DeviceId): boolean =>
		design.failureDomains.some(domain => domain.id === `switch:${id}`);
	return uniqueParts(
		switchesOf(design)
			.filter(({id}) => isOwn(id))
			.map(({id, union}) =>
				findPart(
					design,
					union?.kind === 'stack' ? `shared-risk:stack-${union.name}` : `switch:${id}`,
				),
			),
	);
}

function isWorse(assessment: StopAssessment, other: StopAssessment): boolean {
	const [a, b] = [severityFigures(assessment), severityFigures(other)];
	const index = a.findIndex((figure, position) => figure !== b[position]);
	return index !== -1 && (a[index] ?? 0) > (b[index] ?? 0);
}

/** The figures that rank how disruptive a turn is, the most important first. */
function severityFigures(turn: StopAssessment): readonly number[] {
	const {losses, pinned, moves, halted, network, failure} = turn;
	const daemons = sharedStores(network).flatMap(({serverDaemons}) => serverDaemons);
	return [
		sumBy(losses, severityOf),
		pinned.length,
		restartedGuestsOf(turn).length,
		daemons.filter(({device}) => halted.includes(device)).length,
		moves.size,
		network.cables.filter(({a, b}) => failure.dead.has(a.device) || failure.dead.has(b.device))
			.length,
	];
}
