import type {DesignSpec} from '../design/design.types.ts';
import {routedAddress} from '../design/edit/addresses.ts';
import {writeLine} from '../design/edit/cables.ts';
import {addArbiterLike, useQdevice} from '../design/edit/servers.ts';
import {devicesOf, freeName} from '../design/edit/spec.ts';
import type {Change, DesignAsWritten} from './_change.ts';
import {canCopyNode} from './_new-node.ts';
import type {Purchase} from './_purchase.ts';
import {losesMajority} from './_votes.ts';
import {qdeviceWitness} from './_witness.ts';

/** The arbiter's machine, and where it stands in words. */
type Place = {
	readonly add: (draft: DesignSpec) => void;
	readonly where: string;
	readonly purchase: Purchase;
};

/** An even number of votes gets one more, from a machine that runs neither corosync nor guests. */
export const quorumDevice: Change = {
	id: 'quorum-device',
	propose(design, problem) {
		const {spec, network} = design;
		const members = network.cluster?.members ?? [];
		const votes = members.reduce((sum, member) => sum + member.votes, 0);
		const name = freeName('arbiter', devicesOf(spec));
		const isEven = members.length > 0 && network.cluster?.qdevice === null && votes % 2 === 0;
		const place =
			isEven && !losesMajority(design, problem)
				? (atPlaceOfItsOwn(design, name) ?? besideMembers(design, name))
				: null;
		if (place === null) {
			return [];
		}
		return [
			{
				id: 'quorum-device',
				title: `Add a quorum device on ${name}, ${place.where}.`,
				costs:
					'A small machine, such as a Raspberry Pi, that runs qnetd; it needs no fast network.',
				purchase: place.purchase,
				monthlyEur: null,
				weakens:
					'For 2.6 to 4 s after a partition (measured), both sides can hold its vote; fence nodes before services move.',
				change: draft => {
					place.add(draft);
					useQdevice(draft, name);
				},
			},
		];
	},
};

/** Best where no member stands: over a provider's network that routes every member there. */
function atPlaceOfItsOwn({spec, network}: DesignAsWritten, name: string): Place | null {
	const members = (network.cluster?.members ?? []).map(({device}) => device);
	const routed = Object.values(spec.uplinks ?? {}).filter(({from}) => {
		const [server = '', port = ''] = from.split('.');
		return Object.entries(spec.servers[server]?.interfaces ?? {}).some(
			([id, {gateway, ports = []}]) => gateway !== undefined && [id, ...ports].includes(port),
		);
	});
	const provider = Object.keys(spec.providers ?? {}).find(id =>
		members.every(member =>
			routed.some(({from, to}) => to === id && from.startsWith(`${member}.`)),
		),
	);
	if (provider === undefined) {
		return null;
	}
	const site = freeName('arbiter-site', Object.keys(spec.sites ?? {}));
	return {
		where: 'at a site of its own',
		purchase: {smallMachines: 1, sites: 1},
		add(draft) {
			(draft.sites ??= {})[site] = {title: 'Site of the QDevice'};
			draft.servers[name] = {site, role: 'arbiter', interfaces: {eth0: routedAddress(draft)}};
			writeLine(draft, {ends: [`${name}.eth0`, provider], settings: {}});
		},
	};
}

/** Where the members reach nothing else: on their own switches, or in their tunnels. */
function besideMembers(design: DesignAsWritten, name: string): Place | null {
	const witness = qdeviceWitness(design);
	if (witness !== null) {
		return {...witness, add: draft => witness.add(draft, name, 'arbiter')};
	}
	const template = design.network.cluster?.members.at(-1)?.device ?? '';
	return canCopyNode(design.spec, template)
		? {
				where: `wired like ${template}`,
				purchase: {smallMachines: 1},
				add: draft => addArbiterLike(draft, template, name),
			}
		: null;
}
