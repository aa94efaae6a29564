import {allOf, counted} from '../../../core/text.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {NameAnswer} from '../../../engines/interface/probe.types.ts';
import type {Network, ResolvedName} from '../../../model/network/network.types.ts';
import type {Check} from '../check.types.ts';
import {evidenceOfReadings, failed, forCluster, notApplicable, passed} from '../_outcome.ts';
import {listFaultFreeProbes} from '../_probes.ts';
import {lookupOf, memberIds} from '../../../model/network/queries/lookup.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {failsFor, about} from '../_costs.ts';
import {corosyncLinks, endsOfLinks} from '../_network.ts';
import {isProxmox} from '../_vendor-rules.ts';

const TEXT = {
	wrong: ({at, name, why, ringAddress}: WrongName, more: number) =>
		`On ${at}, ${name} ${why}; corosync uses ${ringAddress}.${more === 0 ? '' : ` ${counted(more, 'more name')} affected.`}`,
	loopback: ({at, address}: WrongName) =>
		`pve-cluster does not start on ${at}: its own name resolves to the loopback address ${address ?? ''}.`,
	map: ({at, name, ringAddress}: WrongName) =>
		`Map ${name} to an address of that node, such as ${ringAddress}, in /etc/hosts on ${at}.`,
};

/** A node's name that one server resolves to a wrong address. */
type WrongName = NameAnswer & {readonly ringAddress: string; readonly why: string};

export const resolvedNames: Check = {
	id: 'resolved-names',
	titles: {
		pass: 'Node names resolve to their own nodes',
		fail: 'Node names resolve to the wrong addresses',
	},
	category: 'configuration',
	source:
		'pve-docs, pvecm, Corosync Addresses: the nodelist holds addresses since Proxmox VE 5.1, and names before; ' +
		'pve-cluster does not start on a node whose name is a loopback address (pmxcfs.c, ' +
		'“Unable to resolve node name … to a non-loopback IP address”); ssh and migration go where the name leads.',
	gate: false,
	costs: network =>
		failsFor(wrongNames(network, network.names).map(({name, at}) => about`${name} at ${at}`)),
	judge: forCluster(({network, runs}, cluster) => {
		if (network.names.length === 0) {
			return notApplicable('The design does not say how node names resolve (`hosts`).');
		}
		const measured = listFaultFreeProbes(runs, 'names');
		const [last] = measured.slice(-1);
		const answers = last?.result.answers ?? network.names;
		const evidence = last === undefined ? 'static' : evidenceOfReadings(measured);
		const [wrong, ...others] = wrongNames(network, answers);
		const values = {members: cluster.members.length, wrong: others.length + 1};
		if (wrong === undefined) {
			return passed(
				`${allOf(values.members, 'node names')} resolve to a reachable address of their node.`,
				{...values, wrong: 0},
				evidence,
			);
		}
		const fatal = [wrong, ...others].find(name => stopsProxmox(network, name));
		const {name, at, address} = fatal ?? wrong;
		const words = fatal
			? {reason: TEXT.loopback(fatal), remedy: TEXT.map(fatal)}
			: {
					reason: TEXT.wrong(wrong, others.length),
					remedy:
						TEXT.map(wrong) +
						(ringFollowsNames(network)
							? ' Use addresses instead of names in the corosync nodelist.'
							: ''),
				};
		return {
			...failed(words, {...values, name, at, address: address ?? 'nothing'}, evidence),
			...(fatal && {gate: true}),
		};
	}),
};

/**
 * Whether a wrong name stops Proxmox VE (pmxcfs.c: “Unable to resolve node name … to a non-loopback IP address”). Other stacks
 * only use the wrong address.
 */
function stopsProxmox(network: Network, {at, name, address}: WrongName): boolean {
	return at === name && isProxmox(network) && isLoopback(address);
}

function isLoopback(address: string | null): boolean {
	return address !== null && /^(127\.|::1$)/.test(address);
}

/** Lists the names that do not resolve to their node. An address on any corosync link is accepted, and the advice names the first. */
function wrongNames(network: Network, answers: readonly NameAnswer[]): readonly WrongName[] {
	const members = memberIds(network);
	return members.flatMap(name => {
		const rings = ringAddresses(network, name);
		return members.flatMap(at => {
			const answer = answers.find(candidate => candidate.at === at && candidate.name === name);
			const address = answer?.address ?? null;
			return address !== null &&
				(rings.includes(address) || leadsToNode(network, {at, name, address}))
				? []
				: [
						{
							at,
							name,
							address,
							ringAddress: rings[0] ?? '',
							why: describeResolution(network, {name, address}),
						},
					];
		});
	});
}

/** Whether corosync's nodelist holds names, as it did in clusters that were created with corosync 2. */
const ringFollowsNames = ({cluster}: Network): boolean => cluster?.corosyncVersion === 2;

/** Whether a name may resolve to this other address of its node. SSH and migration follow the name, and are best kept off corosync's network. */
function leadsToNode(network: Network, {at, name, address}: ResolvedName): boolean {
	return (
		!ringFollowsNames(network) &&
		lookupOf(network).serverPorts.get(address)?.device === name &&
		(at === name || pathTo(network, {from: at, address}) !== null)
	);
}

function ringAddresses(network: Network, member: DeviceId): readonly string[] {
	return endsOfLinks(corosyncLinks(network)).flatMap(({device, address}) =>
		device === member ? address : [],
	);
}

function describeResolution(
	network: Network,
	{name, address}: {readonly name: DeviceId; readonly address: string | null},
): string {
	if (address === null) {
		return 'does not resolve';
	}
	if (isLoopback(address)) {
		return `resolves to the loopback address ${address}`;
	}
	const owner = lookupOf(network).serverPorts.get(address);
	if (owner === undefined) {
		return `resolves to ${address}, which no server has`;
	}
	return owner.device === name
		? `resolves to ${address} on its ${owner.port}${ringFollowsNames(network) ? '' : ', which is unreachable from there'}`
		: `resolves to ${address}, the address of ${owner.device}`;
}
