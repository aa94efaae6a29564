/** Plans shutting the whole cluster down, and starting it again (pve-docs, pveceph, "Shutdown Proxmox VE + Ceph HCI Cluster"). */
import {uniq, compact, difference, intersection} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {formatCommand} from '../../core/design-commands.ts';
import {capital, joined} from '../../core/text.ts';
import type {DeviceId} from '../../core/ids.ts';
import {formatDurationMs} from '../../core/units.ts';
import {
	proxmoxVersion,
	addressHoldersOf,
	guestsOf,
	homesOf,
	monitorHostsOf,
	namesOf,
	osdHostsOf,
} from '../procedures/servers.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {haManagerOf, movedGuests, hasWatchdogs} from '../../model/network/queries/moved-guests.ts';
import {guestMachines} from '../../model/workload/guest-machines.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {guestsText} from '../../engines/readings/words.ts';
import {formatPartNames} from './parts.ts';
import {durationSection} from './duration.ts';
import type {Plan} from './plan.types.ts';
import type {PlanStep} from '../procedures/step.types.ts';
import {roundedDuration} from './render/words.ts';
import type {PlanStart} from './state/start.ts';
import {noout} from '../procedures/ceph.ts';
import {allGuestsShutDown, runningGuestsNoted} from '../procedures/all-guests.ts';
import {guestsShutDown} from '../procedures/stop-or-migrate-guests.ts';
import {
	backAsBefore,
	DISARMED_BEFORE,
	expectStep,
	frameOf,
	healthCheck,
	healthStep,
	disarming,
	runningMembers,
} from './expected.ts';
import {type Checkpoint, mayGoDown, serversOff} from '../procedures/power.ts';
import {lostAlready} from './stop/judge.ts';
import {mlagHoldMs} from './stop/part-off.ts';
import {nested, instruction, manualStep} from '../procedures/shell.ts';
import {memberIds, serverIds} from '../../model/network/queries/lookup.ts';
import {assessStop} from './stop/assess.ts';
import {lostSection, type StopAnswer, verdictOn} from './stop/plan-stop.ts';
import {listStopAssumptions} from './stop/words.ts';
import {lockAmong} from './stop/objections.ts';
import {describeHarm} from '../../outcome/words/harm.ts';
import {rootOf} from '../../outcome/causes.ts';
import {devicesOfEnds} from '../../model/workload/storage/kind.ts';
import {formatNameRanges} from '../procedures/blocks.ts';
import {answerNo, cannotTell, planSection, forecastOnly} from './draft.ts';

export function planShutdown(start: PlanStart): Plan {
	const {design, network, off, isHaDisarmed} = start;
	const waves = wavesOf(start);
	const running = guestsOf(network).filter(({name}) => !off.has(name));
	const servers = waves.flatMap(wave => wave.servers);
	const homes = intersection(servers, [...memberIds(design), ...homesOf(running)]);
	// A bracket is a step and the step that undoes it. `nested` opens them in this order, and closes them in reverse.
	const brackets = [
		...guestsOff(design, homes, running),
		hasWatchdogs(design) && (!isHaDisarmed || isFrozen(start)) ? disarming(start) : null,
		noout(design, osdHostsOf(design)),
		mayGoDown(design, homes),
		...waves.map(({servers: some, text}, index) =>
			serversOff(design, {
				servers: some,
				text,
				cost: null,
				during: {check: instruction('They are off.'), expect: {wait: 'settled'}},
				after: index === 0 ? healthyAgain(start) : PARTLY_BACK,
			}),
		),
	].filter(candidate => candidate !== null);
	const steps = [
		healthStep(start, {isNetwork: false}),
		...(isFrozen(start) ? [disarming(start, DISARMED_BEFORE).close] : []),
		...nested(brackets, [powerCut(design)]),
	];
	const {answer, reason, sections} = verdictOnShutdown(start);
	const lengthOf = (half: 'open' | 'close'): string =>
		roundedDuration(sum(brackets.map(part => ('open' in part ? (part[half].durationMs ?? 0) : 0))));
	const duration = durationSection(network, steps);
	return forecastOnly(start, {
		name: 'shutdown',
		title: 'Shut the cluster down, and start it again',
		answer,
		reason:
			reason ??
			`in this order ${running.length === 0 ? '' : 'the guests stop before their servers and storage, and '}no node is reset`,
		sections: [
			...sections,
			lostSection(start),
			planSection('order', 'Order', [
				`Down: ${compact([running.length > 0 && 'the guests', ...waves.map(wave => formatNameRanges(wave.servers))]).join('; then ')}. ` +
					'Up: the opposite order.',
			]),
			{
				...duration,
				lines: [
					`About ${lengthOf('open')} until everything is off, which a UPS has to bridge, and ${lengthOf('close')} to start again.`,
					...duration.lines.slice(1),
				],
			},
			planSection('worst-moment', 'Worst moment', worstMoment(start)),
		],
		steps,
		assumptions: listStopAssumptions(start, []),
		scenario: frameOf(start, {hasRestarts: false, isShutdown: true}),
	});
}

