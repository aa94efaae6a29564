/** Whether a stop is allowed by the forecast, and if not, what has to happen first. */
import {difference, uniq, compact} from 'es-toolkit/array';
import {formatCommand} from '../../../core/design-commands.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {shellLine} from '../../../core/shell-line.ts';
import {nameInId} from '../../../model/network/failure-ids.ts';
import {formatNameList, nodesText} from '../../../engines/readings/words.ts';
import {guestWords} from '../../procedures/stop-or-migrate-guests.ts';
import {whyStuck, withGuests, guestNamesIn} from '../evacuation.ts';
import {withGuestsAt} from '../../../model/workload/maintenance.ts';
import {formatPartNames, serverPart, removalOf} from '../parts.ts';
import {hangingGuests, type PlanStart, startOf} from '../state/start.ts';
import {assessStop, type StopAssessment} from './assess.ts';
import {placesByHand} from './by-hand.ts';
import {areEndsJoined} from '../../../model/network/queries/joined-ends.ts';
import {haManagerOf} from '../../../model/network/queries/moved-guests.ts';
import {migrationPairs} from '../../../model/workload/traffic/networks.ts';
import {findRootCause} from '../../../outcome/root-causes.ts';
import {describeHarm} from '../../../outcome/words/harm.ts';
import {idsOf} from '../../../outcome/disruptions.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {isHarm, isQuorumLoss, isQuorumOrStorageLoss, isStorageLoss} from './losses.ts';
import {guestsOf, guestsOn, homesOf} from '../../procedures/servers.ts';

/** Why a stop is not allowed. `reason` and `first` are clauses that follow a colon, and have no full stop. */
export type Objection = {
	readonly reason: string;
	/** What to do first so that the answer becomes "yes", or `null` if only another design would help. */
	readonly first: string | null;
	/** Further sentences. */
	readonly advice?: readonly string[];
};

/** Returns the objection to a stop, or `null` if it keeps quorum and storage, and has room for the guests. */
export function findObjection(assessment: StopAssessment): Objection | null {
	const reason = whyNot(assessment);
	return reason === null ? null : {reason, ...remedyFor(assessment)};
}

const certainLossesOf = ({losses}: StopAssessment): readonly Disruption[] =>
	losses.filter(loss => isHarm(loss) && loss.isAssumed !== true);

export const lostAlready = ({losses}: PlanStart): readonly Disruption[] =>
	losses.filter(isQuorumOrStorageLoss);

function whyNot(assessment: StopAssessment): string | null {
	const {start} = assessment;
	const already = describeHarm(start.network, lostAlready(start));
	if (already !== null) {
		return `even before the stop, ${already}`;
	}
	const hanging = hangingGuests(start).filter(({server}) => assessment.halted.includes(server));
	if (hanging.length > 0) {
		const who = guestWords(start.network, hanging);
		return `without storage, ${who} can neither migrate nor shut down in order`;
	}
	return whyHarmful(assessment) ?? whyNoMigration(assessment);
}

/** Guests leave before the stop, so only the parts that are down already are in their way. Pacemaker migrates none of its own. */
function whyNoMigration({start: {design, down}, moves}: StopAssessment): string | null {
	const removal = removalOf(design, down);
	const lost = [...moves]
		.filter(([{highlyAvailable}]) => !highlyAvailable || haManagerOf(design) !== 'pacemaker')
		.map(([guest, to]) => ({guest, from: guest.server, to}))
		.find(move =>
			migrationPairs(design, move).some(pair =>
				pair === null ? design.cluster !== null : !areEndsJoined(design, pair, removal),
			),
		);
	return lost === undefined
		? null
		: `${lost.guest.name} has no path to migrate from ${lost.from} to ${lost.to}`;
}

function whyHarmful(assessment: StopAssessment): string | null {
	const {start, network, stuck} = assessment;
	const harm = describeHarm(network, certainLossesOf(assessment));
	const cutOff = outvotedWithGuests(assessment);
	const outvoted = `${nodesText(network, cutOff)} would lose quorum with guests running`;
	if (harm !== null) {
		const isAlreadyReported = cutOff.length === 0 || certainLossesOf(assessment).some(isQuorumLoss);
		return isAlreadyReported ? harm : `${outvoted}; ${harm}`;
	}
	const [first, ...others] = stuck;
	if (first !== undefined) {
		const more = others.length === 1 ? '1 more guest finds' : `${others.length} more guests find`;
		return whyStuck(start.network, first) + (others.length === 0 ? '' : `; ${more} no place`);
	}
	return cutOff.length === 0 ? null : outvoted;
}

