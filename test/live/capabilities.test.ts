/**
 * Each capability that a container is started with is needed: left out alone, exactly what it is for fails. Single
 * containers with the lab's own settings; no lab.
 */
import test, {type ExecutionContext} from 'ava';
import type {Container} from 'dockerode';
import {removeLab} from '../../src/engines/docker/cleanup.ts';
import {connectDocker, bareErrorMessage} from '../../src/engines/docker/client.ts';
import {
	createContainer,
	deviceSpec,
	FILE_SERVER_CAPABILITIES,
	helperName,
	labels,
	MANAGER_CAPABILITIES,
	NODE_CAPABILITIES,
	PANEL_CAPABILITIES,
	ROUTING_CAPABILITIES,
	startContainer,
	VOLUME_CAPABILITIES,
	type DeviceSpecOptions,
	type RunIdentity,
	type Spec,
} from '../../src/engines/docker/containers.ts';
import {execute} from '../../src/engines/docker/processes/exec.ts';
import {nodeImageTag} from '../../src/engines/docker/image.ts';
import {newRunId, ownerName} from '../../src/engines/docker/labels.ts';
import {panelSpec, startPanel, type OwnedPanel} from '../../src/engines/docker/panel/panel.ts';
import {lan} from '../_support/lab-networks.ts';

const client = connectDocker();

/** `mlockall(MCL_CURRENT)`, which no command of Debian calls by itself; the number is the kernel's for this processor. */
const MLOCKALL = process.arch === 'arm64' ? 230 : 151;
const OTHER = '65534';

/** What each capability of a node is for, as a command that only it lets succeed. */
const NODE_NEEDS: Readonly<Record<string, string>> = {
	NET_ADMIN: 'ip link add probe type bridge',
	NET_RAW: 'perl -e "socket(S, 17, 3, 0x0300) or die"',
	SYS_NICE: 'renice -n -20 -p $$',
	IPC_LOCK: `prlimit --memlock=1024:1024 perl -e 'exit(syscall(${String(MLOCKALL)}, 1) != 0)'`,
	SETUID: `perl -e '$> = ${OTHER}; exit($> != ${OTHER})'`,
	SETGID: `perl -e '$) = "${OTHER} ${OTHER}"; exit($) != ${OTHER})'`,
	KILL: `setpriv --reuid=${OTHER} sleep 60 & sleep 1; kill $!`,
};

const AS_OTHER = `setpriv --reuid=${OTHER} sh -c 'umask 077; echo > /tmp/other'`;
const VOLUME_NEEDS: Readonly<Record<string, string>> = {
	SYS_ADMIN: 'mount -t tmpfs probe /mnt',
	DAC_OVERRIDE: `${AS_OTHER}; cat /tmp/other`,
	CHOWN: `touch /tmp/own && chown ${OTHER} /tmp/own`,
	FOWNER: `${AS_OTHER}; chmod 644 /tmp/other`,
};

/** open_by_handle_at, 304 on x86-64, with a handle of no file: EPERM (1) comes first where it is not allowed at all. */
const FILE_SERVER_NEEDS: Readonly<Record<string, string>> = {
	DAC_READ_SEARCH: `perl -e 'syscall(304, -100, pack("IiC8", 8, 1, (0) x 8), 0); exit($! == 1)'`,
};

/** FRR's daemons go into the background when they have what they ask for. */
const ROUTING_NEEDS: Readonly<Record<string, string>> = {
	SYS_ADMIN: '/usr/lib/frr/zebra -d',
	NET_BIND_SERVICE: '/usr/lib/frr/fabricd -d',
};

/** What Pacemaker's daemons do with each other's files. */
const MANAGER_NEEDS: Readonly<Record<string, string>> = {
	DAC_OVERRIDE: `${AS_OTHER}; cat /tmp/other`,
	CHOWN: `touch /tmp/own && chown ${OTHER} /tmp/own`,
	FOWNER: `${AS_OTHER}; chmod 644 /tmp/other`,
};

async function ownRun(t: ExecutionContext): Promise<RunIdentity> {
	const run = newRunId();
	t.teardown(() => removeLab(client, run));
	const owner = ownerName();
	return {run, owner, design: 'capabilities', image: await nodeImageTag()};
}

function without(spec: Spec, capability: string | null): Spec {
	const host = spec.HostConfig ?? {};
	const capabilities = (host.CapAdd ?? []) as readonly string[];
	return {
		...spec,
		name: `${spec.name}-${capability ?? 'all'}`,
		HostConfig: {...host, CapAdd: capabilities.filter(name => name !== capability)},
	};
}

