/** The sentences about a stop: what it keeps, what it costs, what was lost before, and what is assumed. */
import {difference, isSubset, uniq, compact} from 'es-toolkit/array';
import {formatCommand} from '../../../core/design-commands.ts';
import {groupBy} from '../../../core/group-by.ts';
import {capital, joined, oneOrMany} from '../../../core/text.ts';
import {intersects} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {formatNameList, nodesText} from '../../../engines/readings/words.ts';
import {serverMemory} from '../../../model/workload/capacity.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {guestWords} from '../../procedures/stop-or-migrate-guests.ts';
import {restartsToMove, whyStuck, withHaDisarmed} from '../evacuation.ts';
import {formatPartNames, isLostWith} from '../parts.ts';
import type {StepCost} from '../../procedures/step.types.ts';
import {sentence} from '../render/words.ts';
import type {Live} from '../state/live.types.ts';
import {forecastFailure, type PlanStart} from '../state/start.ts';
import {type StopAssessment, needsDisarming} from './assess.ts';
import {copyableGuests} from './by-hand.ts';
import {migrationDelay} from './migration-load.ts';
import type {Consequence, Disruption} from '../../../outcome/outcome.types.ts';
import {worstConsequence} from '../../../outcome/severity.ts';
import {describeHarm} from '../../../outcome/words/harm.ts';
import {onlyFor} from '../../../outcome/disruptions.ts';
import {listAdded} from '../../../outcome/root-causes.ts';
import {isQuorumOrStorageLoss} from './losses.ts';
import {isOrAre} from '../../procedures/blocks.ts';
import {guestsOf, namesOf, osdHostsOf} from '../../procedures/servers.ts';
import {brokenLinks} from './objections.ts';

export const restartedGuestsOf = ({start, moves}: StopAssessment): readonly Guest[] =>
	[...moves.keys()].filter(guest => restartsToMove(start.design, guest));

/** Describes what one or several stops keep, such as "quorum and storage are kept, and the guests have room". */
export function keptText(assessments: readonly [StopAssessment, ...StopAssessment[]]): string {
	const {design} = assessments[0].start;
	const kept = compact([
		design.cluster !== null && 'quorum',
		sharedStores(design).length > 0 && 'storage',
	]);
	const moved = assessments.flatMap(restartedGuestsOf);
	const outvoted = uniq(assessments.flatMap(assessment => assessment.outvoted));
	const stops = [
		...(outvoted.length === 0 ? [] : [outvotedText(design, outvoted)]),
		...shutdownTexts(assessments),
		...(moved.length === 0 ? [] : [restartText(design, moved)]),
	];
	const isLoaded = assessments.some(assessment => migrationDelay(assessment) !== null);
	const load = isLoaded
		? '. Limit the migration’s bandwidth, since it delays corosync on every link'
		: '';
	const stays =
		kept.length === 0 ? 'the other servers keep running' : `${isOrAre(joined(kept), kept)} kept`;
	if (guestsOf(design).length + stops.length === 0) {
		return stays;
	}
	return stops.length === 0
		? `${stays}${undisturbedText(assessments)}${load}`
		: `${stays}, but ${stops.join(', and ')}${load}`;
}

/** Says how the guests fare where none is shut down or restarted. Whether one that migrates keeps running is not known. */
function undisturbedText(assessments: readonly [StopAssessment, ...StopAssessment[]]): string {
	const {design, off} = assessments[0].start;
	const targets = assessments.flatMap(({moves}) => [...moves.values()]);
	if (targets.length === 0) {
		return `, and no ${off.size > 0 ? 'further ' : ''}guest stops`;
	}
	return targets.every(node => serverMemory(design).has(node)) ? ', and the guests have room' : '';
}

const outvotedText = (network: Network, nodes: readonly string[]): string =>
	`${isOrAre(nodesText(network, nodes), nodes)} cut off from the cluster meanwhile`;

