/**
 * The background process behind a lab of `up`. It builds the lab and then stays with it, because only a running engine can
 * boot a node, end a fault on time and collect the daemons' logs. It ends when the lab is removed. If it is killed, the lab stays.
 */
import {once} from 'node:events';
import {openDesign} from '../../app/design/design.ts';
import {readLog} from '../../app/lab/logs.ts';
import {announceLeftOut} from '../../app/unsupported-features.ts';
import {bug, EXIT, invalidInput, usage} from '../../core/errors.ts';
import {suggest} from '../../core/nearest.ts';
import {connectDocker} from '../../engines/docker/client.ts';
import {createDockerEngine, type DockerEngine} from '../../engines/docker/engine.ts';
import {type Mailbox, openMailbox} from '../../engines/docker/mailbox.ts';
import type {ScenarioLab} from '../../engines/scenario/lab.ts';
import {type OpenScenario, openScenario} from '../../engines/scenario/stepwise/open-scenario.ts';
import type {Network} from '../../model/network/network.types.ts';
import {showImageBuild} from '../image-build.ts';
import {interruptible} from '../interruption.ts';
import type {Terminal} from '../text/terminal.ts';
import {
	type KeeperNews,
	type KeeperOrder,
	type KeeperService,
	captureOutcome,
} from './keeper-messages.ts';

/** Sends news to the `up` command. Errors are ignored, since nobody listens once the lab is up or the command was killed. */
const sendNews = (news: KeeperNews): Promise<void> =>
	new Promise(resolve => process.send?.(news, () => resolve()));

export async function keepLab(terminal: Terminal): Promise<number> {
	// If the command exits before the lab is up, nobody knows the lab's name, so the lab must be removed.
	const giveUp = (): void => void process.kill(process.pid, 'SIGTERM');
	process.once('disconnect', giveUp);
	void sendNews({kind: 'listening'});
	const [order] = (await once(process, 'message')) as [KeeperOrder];
	let closed = Promise.resolve();
	const exitCode = await interruptible(terminal, async guard => {
		const outcome = await captureOutcome(async () => {
			const {network} = openDesign(order.text, order.file);
			const onProgress = (text: string): void => void sendNews({kind: 'waiting', text});
			const {seed, resetsNodes} = order;
			const notes: string[] = [];
			const onReset = (node: string): void => {
				notes.push(`${new Date().toTimeString().slice(0, 8)}: The watchdog has reset ${node}.`);
			};
			const note = (text: string): void => void sendNews({kind: 'note', text});
			const imageBuild = showImageBuild({guard, progress: {isLog: true, note, begin: note}});
			const engine = createDockerEngine({
				network,
				seed,
				onProgress,
				resetsNodes,
				onReset,
				imageBuild,
			});
			await announceLeftOut(engine, note);
			guard.onInterrupt(engine.down);
			({closed} = await build(engine, network, {...order, notes}));
			return engine.run;
		});
		process.off('disconnect', giveUp);
		await sendNews({kind: 'outcome', outcome});
		return EXIT.ready;
	});
	if (exitCode === EXIT.ready) {
		await closed;
	}
	return exitCode;
}

async function build(
	engine: DockerEngine,
	network: Network,
	order: KeeperOrder & {readonly notes: string[]},
): Promise<Mailbox> {
	const inStep = async (text: string, work: () => Promise<void>): Promise<void> => {
		await sendNews({kind: 'begin', text});
		await work();
		await sendNews({kind: 'end'});
	};
	const bringUp = async ({members}: ScenarioLab): Promise<void> => {
		if (order.cluster && members.length > 0) {
			await inStep(`corosync on ${members.length} members`, () => engine.startCluster(members));
		}
	};
	await inStep(`lab of ${network.name}`, engine.up);
	try {
		const {seed} = order;
		const scenario = await openScenario(engine, {
			network,
			seed,
			bringUp,
			onNoEffect: refuse,
			isByHand: true,
		});
		const service = serviceOf(scenario, of => Promise.resolve(readLog(engine, network, of)));
		const mailbox = await openMailbox(connectDocker(), engine.run, request =>
			captureOutcome<unknown>(() => {
				const [kind, argument] = request as [keyof KeeperService, never];
				return service[kind](argument);
			}).then(outcome => ({...outcome, notes: order.notes.splice(0)})),
		);
		await engine.detach();
		return mailbox;
	} catch (error) {
		await engine.down();
		throw error;
	}
}

function refuse(message: string): never {
	const remedy = 'Try this fault in a scenario, with `ringproof prove --engine simulator`.';
	throw invalidInput([{code: 'fault-not-realisable', message, remedy}]);
}

function serviceOf(scenario: OpenScenario, logs: KeeperService['logs']): KeeperService {
	const {active, ids: allIds} = scenario.faults;
	return {
		logs,
		faults: () => Promise.resolve(active()),
		inject: async step => {
			if (active().some(({id}) => id === step['id'])) {
				const message = `A fault with the id "${String(step['id'])}" is in force already.`;
				throw usage('duplicate-name', message, 'Choose another id, or clear that fault first.');
			}
			const {fault} = await scenario.step(step);
			if (fault === undefined) {
				bug('The step has started no fault');
			}
			return fault.atStart;
		},
		heal: async ids => {
			const before = active();
			const unknownId = ids.find(id => !allIds().includes(id));
			if (unknownId !== undefined) {
				const inForce = before.map(({id}) => id);
				const message = `The lab has no fault "${unknownId}".`;
				throw usage('unknown-name', message, suggest(unknownId, inForce, 'In force'));
			}
			await scenario.heal(ids.length === 0 ? allIds() : ids);
			return before.filter(({id}) => ids.length === 0 || ids.includes(id));
		},
	};
}
