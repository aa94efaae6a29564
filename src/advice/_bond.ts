/** A second NIC beside a server's only one, and a bond of both. */
import type {DesignSpec, InterfaceSpec, ServerSpec} from '../design/design.types.ts';
import {makeBond} from '../design/edit/bonds.ts';
import {addCableLike, spareNics} from '../design/edit/cables.ts';
import {nextName} from '../design/edit/spec.ts';
import {type Lead, leadsAt} from './_cabling.ts';
import {overWith, rewriteOvers} from './_over.ts';

/** `to`: a switch, or the NIC of another server that gets a second one too. */
export type SecondLeg = {readonly server: string; readonly card: string; readonly to: string};

export function addLegs(draft: DesignSpec, legs: readonly SecondLeg[]): void {
	// The same name on every server, so that `over` can stay one word.
	const taken = new Set(
		Object.values(draft.servers).flatMap(({interfaces}) => Object.keys(interfaces)),
	);
	const names = new Map<string, string>();
	const nameFor = (card: string, like: string): string => {
		const name =
			names.get(`${card} ${like}`) ?? (taken.has(like) ? nextName(like, [...taken]) : like);
		names.set(`${card} ${like}`, name);
		taken.add(name);
		return name;
	};
	const bonds = new Map<string, string>();
	for (const {server, card, to} of legs) {
		const machine = draft.servers[server];
		const [lead] = leadsAt(draft, `${server}.${card}`);
		if (machine === undefined || lead === undefined || moveLeg(draft, {server, card, to})) {
			continue;
		}
		const [spare] = to.includes('.') ? [] : spareNics(draft, server);
		const second = spare ?? nameFor(card, card);
		const {mtu} = machine.interfaces[card] ?? {};
		machine.interfaces[second] = mtu === undefined ? {} : {mtu};
		const bond = bondOf(machine, card);
		if (bond === undefined) {
			const name = nameFor(card, 'bond0');
			makeBond(machine, {bond: name, nic: card, second, mode: 'active-backup'});
			bonds.set(`${server}.${card}`, name);
		} else {
			bond.ports?.push(second);
		}
		const far = to.replace(/(?<=\.).*/, peer => nameFor(peer, peer));
		if (leadsAt(draft, `${server}.${second}`).length === 0) {
			addCableLike(draft, [`${server}.${second}`, far], lead.cable);
		}
	}
	rewriteOvers(draft, (over, users) =>
		overWith(over, users, (server, port) => bonds.get(`${server}.${port ?? ''}`) ?? port),
	);
}

export function bondOf({interfaces}: ServerSpec, card: string): InterfaceSpec | undefined {
	return Object.values(interfaces).find(
		({kind, ports}) => kind === 'bond' && ports?.includes(card) === true,
	);
}

/** Where a bond has several cables and none to the target switch, half of them are plugged in there. */
export function cablesToMove(spec: DesignSpec, {server, card, to}: SecondLeg): readonly Lead[] {
	const machine = spec.servers[server];
	const cards = (machine && bondOf(machine, card)?.ports) ?? [];
	const leads = cards.flatMap(one => leadsAt(spec, `${server}.${one}`));
	return to.includes('.') || leads.some(({far}) => far === to)
		? []
		: leads.slice(Math.ceil(leads.length / 2));
}

function moveLeg(draft: DesignSpec, leg: SecondLeg): boolean {
	const moved = cablesToMove(draft, leg);
	for (const {cable, far} of moved) {
		cable.ends = cable.ends.map(end => (end === far ? leg.to : end));
	}
	return moved.length > 0;
}