function shutdownTexts(
	assessments: readonly [StopAssessment, ...StopAssessment[]],
): readonly string[] {
	const {network} = assessments[0].start;
	const copyable = assessments.flatMap(copyableGuests);
	const tied = difference(
		assessments.flatMap(({pinned}) => pinned),
		copyable,
	);
	const shutDown = (some: readonly Guest[]): string =>
		`${isOrAre(guestWords(network, some), some)} shut down meanwhile`;
	return compact([
		tied.length > 0 && shutDown(tied),
		copyable.length > 0 &&
			`${shutDown(copyable)} unless you migrate ${oneOrMany(copyable, 'it with its', 'them with their')} local disks`,
	]);
}

/** Says what the reports show against the migration of these guests, once for those with the same obstacle. */
export function tieTexts({live}: PlanStart, some: readonly Guest[]): readonly string[] {
	const names = namesOf(some);
	return [...groupBy(names, name => live?.unmovable.get(name))].flatMap(([why, same]) =>
		why === undefined ? [] : `${isOrAre(formatNameList(same), same)} not migrated: ${why}`,
	);
}

const restartText = (network: Network, some: readonly Guest[]): string =>
	`${guestWords(network, some)} ${oneOrMany(some, 'restarts', 'restart')} to move`;

/** Describes the cost of a stop. `unforeseen` is harm that the cluster's state shows but the forecast does not. */
export function costLines(
	assessment: StopAssessment,
	unforeseen: string | null,
): readonly string[] {
	const {start, network, moves, stuck, losses} = assessment;
	const moved = restartedGuestsOf(assessment);
	const migrated = difference([...moves.keys()], moved);
	const targets = uniq(migrated.flatMap(guest => moves.get(guest) ?? []));
	const delay = migrationDelay(assessment);
	const texts = compact([
		unforeseen,
		describeHarm(network, losses),
		disarmedText(assessment),
		...stuck.slice(0, 3).map(stuckGuest => whyStuck(start.network, stuckGuest)),
		...shutdownTexts([assessment]),
		...tieTexts(start, assessment.pinned),
		moved.length > 0 && restartText(start.network, moved),
		migrated.length > 0 &&
			`${isOrAre(guestWords(start.network, migrated), migrated)} to migrate to ${nodesText(network, targets)}, or else to be shut down`,
		delay !== null &&
			`${capital(delay)}. Set \`bwlimit: migration=…\` in datacenter.cfg below that cable’s rate`,
		...redundancyTexts(assessment),
		onlyManagerText(assessment),
	]);
	return texts.length === 0
		? ['Nothing stops and nothing moves.']
		: texts.map(text => sentence(start.design, text));
}

/** The losses that remain when the plan disarms the watchdogs, or `null` if disarming does not apply. */
function lossesWhileDisarmed(assessment: StopAssessment): readonly Disruption[] | null {
	const {network, failure, losses, outvoted, start, pinned} = assessment;
	if (outvoted.length === 0 || losses.length === 0 || !needsDisarming(assessment)) {
		return null;
	}
	const {outcome} = forecastFailure(withHaDisarmed(network), failure);
	return onlyFor(
		listAdded(outcome.disruptions, start.losses),
		id => !pinned.some(({name}) => name === id),
	);
}

function disarmedText(assessment: StopAssessment): string | null {
	const left = lossesWhileDisarmed(assessment);
	const rest = describeHarm(assessment.network, left ?? []);
	return (
		left &&
		`With HA disarmed, as in the steps below, no node is reset${rest === null ? '' : `, but ${rest}`}`
	);
}

function redundancyTexts({
	start,
	network,
	halted,
	outvoted,
	losses,
}: StopAssessment): readonly string[] {
	if (losses.some(isQuorumOrStorageLoss)) {
		return [];
	}
	const weakened = sharedStores(start.network).filter(
		({isReplicated, dataHosts}) => isReplicated && intersects(dataHosts, halted),
	);
	return [
		...(outvoted.length === 0 ? [] : [outvotedText(network, outvoted)]),
		...weakened.map(
			({name}) =>
				`${name === 'ceph' ? 'Ceph' : name} has fewer copies meanwhile, and writes can stall until it has noticed the stop`,
		),
	];
}

function onlyManagerText({start: {live}, halted}: StopAssessment): string | null {
	const managers = live?.ceph?.managers ?? [];
	return managers.length > 0 && isSubset(halted, managers)
		? `Ceph has no manager other than that on ${joined(managers)}. Disks work without one, but \`ceph status\` shows old figures meanwhile`
		: null;
}

