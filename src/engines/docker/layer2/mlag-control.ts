/** The control plane of MLAG pairs and stacks: when a port comes or goes, every member gets the flows that fit. */
import {unavailable} from '../../../core/errors.ts';
import {memoize} from '../../../core/memoize.ts';
import {effectiveCable} from '../../interface/effective.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import {canRun, labNodeOf, type Lab} from '../lab.ts';
import {launcherOf} from '../processes/launcher.ts';
import {mlagFlows, type GroupState} from './mlag-flows.ts';
import {mlagGroups, type LabMlagMember, type MemberPort} from './mlag-groups.ts';
import {SWITCH_BRIDGE} from './switch-steps.ts';

/** Replaces the switch's flows with the arguments. It also flushes the MAC table, which never learns that an address has moved behind a peer link. */
const INSTALL = `printf '%s\\n' "$@" | ovs-ofctl --timeout=30 replace-flows ${SWITCH_BRIDGE} - && ovs-appctl --timeout=30 fdb/flush`;

type Updates = {last: Promise<void>; isQueued: boolean};

const updatesOf = memoize<Lab, Updates>(() => ({last: Promise.resolve(), isQueued: false}));

/** Resolves when the switches have the flows for the present state. Calls during an update share the next one. */
export function updateMlag(lab: Lab): Promise<void> {
	const updates = updatesOf(lab);
	const update = async (): Promise<void> => {
		updates.isQueued = false;
		const groups = mlagGroups(lab.network).map(members => stateOf(lab, members));
		await Promise.all(
			groups.flatMap(state => state.members.map(member => install(lab, member, state))),
		);
	};
	if (!updates.isQueued) {
		updates.isQueued = true;
		updates.last = updates.last.then(update, update);
	}
	return updates.last;
}

/** Updates the flows and ignores errors. They occur while a switch boots or is replugged, and the code that does that updates again afterwards. */
export function onPortChange(lab: Lab): void {
	updateMlag(lab).catch(() => undefined);
}

async function install(lab: Lab, member: LabMlagMember, state: GroupState): Promise<void> {
	const node = labNodeOf(lab, member.device.id);
	if (!canRun(node) || node.ending) {
		return;
	}
	let errors = '';
	const {run} = await launcherOf(node.container);
	const exitCode = await run({
		words: ['sh', '-c', INSTALL, 'sh', ...mlagFlows(lab.network, member, state)],
		isPrompt: true,
		onStdout: () => undefined,
		onStderr: text => (errors += text),
	});
	if (exitCode > 0) {
		throw unavailable(
			'lab-command-failed',
			`${member.device.id} refused its MLAG flows: ${errors.trim()}`,
		);
	}
}

function stateOf(lab: Lab, members: readonly LabMlagMember[]): GroupState {
	const up = members
		.filter(({device}) => canRun(labNodeOf(lab, device.id)))
		.flatMap(member => {
			const states = portStates(lab.journal.history(), member);
			return member.ports.filter(port => isUp(lab, port, states));
		});
	return {members, up: new Set(up)};
}

/** An aggregate is as its bond last reported. A bare peer cable has hellos of the vendor's own, which the lab takes to be instant. */
function isUp(
	{network, active}: Lab,
	port: MemberPort,
	states: ReadonlyMap<string, string>,
): boolean {
	if (port.isPeerLink && (states.get(port.name) ?? 'forwarding') !== 'forwarding') {
		return false;
	}
	return port.bond === null
		? port.cables
				.map(id => effectiveCable(network, cableOf(network, id), active()))
				.every(({aToB, bToA}) => !aToB.cut && !bToA.cut)
		: port.nics.some(({name}) => states.get(name) === 'attached');
}

/** What bonds and the spanning tree have reported about each port since the switch booted. */
function portStates(
	history: readonly HistoryEvent[],
	{device: {id}}: LabMlagMember,
): ReadonlyMap<string, string> {
	const states = new Map<string, string>();
	for (const event of history) {
		if ((event.kind === 'bond-port' || event.kind === 'bridge-port') && event.node === id) {
			states.set(event.port, event.state);
		} else if (
			event.kind === 'device' &&
			event.device === id &&
			['killed', 'stopped'].includes(event.state)
		) {
			states.clear();
		}
	}
	return states;
}
