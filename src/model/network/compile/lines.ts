/** Compiles cables and uplinks. Their ends become port references, and their settings become one impairment per direction. */
import {cableId, type CableId} from '../../../core/ids.ts';
import type {DocumentPath} from '../../../core/places.ts';
import {parseSizeBytes} from '../../../core/units.ts';
import type {CableSpec, InterfaceSpec, UplinkSpec} from '../../design/design.types.ts';
import {PROVIDER_PRESETS} from '../../design/presets/providers.ts';
import {ASSUMPTIONS} from '../assumptions.ts';
import type {PortVlans} from '../layer2.types.ts';
import type {Cable, Impairment, PortRef} from '../network.types.ts';
import {isServerQueue} from '../queries/server-queue.ts';
import {type Compilation, entryAt, isKnown, reportKey, reportMistake} from './compilation.ts';
import type {DraftDevice, DraftDevices, DraftPort} from './draft.types.ts';
import {compilePortVlans} from './stacks.ts';
import {checkImpairment, checkQueue, defaultImpairment, withWritten} from './impairment.ts';
import {cableParts, lengthMs, oneWayMsOf, uplinkParts} from './medium-delay.ts';
import {isInterfaceOf, newPort, portNamed} from './drafts.ts';

type End = {readonly device: DraftDevice; readonly port: DraftPort};

/** Adds ports to switches and routers as lines are plugged into them. */
export function compileLines(compilation: Compilation, devices: DraftDevices): readonly Cable[] {
	const {cables = {}, uplinks = {}} = compilation.spec;
	const plug = {compilation, devices};
	return [
		...Object.entries(cables).flatMap(([name, spec]) => compileCable(plug, name, spec) ?? []),
		...Object.entries(uplinks).flatMap(([name, spec]) => compileUplink(plug, name, spec) ?? []),
	];
}

type Plug = {readonly compilation: Compilation; readonly devices: DraftDevices};

function compileCable({compilation, devices}: Plug, name: string, spec: CableSpec): Cable | null {
	const path = ['cables', name];
	const [first = '', second = ''] = spec.ends;
	const id = cableId(name);
	if (first === second && first.includes('.')) {
		reportMistake(compilation, [...path, 'ends'], {
			code: 'cable-to-itself',
			message: `Both ends of \`${name}\` are \`${first}\`.`,
			remedy: 'Plug the second end into another device.',
		});
		return null;
	}
	const vlans = compilePortVlans(spec.vlans);
	const a = plugIn(compilation, devices, {end: first, path: [...path, 'ends', 0], id, vlans});
	const b = plugIn(compilation, devices, {end: second, path: [...path, 'ends', 1], id, vlans});
	if (a === null || b === null) {
		return null;
	}
	const base = defaultImpairment(Math.min(a.port.mtuBytes, b.port.mtuBytes));
	const serverCount = [a, b].filter(({device}) => device.kind === 'server').length;
	const parts = cableParts(spec, {serverCount, rateBps: withWritten(base, spec).rateBps});
	const written = withWritten({...base, oneWayDelayMs: oneWayMsOf(parts)}, spec);
	// A stated delay cannot be shorter than light needs for the length.
	const forward = {...written, oneWayDelayMs: Math.max(written.oneWayDelayMs, lengthMs(spec) / 2)};
	const cable = line(compilation, {id, kind: 'cable', a, b, path, forward, spec});
	const withSenderQueue = (from: End, to: End, impairment: Impairment): Impairment => {
		// On a cable between two servers, `queue` can only mean the servers' own queues.
		const isDirect =
			to.device.kind === 'server' && (spec.queue ?? spec.reverse?.queue) !== undefined;
		const usualBytes = isDirect ? impairment.queueBytes : ASSUMPTIONS['server-queue'].typical;
		return isServerQueue('cable', from.device, impairment.rateBps)
			? {...impairment, queueBytes: parseSizeBytes(spec.serverQueue ?? '') ?? usualBytes}
			: impairment;
	};
	const {aToB, bToA} = cable.impairment;
	const impairment = {aToB: withSenderQueue(a, b, aToB), bToA: withSenderQueue(b, a, bToA)};
	if (spec.serverQueue !== undefined) {
		checkQueue(compilation, [...path, 'serverQueue'], parseSizeBytes(spec.serverQueue) ?? 0);
	}
	return {...cable, impairment};
}