/** The cost of the step in which the part is off. */
export function stopCost(assessment: StopAssessment): StepCost | null {
	const {network} = assessment;
	const losses = lossesWhileDisarmed(assessment) ?? assessment.losses;
	const text = describeHarm(network, losses);
	const consequence: Consequence = worstConsequence(losses);
	return text === null ? null : {consequence, text: sentence(network, text)};
}

export function lostLines({
	design,
	network,
	down,
	maintenance,
	losses,
	live,
}: PlanStart): readonly string[] {
	const read = live?.down ?? [];
	const stated = down.filter(({id}) => !read.some(({part}) => part.id === id));
	const names = [...maintenance];
	const harm = describeHarm(network, losses);
	return compact([
		stated.length > 0 && `${isOrAre(formatPartNames(stated), stated)} down, as you state`,
		...read.map(({sign}) => sign),
		...(live === null ? [] : corosyncTexts(live)),
		live !== null && uncleanText(live),
		names.length > 0 && `${isOrAre(nodesText(design, names), names)} in maintenance mode`,
		live !== null && unarmedText(live),
		harm,
	]).map(text => sentence(design, text));
}

function corosyncTexts(live: Live): readonly string[] {
	const {votes} = live;
	return compact([
		votes !== null &&
			votes.total < votes.expected &&
			`corosync has ${votes.total} of ${votes.expected} expected votes, and needs ${votes.needed}`,
		...[...groupBy(brokenLinks(live), ({linkNumber}) => linkNumber)].map(([number, pairs]) => {
			const more = pairs.length > 1 ? `, and for ${pairs.length - 1} more of the pairs` : '';
			return `corosync’s link ${number} is down between ${joined(pairs[0].ends)}${more}`;
		}),
	]);
}

const uncleanText = ({ceph}: Live): string | null =>
	ceph === null || ceph.unclean.length === 0
		? null
		: `Ceph has placement groups that are not clean: ${ceph.unclean.join(', ')}`;

const unarmedText = ({ha}: Live): string | null =>
	ha === null || ha.state === 'armed' ? null : `HA is ${ha.state}`;

export function listStopAssumptions(
	start: PlanStart,
	assessments: readonly StopAssessment[],
): readonly string[] {
	const {design, network, down} = start;
	const targets = new Set(assessments.flatMap(({moves}) => [...moves.values()]));
	const unsized = [...targets].filter(node => !serverMemory(design).has(node));
	const lostHosts = osdHostsOf(network).filter(host => isLostWith(down, host));
	return compact([
		...readingAssumptions(start),
		lostHosts.length > 0 &&
			`Ceph has not rebuilt the copies of ${nodesText(design, lostHosts)} elsewhere. ` +
				'A rebuild counts once the cluster shows those OSDs out and all placement groups clean.',
		design.workload.ceph?.osdHosts.length === 0 &&
			assessments.some(({halted}) => halted.length > 0) &&
			'Ceph’s data survives the loss of one server. The design does not say where the OSDs are.',
		unsized.length > 0 &&
			`The guests fit on ${nodesText(design, unsized)}, whose memory the design does not state.`,
		...design.unconfirmed
			.filter(({confirmed}) => !confirmed)
			.slice(0, 3)
			.map(({text}) => `The design has not confirmed this: ${text}`),
	]);
}

/** Lists what is assumed because the running cluster was not read, or only in part. */
function readingAssumptions({design, down, live}: PlanStart): readonly string[] {
	const unplaced = guestsOf(design).filter(({name}) => live?.guests.has(name) !== true);
	return [
		live === null
			? `${down.length === 0 ? 'Everything' : 'Everything else'} is healthy, and the cluster is as designed: ` +
				`none was read. \`--ssh\`, \`--api\` or \`--report\` reads what is already down.`
			: `The cluster has not changed since it was read, and is cabled and configured as designed; \`${formatCommand('audit', design)}\` compares the two.`,
		...(live?.problems ?? []),
		...(live === null || unplaced.length === 0
			? []
			: [
					`What was read does not name ${guestWords(design, unplaced)}, so the design says where each runs.`,
				]),
	];
}
