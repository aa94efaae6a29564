/** The steps of one stop. Most come as a `Bracket`, a step and the one that undoes it, and `nested` undoes them in the opposite order. */
import {intersection, uniq, compact, partition} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {nameInId} from '../../../model/network/failure-ids.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {formatNameList} from '../../../engines/readings/words.ts';
import {migrationJob} from '../../../model/workload/traffic/jobs.ts';
import {isHaManaged} from '../../../engines/interface/cluster-daemons.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {restartsToMove} from '../evacuation.ts';
import {isServer} from '../parts.ts';
import type {Instruction, PlanStep, StepCost} from '../../procedures/step.types.ts';
import {noout, okToStop} from '../../procedures/ceph.ts';
import {
	guestsMigrated,
	guestsShutDown,
	TOOLS,
	guestWords,
} from '../../procedures/stop-or-migrate-guests.ts';
import {hasMaintenanceMode, maintenanceMode} from '../../procedures/ha.ts';
import {
	backAsBefore,
	disarming,
	expectStep,
	hasAllStorage,
	healthCheck,
	keepsStorage,
	runningMembers,
} from '../expected.ts';
import {
	type Bracket,
	faultId,
	mergeCommandBlocks,
	nested,
	instruction,
	runOnFirst,
} from '../../procedures/shell.ts';
import {quorumCommand, LINKS_COMMAND} from '../../procedures/health.ts';
import {type Checkpoint, mayGoDown, serversOff, updateStep} from '../../procedures/power.ts';
import {partOff} from './part-off.ts';
import {type StopAssessment, needsDisarming, hostsLeavingCeph} from './assess.ts';
import {copyableGuests, placesByHand} from './by-hand.ts';
import {outvotedWithGuests} from './judge.ts';
import {listPlannedMigrations} from './guest-doubts.ts';
import {checkOfMigrations, type PlannedMigration} from '../migrations.ts';
import {stopCost, tieTexts} from './words.ts';
import {joined} from '../../../core/text.ts';
import {isHarm, isQuorumLoss, isStorageLoss} from './losses.ts';
import {sentences} from '../../procedures/blocks.ts';
import {monitorHostsOf, namesOf} from '../../procedures/servers.ts';
import {isPowered, isQuorate, quorateNodes, reachesStore} from '../surviving.ts';

type StopOptions = {
	readonly isReboot: boolean;
	/** Whether the surrounding steps have already disarmed HA. */
	readonly isDisarmed?: boolean;
};

/** Returns the steps of a stop. Guests leave before HA is disarmed, since a disarmed manager moves nothing. */
export function stopSteps(
	assessment: StopAssessment,
	{isReboot, isDisarmed}: StopOptions,
): readonly PlanStep[] {
	const {start, parts, halted} = assessment;
	const {design} = start;
	const others = parts.filter(part => !isServer(part));
	const [first] = parts;
	const stopSettings = {
		during:
			others.length > 0
				? withLinks(checkpointDuringStop(assessment), assessment)
				: checkpointDuringStop(assessment),
		after: {check: healthCheck(start, {isNetwork: others.length > 0}), expect: backAsBefore(start)},
		cost: stopCost(assessment),
		isReboot,
	};
	const losesStorage = assessment.losses.some(isStorageLoss);
	const questions = okToStop(start.network, halted);
	const disarms = isDisarmed !== true && needsDisarming(assessment);
	const disarmId = faultId(design, 'disarm', first === undefined ? '' : nameInId(first));
	// While only the servers are off, less is lost than during the whole stop.
	const interim: Checkpoint = {check: stopSettings.during.check, expect: {wait: 'settled'}};
	const byHand = [...placesByHand(assessment)].map(([guest, node]): PlannedMigration => ({
		guest,
		targets: [node],
	}));
	return nested([
		checkOfMigrations(start, [...byHand, ...listPlannedMigrations(assessment)], 'stop'),
		...halted.flatMap(node => [
			...stuckGuestSteps(assessment, node),
			...evacuationSteps(assessment, node),
		]),
		...(isReboot ? halted.map(server => updateStep(design, server)) : []),
		disarms ? disarming(start, disarmId) : null,
		noout(start.network, hostsLeavingCeph(assessment)),
		mayGoDown(design, halted, {questions, isRefusalForetold: losesStorage}),
		halted.length === 0
			? null
			: serversOff(design, {
					...stopSettings,
					...(others.length > 0 && {during: interim, cost: null}),
					servers: halted,
					isInUse: true,
					guards: losesStorage ? [] : questions,
				}),
		...others.map((part, index) =>
			partOff(design, {
				...stopSettings,
				...(index < others.length - 1 && {during: interim, cost: null}),
				...((index > 0 || halted.length > 0) && {after: interim}),
				part,
			}),
		),
	]);
}

/** Adds a check of corosync's links, because quorum alone does not show whether a spare link remains. */
function withLinks(checkpoint: Checkpoint, assessment: StopAssessment): Checkpoint {
	const quorate = quorateNodes(assessment);
	if (assessment.start.design.cluster?.transport !== 'knet' || quorate.length < 2) {
		return checkpoint;
	}
	const text = `${checkpoint.check.text} Each quorate node is still connected on at least one link.`;
	const commands = mergeCommandBlocks([
		...checkpoint.check.commands,
		...runOnFirst(quorate, LINKS_COMMAND),
	]);
	return {...checkpoint, check: instruction(text, commands)};
}

/** The shortest time assumed for a migration. It applies to a design without sizes or speeds. */
const MIGRATION_MS_MIN = 30_000;