/** A node's container that lacks this one; `null`: none. */
async function startNode(
	identity: RunIdentity,
	kind: Pick<DeviceSpecOptions, 'managesGuests' | 'mountsVolumes' | 'routes' | 'shares'>,
	capability: string | null,
): Promise<Container> {
	const [device] = lan(1).devices;
	if (device === undefined) {
		throw new Error('The network has no device');
	}
	const spec = deviceSpec(device, {identity, sharesNics: false, ...kind});
	const container = await createContainer(client, without(spec, capability));
	await startContainer(container);
	return container;
}

const PLAIN = {mountsVolumes: false, shares: null};

for (const [kind, options, capabilities, needs] of [
	['node', PLAIN, NODE_CAPABILITIES, NODE_NEEDS],
	['node with volumes', {...PLAIN, mountsVolumes: true}, VOLUME_CAPABILITIES, VOLUME_NEEDS],
	['file server', {...PLAIN, shares: '/srv'}, FILE_SERVER_CAPABILITIES, FILE_SERVER_NEEDS],
	['server with FRR', {...PLAIN, routes: true}, ROUTING_CAPABILITIES, ROUTING_NEEDS],
	['cluster node', {...PLAIN, managesGuests: true}, MANAGER_CAPABILITIES, MANAGER_NEEDS],
] as const) {
	test.serial(
		`a ${kind} works with its capabilities, and without any one of them what that is for fails`,
		async t => {
			t.deepEqual([...capabilities].sort(), Object.keys(needs).sort());
			const identity = await ownRun(t);
			const whole = await startNode(identity, options, null);
			for (const [capability, command] of Object.entries(needs)) {
				const {exitCode, stderr} = await execute(whole, ['sh', '-c', command]);
				t.is(exitCode, 0, `${capability} is there: ${stderr}`);
				const lacking = await startNode(identity, options, capability);
				t.not(
					(await execute(lacking, ['sh', '-c', command])).exitCode,
					0,
					`${capability} is needed`,
				);
			}
		},
	);
}

/** What the panel is for, and what it says of itself: `null` where all is well. */
async function panelTrouble(
	{client: panel}: OwnedPanel,
	pid: number,
	otherUsersPid: number,
): Promise<string | null> {
	const {realtime} = panel.hello;
	try {
		await panel.addCable('c');
		await panel.plug('c', 'a', {
			pid,
			interface: 'eth0',
			mac: '02:00:00:00:00:01',
			mtuBytes: 1500,
			ipv6: false,
		});
	} catch (error) {
		return bareErrorMessage(error) === '' ? null : 'no cable';
	}
	if (!(await panel.guard(otherUsersPid)).granted) {
		return 'no guard';
	}
	return realtime.fifo.granted
		? realtime.memoryLock.granted
			? null
			: 'no locked memory'
		: 'no real time';
}

const PANEL_NEEDS: Readonly<Record<string, string>> = {
	SYS_ADMIN: 'no cable',
	SYS_PTRACE: 'no cable',
	NET_ADMIN: 'no cable',
	KILL: 'no guard',
	SYS_NICE: 'no real time',
	IPC_LOCK: 'no locked memory',
};

test.serial(
	'the patch panel plugs cables with its capabilities, and without any one of them it does less',
	async t => {
		t.deepEqual([...PANEL_CAPABILITIES].sort(), Object.keys(PANEL_NEEDS).sort());
		const identity = await ownRun(t);
		const node = await startNode(identity, PLAIN, null);
		const {State: state} = await node.inspect();
		const attached = await createContainer(client, {
			name: helperName(identity.run, 'attached'),
			Image: identity.image,
			User: OTHER,
			Entrypoint: ['sleep', 'infinity'],
			Labels: labels(identity, 'server'),
		});
		const attachedPid = await startContainer(attached);
		for (const [capability, trouble] of [[null, null], ...Object.entries(PANEL_NEEDS)] as const) {
			const spec = panelSpec({
				identity,
				seed: 1,
				holdsCpuLatency: false,
				hasUnconfinedNodes: false,
			});
			const panel = await startPanel(client, without(spec, capability));
			t.is(
				await panelTrouble(panel, state.Pid, attachedPid),
				trouble,
				`without ${capability ?? 'none'}`,
			);
			await panel.container.remove({force: true});
			// Docker leaves the connection to a removed container open, which would keep this process alive.
			panel.release();
		}
	},
);
