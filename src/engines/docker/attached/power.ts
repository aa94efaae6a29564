/** What faults do to attached containers. The lab undoes only what it did, so a container that has ended stays so. */
import type {Container} from 'dockerode';
import {effectiveContainer, type RunState} from '../../interface/effective.ts';
import {stateOf, statusOf, unlessGone} from '../client.ts';
import type {AttachedContainer, Lab, LabNode} from '../lab.ts';
import {setContainerPaused} from '../pause.ts';

/** Makes the node's containers follow it into this state. While it runs, their own faults decide. */
export async function moveAttached(lab: Lab, node: LabNode, to: RunState): Promise<void> {
	await Promise.all(
		node.attached.map(async attached => {
			const containerState = effectiveContainer(
				{name: attached.request.name, node: node.device.id},
				lab.active(),
			);
			if (to === 'running' && containerState === 'frozen' && attached.held === 'down') {
				await move(attached, 'running');
			}
			await move(attached, to === 'running' ? containerState : to);
		}),
	);
}

async function move(attached: AttachedContainer, to: RunState): Promise<void> {
	const {container, life} = attached;
	if (attached.held === 'paused' && to !== 'frozen') {
		await awaitIfInState('paused', container, setContainerPaused(container, false));
		attached.held = null;
	}
	if (attached.held === 'down' && to === 'running') {
		await attached.ownHost?.start();
		life.asked.push('start');
		await unlessGone(container.start());
		attached.held = null;
	}
	if (attached.held !== null || to === 'running') {
		return;
	}
	if (to === 'frozen') {
		attached.held = (await awaitIfInState(
			'running',
			container,
			setContainerPaused(container, true),
		))
			? 'paused'
			: null;
	} else {
		await halt(attached, to === 'killed' ? 'kill' : 'stop');
	}
}

async function halt(attached: AttachedContainer, how: 'kill' | 'stop'): Promise<void> {
	const {container, life} = attached;
	life.asked.push(how);
	life.haltCount += 1;
	if (
		await awaitIfInState('running', container, how === 'kill' ? container.kill() : container.stop())
	) {
		attached.held = 'down';
	} else {
		life.asked.pop();
	}
}

/**
 * Awaits a request that needs the container in one state, and returns whether it was in it. The state is asked only after a
 * refusal, whose HTTP status differs between requests and versions of Docker.
 */
async function awaitIfInState(
	needed: 'running' | 'paused',
	container: Container,
	request: Promise<unknown>,
): Promise<boolean> {
	try {
		await request;
		return true;
	} catch (error) {
		if (statusOf(error) === undefined || (await stateOf(container))?.Status === needed) {
			throw error;
		}
		return false;
	}
}
