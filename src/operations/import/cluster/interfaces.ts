/** Combines a machine's running and configured interfaces. Where the two differ, the machine will change at its next boot. */
import {difference, uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {listed} from '../../../core/text.ts';
import {DESIGN_LIMITS} from '../../../model/design/limits.ts';
import {canonical, isAddress, isSameFamily} from '../addresses.ts';
import type {MachineFacts, Interface} from '../facts.types.ts';
import {
	addressesOn,
	emptyInterface,
	gatewaysOf,
	hasGateway,
	isAddressed,
	isCard,
	isGuestPort,
	renamed,
} from '../formats/_interface.ts';
import {findNamed, hasNamed, namesOf} from '../named.ts';
import {ask} from '../notes.ts';
import {stated, unlessEmpty} from '../stated.ts';
import {bondWith, builtOn, stackOf} from './stack.ts';
import {tunnelInterfaces, tunnelsInBridge} from './tunnel-ends.ts';
import {
	ANY_FAILURE,
	noteBroken,
	noteDropped,
	noteMinor,
	noteSerious,
	type Notes,
} from '../../../model/draft/import-notes.ts';

export function combineInterfaces(
	node: string,
	facts: MachineFacts,
	notes: Notes,
): readonly Interface[] {
	const {running, defaultRoutes} = facts;
	const configured = withImplied(withRunningNames(withTunnels(facts), running), facts);
	const names = namesWithinLimit(node, [...configured, ...running], notes);
	const all = names
		.filter(name => !isGuestPort(name))
		.flatMap((name): readonly Interface[] => {
			const runs = findNamed(running, name);
			const written = findNamed(configured, name);
			if (written !== undefined && running.length > 0 && isMissing(written, runs)) {
				tellMissing(
					node,
					{...written, isUsed: configured.some(({ports}) => ports.includes(name))},
					notes,
				);
				return [];
			}
			if (written !== undefined && runs !== undefined) {
				compare(node, {written, runs}, notes);
			}
			if (written !== undefined && (runs?.mode ?? null) === null)
				askAboutMonitoring(written, notes);
			const combined = merged(written, runs);
			const routes = defaultRoutes.flatMap(({device, via}) => (device === name ? via : []));
			return combined === undefined ? [] : [wellFormed(node, withRoutes(combined, routes), notes)];
		});
	const complete = withOneGateway(node, withoutInnerPorts(all), notes).map(iface => ({
		...iface,
		// The kernel gives a bond's members its MTU.
		mtu: iface.mtu ?? bondWith(iface.name, all)?.mtu ?? null,
		isDown: isCard(iface) && (iface.isDown || facts.unplugged.includes(iface.name)),
	}));
	reportDown(node, complete, notes);
	return complete.map(iface => renamed(iface, plainInterfaceName));
}

/**
 * Limits the interfaces to the number that a design allows, which hundreds of guest VLANs can exceed. Those that carry
 * an address come first.
 */
function namesWithinLimit(
	node: string,
	all: readonly Interface[],
	notes: Notes,
): readonly string[] {
	const {interfaces: most} = DESIGN_LIMITS;
	const names = uniq(namesOf(all));
	if (names.length <= most) return names;
	const needed = all
		.filter(isAddressed)
		.slice(0, most)
		.flatMap(iface => stackOf(iface, all));
	noteDropped(
		notes,
		`${node} has ${names.length} interfaces; a design takes ${most}, those with an address first.`,
		ANY_FAILURE,
	);
	return uniq([...namesOf(needed), ...names]).slice(0, most);
}

/** Adds the NICs and VLANs that a bond, a bridge or FRR names but that have no stanza of their own. */
function withImplied(configured: readonly Interface[], {frr}: MachineFacts): readonly Interface[] {
	const all = new Map(configured.map(iface => [iface.name, iface]));
	const imply = (name: string, from: Interface['from']): void => {
		const [, of, tag] = /^(.+)\.(\d+)$/.exec(name) ?? [];
		if (!all.has(name))
			all.set(name, {
				...emptyInterface(name, from),
				...(of !== undefined && {kind: 'vlan', of, tag: Number(tag)}),
			});
	};
	for (const {interfaces, from} of frr) {
		for (const iface of interfaces.filter(({name, protocol}) => name !== 'lo' && protocol !== null))
			imply(iface.name, from);
	}
	for (const {ports, of, from} of all.values()) {
		for (const name of of === null ? ports : [of]) imply(name, from);
	}
	return [...all.values()];
}

function withRoutes(iface: Interface, routes: readonly string[]): Interface {
	const usable = routes.filter(via => iface.addresses.some(held => isSameFamily(held, via)));
	return {
		...iface,
		...gatewaysOf([iface.gateway, iface.otherGateway, ...usable].filter(text => text !== null)),
	};
}

/**
 * Keeps one gateway for each address family, because the kernel refuses a second default route of the same metric.
 * Further ones are kept as lines for the export.
 */
const withOneGateway = (
	node: string,
	all: readonly Interface[],
	notes: Notes,
): readonly Interface[] =>
	all.map((iface, index) => {
		const {gateway} = iface;
		const first = all
			.slice(0, index)
			.find(other => other.gateway !== null && isSameFamily(other.gateway, gateway ?? ''));
		if (gateway === null || first === undefined) return iface;
		noteMinor(
			notes,
			`${node} has a second default gateway, ${gateway} on ${iface.name}. The design uses only that of ${first.name}.`,
			iface.from,
		);
		return {...iface, gateway: null, extraLines: [`gateway ${gateway}`, ...iface.extraLines]};
	});

function reportDown(node: string, all: readonly Interface[], notes: Notes): void {
	for (const nic of all.filter(({isDown}) => isDown)) {
		const above = builtOn(nic, all);
		const addresses = addressesOn(above);
		if (addresses.length > 0) {
			noteBroken(
				notes,
				`${node}: \`${nic.name}\`, used for ${listed(addresses)}, is down or has no carrier. The design has no cable there.`,
				nic.from,
			);
		} else if (above.length > 1) {
			noteMinor(notes, `${node}: \`${nic.name}\` is down or has no carrier.`, nic.from);
		}
	}
}

/** Replaces alternative NIC names in the configuration with the names that the kernel shows. */
function withRunningNames(
	configured: readonly Interface[],
	running: readonly Interface[],
): readonly Interface[] {
	const nameOf = (name: string): string =>
		running.findLast(({otherNames}) => otherNames.includes(name))?.name ?? name;
	return configured.map(iface => renamed(iface, nameOf));
}

/** Normalizes an interface's addresses. If none is readable, it gets one later, when the other files are known. */
function wellFormed(node: string, iface: Interface, notes: Notes): Interface {
	const addresses = iface.addresses.flatMap(text => canonical(text) ?? []);
	const unknownAddress =
		iface.unknownAddress ?? iface.addresses.find(text => !isAddress(text)) ?? null;
	const gateways = [iface.gateway, iface.otherGateway].map(
		text => text?.replace(/\/.*/, '') ?? null,
	);
	for (const text of addresses.length === 0 ? [] : [unknownAddress, ...gateways]) {
		if (text !== null && text !== 'dhcp' && !isAddress(text)) {
			noteDropped(
				notes,
				`${node}: \`${text.slice(0, 50)}\` of ${iface.name} is masked or no address, and is left out.`,
				{from: iface.from, ...ANY_FAILURE},
			);
		}
	}
	const [gateway = null, otherGateway = null] = gateways.flatMap(
		text => canonical(text ?? '') ?? [],
	);
	return {...iface, addresses, unknownAddress, gateway, otherGateway};
}

/** Replaces the characters in interface names that the kernel allows but a design does not. */
const plainInterfaceName = (name: string): string =>
	name
		.replaceAll(/[^A-Za-z0-9_.-]/g, '-')
		.replace(/^(?![A-Za-z])/, 'x')
		.slice(0, 15);

/** Merges what several files say about each interface. The first value of each setting wins. */
function mergeByName(interfaces: readonly Interface[]): readonly Interface[] {
	return [...groupBy(interfaces, ({name}) => name).values()].map(same =>
		same.reduce((known, iface) => ({
			...iface,
			...stated<Partial<Interface>>(known),
			addresses: uniq(addressesOn([known, iface])),
			ports: uniq([...known.ports, ...iface.ports]),
			extraLines: [...known.extraLines, ...iface.extraLines],
		})),
	);
}

/** Adds the interfaces that tunnel daemons create. A stanza of the same name may give them their addresses. */
function withTunnels(facts: MachineFacts): readonly Interface[] {
	const tunnels = tunnelInterfaces(facts);

	const stanzas = mergeByName(facts.configured).map((iface): Interface => {
		const tunnel = findNamed(tunnels, iface.name);
		const ports = uniq([...iface.ports, ...tunnelsInBridge(iface.name, facts)]);
		return tunnel === undefined
			? {...iface, ports}
			: {
					...tunnel,
					from: iface.from,
					addresses: uniq(addressesOn([iface, tunnel])),
					mtu: iface.mtu ?? tunnel.mtu,
				};
	});
	return [...stanzas, ...tunnels.filter(({name}) => !hasNamed(stanzas, name))];
}

/**
 * Removes Open vSwitch's internal ports from a bridge's port list. A tagged one is a VLAN on the bridge. An untagged
 * one is the bridge's own interface, so the bridge gets its addresses.
 */
function withoutInnerPorts(all: readonly Interface[]): readonly Interface[] {
	const inner = all.filter(({kind, of, tag}) => kind === 'vlan' && of !== null && tag === null);
	return difference(all, inner).map(iface => {
		const innerPorts = inner.filter(({of}) => of === iface.name);
		return {
			...iface,
			ports: iface.ports.filter(name => findNamed(all, name)?.of !== iface.name),
			addresses: addressesOn([iface, ...innerPorts]),
			unknownAddress: [iface, ...innerPorts].flatMap(part => part.unknownAddress ?? [])[0] ?? null,
			gateway: [iface, ...innerPorts].find(hasGateway)?.gateway ?? null,
		};
	});
}

/** Whether a configured interface is not running. Bonds are exempt, because those of Open vSwitch are not kernel interfaces. */
const isMissing = ({kind}: Interface, runs: Interface | undefined): boolean =>
	runs === undefined && kind !== 'bond';

function merged(written?: Interface, runs?: Interface): Interface | undefined {
	if (written === undefined || runs === undefined) {
		return written ?? runs;
	}
	const {addresses, unknownAddress} = isAddressed(runs) ? runs : written;
	// A setting comes from the running state only if the configuration lacks it, except for those below.
	return {
		...runs,
		...stated<Partial<Interface>>(written),
		kind: runs.kind === 'tunnel' ? 'tunnel' : (written.kind ?? runs.kind),
		addresses,
		unknownAddress,
		mtu: runs.mtu,
		tunnel: runs.tunnel,
		isDown: runs.isDown,
		otherNames: runs.otherNames,

		extraLines: withRunningLines(written.extraLines, runs.extraLines),
		ports: unlessEmpty(written.ports) ?? runs.ports,
	};
}

/**
 * Merges the extra lines, preferring the running state, which has lines only for unusual link monitoring. A setting
 * that is only in the file is kept, because it takes effect at the next boot.
 */
function withRunningLines(written: readonly string[], runs: readonly string[]): readonly string[] {
	const keyOf = (line: string) => line.replaceAll('_', '-').split(' ')[0];
	const others = written.filter(line => !runs.some(running => keyOf(running) === keyOf(line)));
	return [...others, ...runs];
}

/** Without `bond-miimon`, an active-backup bond monitors no link, unless a policy of ifupdown2 or an option of the module sets it. */
function askAboutMonitoring({name, mode, stanza}: Interface, notes: Notes): void {
	const text = `Does ${name} monitor its links? That is assumed, but without \`bond-miimon\` it may never fail over. Add \`ip -details address\`, or that line.`;
	const isUnstated = mode === 'active-backup' && stanza !== null && !/miimon|ovs[-_]/.test(stanza);
	if (isUnstated && notes.questions.every(question => question.text !== text))
		ask(notes, text, {weight: 79, path: ['servers']});
}

function tellMissing(
	node: string,
	{name, from, addresses, kind, isUsed}: Interface & {isUsed: boolean},
	notes: Notes,
): void {
	const hint =
		kind === 'tunnel' ? 'Does the tunnel’s daemon run?' : 'Was a NIC renamed or removed?';
	const lost = addresses.length === 0 ? '' : `, so ${listed(addresses)} is missing`;
	const report = isUsed || lost !== '' ? noteSerious : noteMinor;
	report(notes, `${node}: \`${name}\` is configured but does not exist${lost}. ${hint}`, from);
}

function compare(
	node: string,
	{written, runs}: {written: Interface; runs: Interface},
	notes: Notes,
): void {
	const {name, from} = written;
	if (written.mtu !== null && runs.mtu !== null && written.mtu !== runs.mtu) {
		noteSerious(
			notes,
			`${node}: \`${name}\` runs with MTU ${runs.mtu}, its configuration says ${written.mtu}. The design has the MTU that runs.`,
			from,
		);
	}
	const absent = difference(written.ports, runs.ports);
	if (runs.kind === 'bond' && runs.ports.length > 0 && absent.length > 0) {
		noteSerious(
			notes,
			`${node}: \`${name}\` runs without ${listed(absent)}, which its configuration lists.`,
			from,
		);
	}
	const lost = difference(written.addresses, runs.addresses);
	if (lost.length > 0) {
		noteSerious(
			notes,
			`${node}: \`${name}\` is configured with ${listed(lost)} but has ` +
				`${runs.addresses.length === 0 ? 'no address' : listed(runs.addresses)}. The design has what runs.`,
			from,
		);
	}
}
