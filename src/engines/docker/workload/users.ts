/**
 * Measures with real packets whether users reach a guest. On each node that may run the guest, a process takes the
 * place of its NIC and probes the users' side four times a second. Both ends have addresses of the lab's own, so that a
 * design need not name any.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {deviceOf, portOf} from '../../../model/network/queries/lookup.ts';
import type {UserRouter} from '../../../model/network/queries/user-routes.ts';
import {execute, executeOrThrow} from '../processes/exec.ts';
import {labInterfaceOf} from '../layer2/interface-of.ts';
import {ip, setupScript} from '../layer2/steps.ts';
import type {ToolCall} from '../layer2/steps.types.ts';
import {SWITCH_BRIDGE} from '../layer2/switch-steps.ts';
import {canRun, labNodeOf, type Lab, type LabNode} from '../lab.ts';
import {createObserver, type Observer} from './observer.ts';
import {answeredUnixMs, PROBE_INTERVAL_MS, reachRecorder} from './reach-recorder.ts';
import {type AddressedRoute, addressedRoutes, portsOn, routersOn} from './user-paths.ts';

/** The port of these probes, which differs from that of the short-lived ones. */
const PORT = '5497';

/** The most probes that rp-probe sends, which last about a month. */
const PROBE_COUNT = '10000000';

const RESPOND = ['rp-probe', 'respond', '--port', PORT] as const;

export async function startUsers(lab: Lab): Promise<void> {
	const ways = addressedRoutes(lab.network);
	const ports = ways.flatMap(({way}) => portsOn(way));
	const taps = ports.filter(port => portOf(lab.network, port).overlay !== null);
	const devices = new Set(ports.map(({device}) => device));
	await Promise.all(
		[...devices].map(async device => {
			const node = labNodeOf(lab, device);
			const script = userScript(lab.network, device, ways);
			const ownTaps = taps.filter(tap => tap.device === device);
			const observers = [
				...(ownTaps.length > 0 ? [restoreOnTaps(lab, node, {taps: ownTaps, script})] : []),
				...(ways.some(({way}) => way.users.some(port => port.device === device))
					? [createObserver(lab, node, {...RESPONDER_OPTIONS, command: RESPOND})]
					: []),
				...ways.filter(({way}) => way.guest.device === device).map(way => watchRoute(lab, way)),
			];
			// A boot loses the addresses and the processes, so this runs again after each one.
			const start = async (): Promise<void> => {
				await executeOrThrow(node.container, ['sh', '-c', script]);
				await Promise.all(observers.map(observer => observer.start()));
			};
			node.afterBoot.push(start);
			await start();
		}),
	);
}

const RESPONDER_OPTIONS = {name: 'users', onLine: () => undefined, onEnd: () => undefined};

/** A tunnel's interface vanishes with its daemon, and takes the probes' addresses and routes along. This sets them again when it is back. */
function restoreOnTaps(
	lab: Lab,
	node: LabNode,
	{taps, script}: {readonly taps: readonly PortRef[]; readonly script: string},
): Observer {
	return createObserver(lab, node, {
		name: 'users-taps',
		command: ['ip', '-o', 'monitor', 'link'],
		onLine: line => {
			// Captures `tap0` in a line such as `7: tap0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500`.
			const [, name] = /^\d+: ([^:@]+)\S* <[^>]*\bUP\b/.exec(line) ?? [];
			if (canRun(node) && taps.some(({port}) => port === name)) {
				// The script fails while another tap is missing, and runs again when that one is back.
				execute(node.container, ['sh', '-c', script]).catch(() => undefined);
			}
		},
		onEnd: () => undefined,
	});
}

/** Returns the script that sets up a device's addresses and routes for the users' probes. */
function userScript(network: Network, device: DeviceId, ways: readonly AddressedRoute[]): string {
	const steps = ways.flatMap(placed => [
		...(placed.way.guest.device === device ? guestSteps(network, placed) : []),
		...usersSteps(network, device, placed),
		...routersOn(device, placed).flatMap(router => routerSteps(network, router, placed)),
	]);
	return setupScript(steps);
}

function guestSteps(network: Network, {way, addresses}: AddressedRoute): readonly ToolCall[] {
	const nic = labInterfaceOf(network, way.guest);
	return way.gateway === null
		? [ip('address', 'replace', `${addresses.guest}/30`, 'dev', nic)]
		: [
				ip('address', 'replace', `${addresses.guest}/32`, 'dev', nic),
				ip(
					'route',
					'replace',
					addresses.users,
					'via',
					way.gateway.address,
					'dev',
					nic,
					'onlink',
					'src',
					addresses.guest,
				),
			];
}

function usersSteps(
	network: Network,
	device: DeviceId,
	{way, addresses}: AddressedRoute,
): readonly ToolCall[] {
	const devicePorts = way.users.filter(port => port.device === device);
	const isSwitch = deviceOf(network, device).kind === 'switch';
	const prefixLength = way.gateway === null ? 30 : 32;
	return [
		...(devicePorts.length > 0 && isSwitch ? [ip('link', 'set', SWITCH_BRIDGE, 'up')] : []),
		...devicePorts.map(port =>
			ip(
				'address',
				'replace',
				`${addresses.users}/${prefixLength}`,
				'dev',
				labInterfaceOf(network, port),
			),
		),
		// Only a switch needs these routes. A router already reaches everything, and a server reaches its own network.
		...(isSwitch ? (way.gateway?.routers ?? []) : [])
			.filter(({users}) => users.device === device)
			.map(({outsideAddress}) => ip('route', 'replace', outsideAddress, 'dev', SWITCH_BRIDGE)),
	];
}

function routerSteps(
	network: Network,
	{inside, outside}: UserRouter,
	{addresses}: AddressedRoute,
): readonly ToolCall[] {
	return [
		ip('route', 'replace', addresses.guest, 'dev', labInterfaceOf(network, inside)),
		ip('route', 'replace', addresses.users, 'dev', labInterfaceOf(network, outside)),
	];
}

/** Records for each of its guests whether one path works. */
function watchRoute(lab: Lab, {way, addresses}: AddressedRoute): Observer {
	const {journal} = lab;
	const {services, guest} = way;
	const recorder = reachRecorder(journal, {node: guest.device, services});
	let timer: NodeJS.Timeout | undefined;
	const prober = createObserver(lab, labNodeOf(lab, guest.device), {
		name: `users-${services[0]}`,
		command: [
			...(['rp-probe', 'ping', '--samples', '--port', PORT, '--count', PROBE_COUNT] as const),
			'--interval-us',
			String(1000 * PROBE_INTERVAL_MS),
			'--from',
			addresses.guest,
			'--to',
			addresses.users,
		],
		onLine: line => {
			if (line.startsWith('{')) {
				recorder.onAnswer(journal.atUnixMs(answeredUnixMs(line)));
			}
		},
		onEnd: () => {
			clearInterval(timer);
			recorder.onEnd();
		},
	});
	return {
		start: async () => {
			recorder.onStart();
			await prober.start();
			clearInterval(timer);
			timer = setInterval(recorder.lookForSilence, PROBE_INTERVAL_MS);
			timer.unref();
		},
	};
}