function compileUplink({compilation, devices}: Plug, name: string, spec: UplinkSpec): Cable | null {
	const path = ['uplinks', name];
	const providers = compilation.spec.providers ?? {};
	const id = cableId(name);
	if (entryAt(compilation.spec.cables, name) !== undefined) {
		reportKey(compilation, path, {
			code: 'duplicate-name',
			message: `\`${name}\` is already the name of a cable.`,
			remedy: 'Give the uplink a name of its own.',
		});
	}
	const a = plugIn(compilation, devices, {
		end: spec.from,
		path: [...path, 'from'],
		id,
		vlans: null,
	});
	const known = isKnown(compilation, {
		name: spec.to,
		path: [...path, 'to'],
		what: 'a provider',
		candidates: Object.keys(providers),
	});
	const provider = entryAt(providers, spec.to);
	const device = devices.get(spec.to);
	if (a === null || !known || provider === undefined || device === undefined) {
		return null;
	}
	const preset = PROVIDER_PRESETS[provider.preset];
	const base: Impairment = {
		...defaultImpairment(preset.mtuBytes),
		oneWayDelayMs: preset.oneWayDelayMs,
		rateBps: preset.rateBps,
	};
	// The provider's multicast setting applies to its network, not to the uplinks.
	const ofProvider = {...withWritten(base, provider), blocksMulticast: false};
	const oneWayDelayMs =
		(spec.medium ?? 'ethernet') === 'ethernet'
			? ofProvider.oneWayDelayMs
			: oneWayMsOf(uplinkParts(spec, 2 * preset.oneWayDelayMs));
	const forward = withWritten({...ofProvider, oneWayDelayMs}, spec);
	const b = {device, port: addPort(device, forward.mtuBytes, {path, id, vlans: null})};
	return line(compilation, {id, kind: 'uplink', a, b, path, forward, spec});
}

type Line = {
	readonly id: CableId;
	readonly kind: Cable['kind'];
	readonly a: End;
	readonly b: End;
	readonly path: DocumentPath;
	readonly forward: Impairment;
	readonly spec: CableSpec | UplinkSpec;
};

function line(compilation: Compilation, {id, kind, a, b, path, forward, spec}: Line): Cable {
	const backward = withWritten(forward, spec.reverse ?? {});
	checkImpairment(compilation, path, forward);
	if (spec.reverse !== undefined) {
		checkImpairment(compilation, [...path, 'reverse'], backward);
	}
	// The provider's port has the uplink's own MTU, so it is no further limit.
	const ports = (kind === 'cable' ? [a, b] : [a]).map(({port}) => port);
	return {
		id,
		kind,
		a: refOf(a),
		b: refOf(b),
		impairment: {aToB: withPortMtus(ports, forward), bToA: withPortMtus(ports, backward)},
	};
}

/** Limits a cable's MTU to that of its ports. */
function withPortMtus(ports: readonly DraftPort[], impairment: Impairment): Impairment {
	const mtuBytes = Math.min(impairment.mtuBytes, ...ports.map(port => port.mtuBytes));
	return {...impairment, mtuBytes};
}

/** Reports an end such as `sw1:49` or `pve1/eno1`, as other tools write them. */
function hasPortAfterColon(
	compilation: Compilation,
	devices: DraftDevices,
	{end, path}: {readonly end: string; readonly path: DocumentPath},
): boolean {
	const [, name = '', port = ''] = /^([^.:/]+)[:/](.+)$/.exec(end) ?? [];
	const device = devices.get(name);
	if (device === undefined || devices.has(end)) return false;
	const isServer = device.kind === 'server';
	reportMistake(compilation, path, {
		code: isServer ? 'interface-missing' : 'switch-port-named',
		message: `\`${end}\` names a port of \`${name}\`.`,
		remedy: isServer
			? 'Write a dot between a server and its interface.'
			: 'Ports of switches are counted by themselves: write only the switch.',
		word: end,
		meant: isServer ? `${name}.${port}` : name,
	});
	return true;
}

