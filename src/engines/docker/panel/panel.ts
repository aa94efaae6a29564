/** The patch panel's own container: the one helper that may look into the others' network namespaces. */
import type {Duplex} from 'node:stream';
import type {Container} from 'dockerode';
import {unavailable} from '../../../core/errors.ts';
import {PANEL_CAPTURES_FOLDER} from './captures.ts';
import {dockerAnswers, bareErrorMessage, type DockerClient} from '../client.ts';
import {
	CONFINED,
	CPU_LATENCY,
	createContainer,
	deviceRight,
	helperName,
	hostProcesses,
	openFilesLimit,
	labels,
	PANEL_CAPABILITIES,
	startContainer,
	TUN,
	WITHOUT_APPARMOR,
	type RunIdentity,
	type Spec,
} from '../containers.ts';
import {standardOutput} from '../streams.ts';
import {panelOver, type PanelClient} from './panel-client.ts';

const PROGRAM = 'ringproof-panel';

/** The panel's socket lies inside its container, so it can be reached only through Docker's API. */
const SOCKET = '/run/panel.sock';

export type OwnedPanel = {
	readonly container: Container;
	readonly client: PanelClient;
	/** Closes the owner's connections, as the owner's death would. The panel then ends the lab, unless it was told to stay. */
	readonly release: () => void;
};

export type PanelOptions = {
	readonly identity: RunIdentity;
	readonly seed: number;
	readonly isRootless?: boolean;
	/** With `userns-remap` the image's folders belong to another user than the panel, which is not remapped. */
	readonly isRemapped?: boolean;
	/** Whether the machine has the device that keeps its processors awake between two frames. */
	readonly holdsCpuLatency: boolean;
	/** Docker's AppArmor profile lets a container inspect and signal only others with that profile (moby, profiles/apparmor/template.go). */
	readonly hasUnconfinedNodes: boolean;
};

/** Starts the panel of a new lab, with this process as its owner. */
export async function startPanel(docker: DockerClient, spec: Spec): Promise<OwnedPanel> {
	const container = await createContainer(docker, spec);
	// The lifeline is there before the start, so that the panel never runs without one.
	const lifeline = (await container.attach({
		hijack: true,
		stream: true,
		stdin: true,
		stdout: true,
	})) as Duplex;
	lifeline.on('error', () => undefined).resume();
	try {
		await startContainer(container);
		const client = await connectToPanel(docker, container);
		const release = (): void => {
			void client[Symbol.asyncDispose]();
			lifeline.destroy();
		};
		return {container, client, release};
	} catch (cause) {
		lifeline.destroy();
		const why = `${bareErrorMessage(cause)}. ${await logTail(container)}`.trim();
		throw unavailable('panel-silent', `The patch panel did not start: ${why}`, {cause});
	}
}

/** Opens a connection to a running panel. Closing it does not end the lab; only the end of the owner's lifeline does. */
export async function connectToPanel(
	docker: DockerClient,
	container: Container,
): Promise<PanelClient> {
	const exec = await container.exec({
		Cmd: [PROGRAM, '--connect', SOCKET],
		AttachStdin: true,
		AttachStdout: true,
	});
	const stream = await exec.start({hijack: true, stdin: true});
	return panelOver({
		requests: stream,
		answers: standardOutput(container, stream),
		carrierError: () => dockerAnswers(docker),
	});
}

export function panelSpec({
	identity,
	seed,
	holdsCpuLatency,
	hasUnconfinedNodes,
	isRootless = false,
	isRemapped = false,
}: PanelOptions): Spec {
	return {
		name: helperName(identity.run, 'panel'),
		Image: identity.image,
		Entrypoint: [PROGRAM],
		Cmd: [
			'--socket',
			SOCKET,
			'--lab',
			identity.run,
			'--seed',
			String(seed),
			'--captures',
			PANEL_CAPTURES_FOLDER,
		],
		// Docker closes its standard input when the owner's connection ends.
		OpenStdin: true,
		StdinOnce: true,
		Labels: labels(identity, 'panel'),
		HostConfig: {
			...CONFINED,
			...openFilesLimit(identity),
			// The panel finds the namespaces of its neighbours' processes and sees them die.
			...hostProcesses(isRootless),
			CapAdd: [...PANEL_CAPABILITIES, ...(isRemapped ? ['DAC_OVERRIDE'] : [])],
			...(hasUnconfinedNodes && WITHOUT_APPARMOR),
			Devices: (holdsCpuLatency ? [TUN, CPU_LATENCY] : [TUN]).map(deviceRight),
			// The log explains why the panel failed to start.
			LogConfig: {Type: 'json-file', Config: {'max-size': '1m', 'max-file': '1'}},
		},
	};
}

async function logTail(container: Container): Promise<string> {
	const log = await container.logs({stdout: true, stderr: true, tail: 5}).catch(() => Buffer.of());
	// Each piece has a header of eight bytes with control characters (Docker's attach format).
	return log
		.toString('utf8')
		.replace(/[^\x20-\x7e\n]+/g, ' ')
		.trim();
}
