import {uniq} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {writtenDevices, entryOf, freeName} from '../../../model/edit/spec.ts';
import {addNetwork, editableLinks} from '../../../model/edit/switches.ts';
import type {InterfaceChoice} from '../../../model/network/interface-choice.ts';
import {linesOnNic} from '../../../model/network/queries/lines-on-nic.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {isRented, rentsFurtherNics} from '../../../model/network/queries/rented.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import {isProxmox} from '../../checks/_vendor-rules.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {siteOf} from './_cabling.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {hasKnet, switchToKnet} from '../corosync/_knet.ts';
import {type MovableStores, storesToMove} from '../traffic/_movable-stores.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {listEntries, setKeys} from '../_sections.ts';

/** What Proxmox VE's manual asks for Ceph (pveceph, Network). */
const STORAGE_RATE = {key: '10Gbit', text: '10 Gbit/s'} as const;

/**
 * Rents a private layer-2 network on a NIC of its own (vRack, RPN, a switch in the rack). If storage shares a network with corosync, storage
 * moves there, which relieves both. Otherwise it becomes corosync's first link.
 */
export const privateNetwork: RepairKind = (design, problem) => {
	const {spec, network} = design;
	const moved = storesToMove(design, problem);
	const servers = uniq([...memberIds(network), ...moved.servers]);
	if (!isRented(network, servers) || !canRentPrivateNetwork(design, servers)) {
		return [];
	}
	const hasPrivate = listEntries(spec.uplinks).some(([name, {to}]) => {
		const {preset, kind} = entryOf(spec.providers, to);
		return (kind ?? preset) !== 'routed' && !linesOnPublicNics(design).includes(name);
	});
	const order = {
		servers,
		hasPrivate,
		condition: linesOnPublicNics(design).length > 0 ? ', all in one rack' : '',
	};
	if (moved.stores.length > 0) {
		return [proposeForStorage(design, order, moved)];
	}
	return network.cluster === null || !isWantedByCorosync(problem, hasPrivate)
		? []
		: [proposeForCorosync(design, order)];
};

type Order = {
	readonly servers: readonly string[];
	/** Whether the servers have a private network on a NIC of its own already. */
	readonly hasPrivate: boolean;
	/** The end of the title that states the hoster's condition, such as `, all in one rack`. It is empty if there is none. */
	readonly condition: string;
};

/** Lists the lines that are only a VLAN on the public NIC, as Hetzner's vSwitch is. They fail with that NIC, and share its bandwidth. */
const linesOnPublicNics = ({network}: DesignAsWritten): readonly string[] =>
	network.cables.flatMap(cable => linesOnNic(network.devices, cable));

/** Hetzner sells a private switch only for servers in one rack, and between its locations only the vSwitch. */
function canRentPrivateNetwork(design: DesignAsWritten, servers: readonly string[]): boolean {
	const sites = uniq(servers.map(server => siteOf(design.spec, server)));
	const needsOneRack = linesOnPublicNics(design).length > 0;
	return rentsFurtherNics(design.spec, servers) && !(needsOneRack && sites.length > 1);
}

/** Whether a private network for corosync helps with this problem. A second one only helps against the loss of a provider's network. */
const isWantedByCorosync = ({cause, losses}: ProblemToRepair, hasPrivate: boolean): boolean =>
	cause !== 'storage-rate' &&
	cause !== 'ring-on-public-network' &&
	(!hasPrivate || losses.some(({id}) => isOfKind(id, 'provider')));

function proposeForStorage(
	{spec, network}: DesignAsWritten,
	{servers, hasPrivate, condition}: Order,
	{stores}: MovableStores,
): Repair {
	// Servers with a private and a public NIC get a second link for free, in a step of its own.
	const isSpareLink = !hasPrivate && hasKnet(spec) && network.cluster?.rings.length === 1;
	const users = [...stores.map(storeText), ...(isSpareLink ? ['corosync’s spare link'] : [])];
	const alternative =
		stores.includes('ceph') && isProxmox(network)
			? ' Or give up Ceph, and move its data to ZFS with replication.'
			: '';
	return {
		id: 'private-network:storage',
		title:
			`Rent ${hasPrivate ? 'another' : 'a'} private network of ${STORAGE_RATE.text} for ${joined(users)}, ` +
			`with a NIC of its own in each server${condition}.${alternative}`,
		change(draft) {
			const over = addPrivateNetwork(draft, servers, {rate: STORAGE_RATE.key});
			stores.forEach(store => setKeys(draft.stack[store], {over}));
			if (isSpareLink) {
				editableLinks(draft, network).push({over});
				switchToKnet(draft);
			}
		},
	};
}

function proposeForCorosync(
	{network}: DesignAsWritten,
	{servers, hasPrivate, condition}: Order,
): Repair {
	return {
		id: 'private-network',
		title: `Rent ${hasPrivate ? 'another' : 'a'} private network with a NIC of its own in each server${condition}, and let corosync prefer it.`,
		change(draft) {
			const over = addPrivateNetwork(draft, servers, {});
			const links = editableLinks(draft, network);
			// Without priorities, knet prefers the first link.
			links.splice(0, links.length, {over}, ...links.map(link => ({over: link.over})));
			switchToKnet(draft);
		},
	};
}

/** Returns the name of the new NIC. */
function addPrivateNetwork(
	draft: DesignSpec,
	servers: readonly string[],
	settings: {readonly rate?: string},
): InterfaceChoice {
	const name = freeName('private', writtenDevices(draft));
	const title = 'Private network between the servers';
	(draft.providers ??= {})[name] = {preset: 'switched', title};
	return addNetwork(draft, {servers, nic: 'priv', to: () => name, settings});
}
