/**
 * Imports the LACP rate of the switch behind a fast bond. Each end's timeout follows its own rate (pve-docs, pvecm,
 * Corosync Over Bonds).
 */
import {uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import type {InterfaceSpec, ServerSpec} from '../../../model/design/design.types.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import type {Interface} from '../facts.types.ts';
import {slowestRate} from '../formats/bonding.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {ask} from '../notes.ts';

/** Returns the switch's rate as the running bond shows it. A node without files is assumed to be like the others. */
export function switchRateOf(
	bond: Interface,
	node: ImportedNode,
	nodes: readonly ImportedNode[],
): 'slow' | 'fast' | null {
	if (bond.lacpRate !== 'fast') return null;
	const states = (node.isAssumed ? nodes : [node]).flatMap(({facts}) => facts.lacp);
	return slowestRate(
		states.flatMap(state => (state.bond === bond.name ? (state.switchRate ?? []) : [])),
	);
}

export function askAboutSwitchRates(servers: Record<string, ServerSpec>, notes: Notes): void {
	const open = Object.entries(servers).flatMap(([server, {interfaces}]) =>
		Object.entries(interfaces)
			.filter(([, spec]) => isFastLacp(spec) && spec.switchLacpRate === undefined)
			.map(([bond]) => ({server, bond})),
	);
	const [first] = open;
	if (first !== undefined) {
		ask(
			notes,
			`Are the switch ports of ${listed(uniq(open.map(({bond}) => bond)))} set to the fast LACP rate too? ` +
				'That is assumed; a slow switch sends into a dead link for 90 s. ' +
				`Add \`ip -details address\`, or write \`switchLacpRate\`.`,
			{weight: 55, path: ['servers', first.server, 'interfaces', first.bond]},
		);
	}
}

const isFastLacp = ({mode, lacpRate}: InterfaceSpec): boolean =>
	lacpRate === 'fast' && (mode === '802.3ad' || mode === 'balance-tcp');