/** Whether the HA manager is disarmed, so that it has frozen its guests and ignores requests to stop them. */
const isFrozen = ({network, isHaDisarmed}: PlanStart): boolean =>
	isHaDisarmed && hasWatchdogs(network);

function guestsOff(design: Network, homes: readonly DeviceId[], running: readonly Guest[]) {
	const spared = neededLast(running, design);
	const everything = {
		nodes: homes,
		guests: running.filter(({machine}) => machine === null),
		spared,
	};
	return [
		...(everything.guests.length === 0
			? []
			: [runningGuestsNoted(design, everything), allGuestsShutDown(design, everything)]),
		...spared.map(guest =>
			guestsShutDown(design, guest.server, {
				guests: [guest],
				text: `It is the server ${guest.machine ?? ''}, which others depend on. So it stops after them, and starts before them.`,
			}),
		),
	];
}

/**
 * Returns the guests that are also servers of the design, in shutdown order. Those on shared storage stop before those
 * that may serve it.
 */
function neededLast(guests: readonly Guest[], design: Network): readonly Guest[] {
	const holders = new Set(sharedStores(design).flatMap(({dataHosts}) => dataHosts));
	const rank = ({machine, storage}: Guest): number =>
		storage === 'local' ? (machine !== null && holders.has(machine) ? 1 : 2) : 0;
	return guests.filter(({machine}) => machine !== null).toSorted((a, b) => rank(a) - rank(b));
}

function powerCut(design: Network): PlanStep {
	const heldMs = mlagHoldMs(design);
	const held = ` MLAG ports stay down for up to ${formatDurationMs(heldMs)} after the boot.`;
	return manualStep({
		title: 'Switch off the network and the power, and later switch them on',
		text: `Switches and routers go last, and come back first.${heldMs > 0 ? held : ''}`,

		check: instruction(
			'Every switch has booted and forwards traffic before the first server starts.',
		),
	});
}

const PARTLY_BACK: Checkpoint = {
	check: instruction('They have booted. Quorum and storage may have to wait for the next step.'),
	expect: {wait: '2min'},
};

const healthyAgain = (start: PlanStart): Checkpoint => ({
	check: healthCheck(start, {
		isNetwork: true,
		without: namesOf(guestMachines(start.design)),
	}),
	// Storage that a guest serves is not back yet.
	expect:
		guestMachines(start.design).length === 0
			? backAsBefore(start)
			: expectStep(start.design, {
					quorate: runningMembers(start),
					hasStorage: false,
					isReturn: true,
				}),
});

type Wave = {readonly servers: readonly DeviceId[]; readonly text: string};