/** The steps for stuck guests, shown when the answer is no. The scenario leaves them out, so that `prove` shows the reason. */
function stuckGuestSteps(assessment: StopAssessment, node: DeviceId): readonly Bracket[] {
	const {network} = assessment.start;
	const places = placesByHand(assessment);
	const moves = [...places].filter(([{server}]) => server === node);
	const guests = assessment.stuck
		.map(({guest}) => guest)
		.filter(guest => guest.server === node && !places.has(guest));
	const migration = {from: node, moves, migrationMs: MIGRATION_MS_MIN, cost: null};
	return [
		...(guests.length === 0
			? []
			: [guestsShutDown(network, node, {guests, text: 'No other node has a place now.'})]),
		...(moves.length === 0 ? [] : [guestsMigrated(network, migration)]),
	].map(({open, close}) => ({open: {...open, scenario: []}, close: {...close, scenario: []}}));
}

function evacuationSteps(assessment: StopAssessment, node: DeviceId): readonly (Bracket | null)[] {
	const {start, moves, pinned} = assessment;
	const {network, design, maintenance} = start;
	const leaving = [...moves].filter(([{server}]) => server === node);
	const [byManager, byHand] = partition(leaving, ([guest]) => guest.highlyAvailable);
	const staying = pinned.filter(({server}) => server === node);
	const figures = (some: typeof leaving) => {
		const guests = some.map(([guest]) => guest);
		const durationMs = guests.length === 0 ? 0 : migrationJob(design, node, guests)?.durationMs;
		return {migrationMs: Math.max(MIGRATION_MS_MIN, durationMs ?? 0), cost: restartCost(guests)};
	};
	const restartCost = (guests: readonly Guest[]): StepCost | null => {
		const restarted = guests.filter(guest => restartsToMove(design, guest));
		return restarted.length === 0
			? null
			: {consequence: 'interrupted', text: `A restart of ${guestWords(network, restarted)}.`};
	};
	const managedInDesign = new Set(namesOf(movedGuests(design)));
	// Maintenance mode is used even without HA guests, because it keeps the manager from sending any there.
	const entersMaintenance =
		isHaManaged(design, node) && !maintenance.has(node) && !start.isHaDisarmed;
	const haGuestsMoved = (): Bracket | null => {
		const mode = maintenanceMode(design, {node, ...figures(byManager)});
		if (hasMaintenanceMode(design)) {
			return mode;
		}
		// A migration of an HA guest is a request to the manager.
		const {open, close} = guestsMigrated(network, {
			from: node,
			moves: byManager,
			...figures(byManager),
		});
		return byManager.length === 0
			? null
			: {
					open: {...open, scenario: mode.open.scenario},
					close: {...close, scenario: mode.close.scenario},
				};
	};
	return [
		staying.length === 0
			? null
			: guestsShutDown(network, node, {guests: staying, text: whyStaying(assessment, staying)}),
		// The HA guests leave first, as in the forecast: the manager would count the others on their new nodes.
		entersMaintenance ? haGuestsMoved() : null,
		byHand.length === 0
			? null
			: guestsMigrated(network, {from: node, moves: byHand, managedInDesign, ...figures(byHand)}),
	];
}

function whyStaying(assessment: StopAssessment, guests: readonly Guest[]): string {
	const {live} = assessment.start;
	const copyable = intersection(copyableGuests(assessment), guests);
	const others = namesOf(
		guests.filter(guest => !copyable.includes(guest) && live?.unmovable.has(guest.name) !== true),
	);
	const commands = uniq(copyable.map(({kind}) => TOOLS[kind])).map(
		({tool, moving}) => `\`${tool} migrate VMID NODE ${moving.join(' ')}\``,
	);
	return sentences(
		...tieTexts(assessment.start, guests).map(text => `${text}.`),
		others.length > 0 && `No other node suits the disks and HA rules of ${formatNameList(others)}.`,
		copyable.length > 0 &&
			`To avoid the downtime, you can try to migrate ${formatNameList(namesOf(copyable))} instead, with ${joined(commands)}. ` +
				'That copies the local disks, so the target needs a storage of the same name with enough free space, and the memory.',
	);
}

/** Returns the check and the expectation during the stop. They describe a safe stop, so that an unsafe one fails in `prove`. */
function checkpointDuringStop(assessment: StopAssessment): Checkpoint {
	const {start, outvoted, losses} = assessment;
	const {design} = start;
	const running = runningMembers(start).filter(node => isPowered(assessment, node));
	const outvotedHosts = outvotedWithGuests(assessment);
	const quorate = running.filter(
		node => losses.some(isQuorumLoss) || !outvoted.includes(node) || outvotedHosts.includes(node),
	);
	const hasStorage =
		losses.some(isStorageLoss) || (hasAllStorage(start) && keepsStorage(start, assessment));
	return {
		check: duringCheck(assessment, running),
		expect: expectStep(design, {quorate, hasStorage}),
	};
}

/** The check during a stop, which tells the operator to expect what the plan predicts. */
function duringCheck(assessment: StopAssessment, running: readonly DeviceId[]): Instruction {
	const {
		start: {design},
		losses,
	} = assessment;
	const quorate = running.filter(node => isQuorate(assessment, node));
	const monitors = monitorHostsOf(design).filter(
		host => reachesStore(assessment, 'ceph', host) && !losses.some(isStorageLoss),
	);
	const signs = compact([
		design.cluster === null
			? 'The other servers answer'
			: quorate.length > 0
				? 'The cluster is quorate'
				: 'No node has quorum, as forecast, and none is reset',
		monitors.length > 0 && 'all placement groups are `active`',
		losses.some(isHarm) ? 'nothing is lost beyond this step’s cost' : 'the guests answer',
	]);
	return instruction(
		`${signs.join('; ')}.`,
		mergeCommandBlocks([
			...runOnFirst(quorate, quorumCommand(design)),
			...runOnFirst(monitors, 'ceph pg stat'),
		]),
	);
}