export const outvotedWithGuests = ({
	outvoted,
	network,
	start,
}: StopAssessment): readonly DeviceId[] =>
	outvoted.filter(node => guestsOn(network, [node]).some(({name}) => !start.off.has(name)));

/** More parts than this are not tried one by one. */
const REPAIRS_TRIED_MAX = 8;

/** A remedy is offered only after the forecast has shown that it helps. */
function remedyFor(assessment: StopAssessment): Omit<Objection, 'reason'> {
	const {start, parts} = assessment;
	const {down, maintenance, design} = start;
	const isAllowed = (from: PlanStart, stopped = parts): boolean =>
		whyNot(assessStop(from, stopped)) === null;
	const repairs = [
		...(down.length > 1 ? down.slice(0, REPAIRS_TRIED_MAX).map(part => [part]) : []),
		...(down.length > 0 ? [down] : []),
	];
	const repair = repairs.find(some => isAllowed(startOf({...start, down: difference(down, some)})));
	if (repair !== undefined) {
		return {first: `bring ${formatPartNames(repair)} back first`};
	}
	if (maintenance.size > 0 && isAllowed(startOf({...start, maintenance: new Set()}))) {
		return {first: `take ${nodesText(design, [...maintenance])} out of maintenance first`};
	}
	const forGuests = remedyForStuckGuests(assessment);
	if (forGuests !== null) {
		return forGuests;
	}
	const nodes = nodesInTheWay(assessment).map(node => serverPart(design, node));
	// With every user of a store shut down, its loss would go unnoticed.
	const keepsAllStorage = !certainLossesOf(assessment).some(isStorageLoss);
	if (keepsAllStorage && nodes.length > 0 && isAllowed(start, [...nodes, ...parts])) {
		const flags = shellLine(nodes.flatMap(node => ['--stop', nameInId(node)]));
		return {
			first: `evacuate and shut down ${formatPartNames(nodes)} first`,
			advice: [`With \`${flags}\` added, this command has the steps for all of it.`],
		};
	}
	if (parts.length > 1 && parts.every(part => isAllowed(start, [part]))) {
		return {first: 'stop them one at a time'};
	}
	return {first: null, advice: generalAdvice(assessment)};
}

function remedyForStuckGuests(assessment: StopAssessment): Omit<Objection, 'reason'> | null {
	const {start, parts} = assessment;
	const helps = (network: PlanStart['network']): boolean =>
		whyNot(assessStop({...start, network}, parts)) === null;
	const byHand = placesByHand(assessment);
	if (byHand.size > 0 && helps(withGuestsAt(start.network, byHand))) {
		const moves = [...byHand].map(([{name}, node]) => `${name} to ${node}`);
		return {
			first: `migrate ${formatNameList(moves)} by hand first`,
			advice: [
				'Maintenance mode alone would try the unfit node again and again. The steps below include the migration by hand.',
				'A strict HA rule with the nodes that suit a guest makes the answer yes.',
			],
		};
	}
	const keptApart = assessment.stuck.filter(
		({guest, refusal}) => refusal.kind === 'kept-apart' && !byHand.has(guest),
	);
	const names = guestNamesIn(keptApart);
	if (
		names.length > 0 &&
		helps(
			withGuests(
				start.network,
				guestsOf(start.network).filter(({name}) => !names.includes(name)),
			),
		)
	) {
		return {
			first: `shut ${formatNameList(names)} down first, or disable that HA rule for the time of the work`,
			advice: [
				'The HA manager refuses a migration against its rules, also one by hand. The steps below include the shutdown.',
			],
		};
	}
	return null;
}

/** The nodes whose guests the stop would harm. */
function nodesInTheWay(assessment: StopAssessment): readonly DeviceId[] {
	const harmed = new Set(idsOf(certainLossesOf(assessment)));
	const homes = homesOf(guestsOf(assessment.network).filter(({name}) => harmed.has(name)));
	return uniq([...homes, ...outvotedWithGuests(assessment)]);
}

function generalAdvice(assessment: StopAssessment): readonly string[] {
	const {start, stuck} = assessment;
	const harm = [...lostAlready(start), ...certainLossesOf(assessment)];
	const cause = findRootCause(harm);
	if (cause === undefined) {
		return stuck.length === 0
			? []
			: ['Shut down guests that you can spare, or make a place for them on another node.'];
	}
	const losesStorage = certainLossesOf(assessment).some(isStorageLoss);
	return compact([
		losesStorage && 'Shut the guests down before their storage goes: `--shutdown` has the steps.',
		`Only a change to the cluster avoids this. \`${formatCommand('advise', start.design)}\` looks for one.`,
	]);
}
