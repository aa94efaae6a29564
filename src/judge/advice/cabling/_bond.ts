/** Adds a second NIC and cable beside a server's only one, and bonds the two. Such a second connection is called a leg. */
import type {CableSpec, DesignSpec, InterfaceSpec} from '../../../model/design/design.types.ts';
import {nextAddress} from '../../../model/edit/addresses.ts';
import {makeBond} from '../../../model/edit/bonds.ts';
import {addCableLike, freeInterface, spareNics} from '../../../model/edit/cables.ts';
import {chooseSpareBeside, nextInterfaceName} from '../../../model/edit/cards.ts';
import {copyOf, entryOf} from '../../../model/edit/spec.ts';
import {readCopiedLines} from '../../../model/network/copied/lines.ts';
import {type Lead, leadsAt} from './_cabling.ts';
import {replug} from './_other-switch.ts';
import {replaceInterfaces} from '../_over.ts';

/** A second connection beside `nic`. `to` is a switch, or the NIC of another server (`node2.eth1`), which gets a second one too. */
export type SecondLeg = {
	readonly server: string;
	readonly nic: string;
	readonly to: string;
	/** What the first node calls its NIC of the same network, if the server is a node. The new bonds of a network get one name. */
	readonly firstNodesNic?: string | undefined;
	/** If the server is an array's controller, its ports that serve a disk. Each is a path of its own, so they are never bonded. */
	readonly portals?: readonly string[] | undefined;
};

/** Adds each leg. A new bond takes over from its NIC in all `over` keys. An end with a dot, such as `node2.eth1`, is a NIC, and any other is a switch. */
export function addLegs(draft: DesignSpec, legs: readonly SecondLeg[]): void {
	// A new interface gets the same name on every server, so that the design's `over` keys can remain a single name.
	const taken = new Set(
		Object.values(draft.servers).flatMap(({interfaces}) => Object.keys(interfaces)),
	);
	const names = new Map<string, string>();
	const nameFor = (nic: string, like: string): string => {
		const name =
			names.get(`${nic} ${like}`) ?? (taken.has(like) ? nextInterfaceName(like, [...taken]) : like);
		names.set(`${nic} ${like}`, name);
		taken.add(name);
		return name;
	};
	const nameBond = ({server, nic, firstNodesNic = nic}: SecondLeg, present: object): string => {
		const common = nameFor(firstNodesNic, 'bond0');
		return Object.hasOwn(present, common) ? nameFor(`${server}.${nic}`, 'bond0') : common;
	};
	const bonds = new Map<string, string>();
	for (const leg of legs) {
		const {server, nic, to} = leg;
		const serverSpec = draft.servers[server];
		const [lead] = leadsAt(draft, `${server}.${nic}`);
		if (serverSpec === undefined || lead === undefined || moveLeg(draft, leg)) {
			continue;
		}
		if (leg.portals !== undefined) {
			addPortLike(draft, {
				server,
				name: nic,
				like: entryOf(serverSpec.interfaces, nic),
				to,
				cable: lead.cable,
			});
			continue;
		}
		const spares = to.includes('.') ? [] : spareNics(draft, server);
		const second = chooseSpareBeside(draft, leg, spares) ?? nameFor(nic, nic);
		const {mtu} = entryOf(serverSpec.interfaces, nic);
		serverSpec.interfaces[second] = mtu === undefined ? {} : {mtu};
		const bond = bondOf(draft, server, nic);
		if (bond === undefined) {
			const name = nameBond(leg, serverSpec.interfaces);
			makeBond(serverSpec, {bond: name, nic, second, mode: 'active-backup'});
			bonds.set(`${server}.${nic}`, name);
		} else {
			bond.ports?.push(second);
		}
		const far = to.replace(/(?<=\.).*/, peer => nameFor(peer, peer));
		if (leadsAt(draft, `${server}.${second}`).length === 0) {
			addCableLike(draft, [`${server}.${second}`, far], lead.cable);
		}
	}
	replaceInterfaces(draft, bonds);
}

type NewPort = {
	readonly server: string;
	readonly name: string;
	readonly like: InterfaceSpec;
	readonly to: string;
	readonly cable: CableSpec;
};

/** Cables a spare port, or else a new one, and gives it an address of its own in the subnet of `like`. */
export function addPortLike(draft: DesignSpec, {server, name, like, to, cable}: NewPort): void {
	const {interfaces} = entryOf(draft.servers, server);
	const [port = Object.hasOwn(interfaces, name) ? freeInterface(draft, [server], name) : name] =
		spareNics(draft, server);
	interfaces[port] = copyOf({mtu: like.mtu, address: nextAddress(draft, like.address ?? '')});
	addCableLike(draft, [`${server}.${port}`, to], cable);
}

export const bondOf = (
	{servers}: DesignSpec,
	server: string,
	nic: string,
): InterfaceSpec | undefined =>
	Object.values(servers[server]?.interfaces ?? {}).find(
		({kind, ports}) => kind === 'bond' && ports?.includes(nic) === true,
	);

/** Lists every bond of a design, with the far ends of its cables. */
export const listWrittenBonds = (spec: DesignSpec) =>
	Object.entries(spec.servers).flatMap(([server, serverSpec]) =>
		Object.entries(serverSpec.interfaces)
			.filter(([, {kind}]) => kind === 'bond')
			.map(([nic, {mode = 'active-backup', ports = []}]) => {
				const farEnds = ports
					.flatMap(port => leadsAt(spec, `${server}.${port}`))
					.map(({far}) => far);
				const {isOvs = false, hasLacp = false} = readCopiedLines(serverSpec, nic).settings;
				return {server, nic, mode, isOvs, hasLacp, farEnds};
			}),
	);

export type WrittenBonds = Readonly<ReturnType<typeof listWrittenBonds>>;

/** Returns the cables that move to the leg's switch in place of a new one: half of a bond's cables, if it has several and none leads there. */
export function cablesToMove(
	spec: DesignSpec,
	{server, nic, to, portals}: SecondLeg,
): readonly Lead[] {
	const nics = portals ?? bondOf(spec, server, nic)?.ports ?? [];
	const leads = nics.flatMap(member => leadsAt(spec, `${server}.${member}`));
	return to.includes('.') || leads.some(({far}) => far === to)
		? []
		: leads.slice(Math.ceil(leads.length / 2));
}

function moveLeg(draft: DesignSpec, leg: SecondLeg): boolean {
	const moved = cablesToMove(draft, leg);
	moved.forEach(lead => replug(draft, lead, leg.to));
	return moved.length > 0;
}
