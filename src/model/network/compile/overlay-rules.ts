/** Checks what a tunnel kind demands of its section and of its place in the servers. */
import type {DocumentPath} from '../../../core/places.ts';
import type {DesignSpec, OverlaySpec} from '../../design/design.types.ts';
import type {AnyKind} from '../../overlays/index.ts';
import type {OverlayMember} from '../network.types.ts';
import {type Compilation, entryAt, isKnown, reportKey, reportMistake} from './compilation.ts';
import {listedNames} from './ends.ts';

export type RuledOverlay = {
	readonly spec: OverlaySpec;
	readonly rules: AnyKind;
	readonly path: DocumentPath;
};

/** Checks that all other servers that the section names are members. */
export function checkReferences(
	compilation: Compilation,
	{spec, rules, path}: RuledOverlay,
	members: readonly string[],
): void {
	const addressed = listedNames({names: spec.addresses ?? {}, path: ['addresses']});
	for (const named of [...addressed, ...(rules.references?.(spec) ?? [])]) {
		isKnown(compilation, {
			...named,
			path: [...path, ...named.path],
			what: 'a member of this overlay',
			candidates: members,
		});
	}
}

/** Checks that a layer-3 tunnel is in no bridge, and that an Open vSwitch tunnel port is in one. */
export function checkBridges(
	compilation: Compilation,
	{rules, path}: RuledOverlay,
	members: readonly OverlayMember[],
): void {
	for (const {device, port} of members) {
		const bridge = bridgeAbove(compilation.spec, device, port);
		const software = bridge?.[1].implementation ?? 'linux-bridge';
		if (rules.bridge === 'never' && bridge !== undefined) {
			reportMistake(compilation, ['servers', device, 'interfaces', bridge[0], 'ports'], {
				code: 'port-without-frames',
				message: `\`${port}\` carries IP packets and no Ethernet frames, so it cannot belong to the bridge \`${bridge[0]}\`.`,
				remedy: 'Bridge a VXLAN over it instead.',
			});
		} else if (
			rules.bridge === 'openvswitch' &&
			(bridge === undefined || software !== 'openvswitch')
		) {
			reportMistake(compilation, [...path, 'between'], {
				code: 'port-without-bridge',
				word: device,
				message: `\`${port}\` of \`${device}\` belongs to no bridge of Open vSwitch.`,
				remedy: `Give \`${device}\` an interface with \`kind: bridge, implementation: openvswitch, ports: [${port}]\`.`,
			});
		}
	}
}

/** The identifiers of the overlays that listen on each address and port. `null` stands for one that shares its port with no other. */
export type TakenPorts = Map<string, readonly (number | null)[]>;

/** Checks that overlays on the same address and port have different identifiers. It adds this overlay's to `taken`. */
export function checkListening(
	compilation: Compilation,
	{spec, rules, path}: RuledOverlay,
	{members, taken}: {readonly members: readonly OverlayMember[]; readonly taken: TakenPorts},
): void {
	const port = rules.udpPort(spec);
	const identifier = rules.identifier?.(spec) ?? null;
	const takenAt = (address: string) => taken.get(`${address} ${port}`) ?? [];
	const clash = members.find(({underlayAddress}) =>
		takenAt(underlayAddress).some(
			other => other === null || identifier === null || other === identifier,
		),
	);
	if (port !== null && clash !== undefined) {
		reportKey(compilation, path, {
			code: 'port-taken',
			message: `Another overlay of \`${clash.device}\` already listens on ${clash.underlayAddress}, port ${port}.`,
			remedy: `Give one of them another \`port\`${identifier !== null && takenAt(clash.underlayAddress).includes(identifier) ? ' or `vni`' : ''}.`,
		});
	}
	for (const {underlayAddress} of members) {
		taken.set(`${underlayAddress} ${port}`, [...takenAt(underlayAddress), identifier]);
	}
}

/** Returns the name and the keys of the server's bridge that has this port. */
export const bridgeAbove = ({servers}: DesignSpec, server: string, port: string) =>
	Object.entries(entryAt(servers, server)?.interfaces ?? {}).find(
		([, {kind, ports}]) => kind === 'bridge' && ports?.includes(port) === true,
	);