/** Groups the machines in shutdown order, so that those that others depend on stop last. Virtual ones stop with the guests. */
function wavesOf({design, surviving}: PlanStart): readonly Wave[] {
	const {cluster} = design;
	const stores = sharedStores(design);
	const virtual = new Set(guestMachines(design).map(({machine}) => machine));
	const isUp = (server: DeviceId): boolean => surviving.powered.has(server) && !virtual.has(server);
	const monitors = monitorHostsOf(design);
	const nodes = uniq([
		...memberIds(design),
		...homesOf(guestsOf(design)),
		...osdHostsOf(design),
		...monitors,
		...(cluster === null ? addressHoldersOf(design) : []),
	]).filter(isUp);
	// Pacemaker fences or stops a minority, so its nodes go together.
	const stopsMonitorsLast = monitors.length > 0 && haManagerOf(design) !== 'pacemaker';
	const arbiter = cluster?.qdevice?.device;
	const supporting = uniq([
		...stores.flatMap(({ends, dataHosts}) => [...dataHosts, ...devicesOfEnds(ends)]),
		...(arbiter === undefined ? [] : [arbiter]),
	]).filter(server => isUp(server) && !nodes.includes(server));
	return [
		{
			servers: nodes.filter(node => stopsMonitorsLast && !monitors.includes(node)),
			text: 'These have no Ceph monitor.',
		},
		{
			servers: nodes.filter(node => !stopsMonitorsLast || monitors.includes(node)),
			text: 'Give all of them the command at once.',
		},
		{servers: supporting, text: 'The nodes depend on these for storage or a vote.'},
		{
			servers: difference(serverIds(design), [...nodes, ...supporting]).filter(isUp),
			text: 'These are the design’s other servers. Leave on those that keep their power, and take routers last.',
		},
	].filter(({servers}) => servers.length > 0);
}

function verdictOnShutdown(start: PlanStart): StopAnswer {
	const reason = whyNot(start);
	if (reason !== null) {
		return {...answerNo(reason), sections: []};
	}
	// A stop of no parts finds the objections and doubts that apply to any work.
	const general = verdictOn(assessStop(start, []));
	return general.answer === 'yes' && isCephUnread(start)
		? {...cannotTell('Ceph’s health was not read (`ceph status`)'), sections: []}
		: general;
}

/**
 * Explains why an orderly shutdown is impossible, or returns `null`. Stopping guests, disarming HA and setting flags
 * need quorum and storage.
 */
function whyNot(start: PlanStart): string | null {
	const {network, losses, live, down} = start;
	const lost = describeHarm(network, lostAlready(start));
	if (lost !== null) {
		return `an orderly shutdown needs quorum and storage, and ${lost}`;
	}
	const waiting = losses.flatMap(({cause, ids}) => (rootOf(cause) === 'memory' ? ids : []));
	if (waiting.length > 0) {
		return (
			`memory is too short for ${guestsText(network, waiting)}, which the HA manager would start in the place of others. ` +
			`Set the HA state to \`stopped\` first, or bring ${formatPartNames(down)} back`
		);
	}
	const unclean = live?.ceph?.unclean ?? [];
	if (unclean.length > 0 && down.length === 0) {
		return `Ceph has placement groups that are not clean (${unclean.slice(0, 2).join(', ')}). Wait until all are \`active+clean\``;
	}
	const lock = live && lockAmong(guestsOf(network), live);
	return lock && `${lock.reason}. ${capital(lock.first ?? '')}`;
}

const isCephUnread = ({network, live}: PlanStart): boolean =>
	network.workload.ceph !== null && live?.ceph === null;

function worstMoment({design, down}: PlanStart): readonly string[] {
	const needed = namesOf(guestMachines(design));
	return compact([
		...(design.cluster === null
			? ['While the servers go down, storage and addresses end. No guest may run by then.']
			: [
					movedGuests(design).length > 0
						? 'The last nodes lose quorum while they shut down. A node with an HA guest that still ran would be reset, and would boot again.'
						: 'The last nodes lose quorum while they shut down, and cannot start or change a guest from then on.',
				]),
		proxmoxVersion(design) > 0 &&
			guestsOf(design).length > 0 &&
			sharedStores(design).length > 0 &&
			'At the start, guests with `onboot` wait for quorum only, and hang if their storage is not back yet.',
		needed.length > 0 &&
			`The cluster itself depends on ${joined(needed)}, which cannot start without it. \`${formatCommand('check', design)}\` says whether it starts from cold.`,
		down.length > 0 && 'What is down now will be missing at the start too.',
	]);
}