/**
 * Returns the port that `server.interface` names, or a new port of a switch. Otherwise it reports the mistake and
 * returns `null`.
 */
function plugIn(
	compilation: Compilation,
	devices: DraftDevices,
	{end, path, id, vlans}: {end: string} & NewPort,
): End | null {
	if (hasPortAfterColon(compilation, devices, {end, path})) return null;
	const dot = end.indexOf('.');
	const deviceName = dot === -1 ? end : end.slice(0, dot);
	const candidates = [...devices.values()]
		.filter(({kind}) => kind !== 'router')
		.map(device => device.id);
	const what = 'a server or switch';
	const device = devices.get(deviceName);
	if (!isKnown(compilation, {name: deviceName, path, what, candidates}) || device === undefined) {
		return null;
	}
	if (device.kind !== 'server') {
		if (dot === -1) {
			return {
				device,
				port: addPort(device, device.kind === 'switch' ? device.mtuBytes : 1500, {path, id, vlans}),
			};
		}
		reportMistake(compilation, path, {
			code: 'switch-port-named',
			message: `\`${end}\` names a port of the switch \`${deviceName}\`.`,
			remedy: `Ports of switches are counted by themselves: write \`${deviceName}\`.`,
			word: end,
			meant: deviceName,
		});
		return null;
	}
	const interfaces = device.ports.map(port => port.name);
	if (dot === -1) {
		reportMistake(compilation, path, {
			code: 'interface-missing',
			message: `\`${end}\` is a server, but the interface is missing.`,
			remedy: `Write ${interfaces.map(name => `\`${end}.${name}\``).join(' or ')}.`,
		});
		return null;
	}
	const name = end.slice(dot + 1);
	return isInterfaceOf(compilation, device, {name, path})
		? serverEnd(compilation, device, {name, path, id})
		: null;
}

function serverEnd(
	compilation: Compilation,
	device: DraftDevice,
	{name, path, id}: {name: string; path: DocumentPath; id: CableId},
): End | null {
	const port = portNamed(device, name);
	if (port === undefined) {
		return null;
	}
	if (port.cable !== null) {
		reportMistake(compilation, path, {
			code: 'port-in-use',
			message: `\`${device.id}.${name}\` is already plugged into \`${port.cable}\`.`,
			remedy: 'An interface takes one cable: add an interface or a switch.',
		});
		return null;
	}
	const interfaces = compilation.spec.servers[device.id]?.interfaces ?? {};
	const kind = interfaces[name]?.kind ?? 'card';
	if (
		kind !== 'card' &&
		kind !== 'hba' &&
		!(path[0] === 'uplinks' && isVlanOfNic(interfaces, name))
	) {
		reportMistake(compilation, path, {
			code: 'not-a-card',
			message: `\`${device.id}.${name}\` is a ${kind}, into which nothing can be plugged.`,
			remedy: 'Plug the cable into a NIC.',
		});
		return null;
	}
	port.cable = id;
	return {device, port};
}

/** Whether an interface is a VLAN directly on a NIC, which is how hosting providers deliver private networks. */
function isVlanOfNic(interfaces: Readonly<Record<string, InterfaceSpec>>, name: string): boolean {
	const {kind, of = ''} = entryAt(interfaces, name) ?? {};
	return kind === 'vlan' && (entryAt(interfaces, of)?.kind ?? 'card') === 'card';
}

type NewPort = {
	readonly path: DocumentPath;
	readonly id: CableId;
	readonly vlans: PortVlans | null;
};

function addPort(device: DraftDevice, mtuBytes: number, {path, id, vlans}: NewPort): DraftPort {
	const port = newPort({name: `p${device.ports.length + 1}`, mtuBytes, cable: id, vlans, path});
	device.ports.push(port);
	return port;
}

function refOf({device, port}: End): PortRef {
	return {device: device.id, port: port.name};
}
