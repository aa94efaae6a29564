/** How the servers route for each other, with FRR's timers. */
import {maxBy, uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import type {StackSpec} from '../../../model/design/design.types.ts';
import type {ImportedNode, LoopbackRouting} from '../cluster/cluster.types.ts';
import {findMeshRouters, type MeshRouter} from '../cluster/routing.ts';
import {ask, cite} from '../notes.ts';
import type {FrrInterface} from '../routing.types.ts';
import {noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import {inSeconds, recordOf, stated} from '../stated.ts';

type RoutingSpec = NonNullable<StackSpec['routing']>;

export function importRouting(nodes: readonly ImportedNode[], notes: Notes): RoutingSpec | null {
	const routers = findMeshRouters(nodes);
	const first = routers.find(({node}) => node.spoken !== undefined)?.node;
	if (first?.spoken === undefined) return null;
	const {protocol} = first.spoken;
	const from = first.spoken.from ?? first.facts.frr[0]?.from;
	if (routers.some(({node}) => node.spoken?.isGuessed === true)) {
		ask(
			notes,
			`How are the addresses on \`lo\` routed? \`${protocol}\` over the NICs without an address is assumed. Add /etc/frr/frr.conf of each server.`,
			{weight: 88, path: ['stack', 'routing'], failures: ['cable:*']},
		);
	} else if (from !== undefined) {
		cite(notes, ['stack', 'routing'], from);
		compareTimers(routers, notes);
	} else if (protocol !== 'static') {
		ask(
			notes,
			'How fast does FRR notice a silent neighbour? Its defaults are assumed. Add `/etc/frr/frr.conf` of each server to know.',
			{weight: 60, path: ['stack', 'routing']},
		);
	}
	const slowest = maxBy(
		routers.flatMap(({node}) => node.spoken?.timers ?? []),
		silenceSeconds,
	);
	return {
		protocol,
		over: uniq(routers.flatMap(({ports}) => ports)),
		addresses: recordOf(routers, ({node, address}) => [node.name, address]),
		...timersOf(protocol, slowest),
	};
}

/** How long a neighbour may be silent, with FRR's defaults. The design has the slowest timers of any NIC. */
const silenceSeconds = ({
	protocol,
	helloSeconds,
	helloMultiplier,
	deadSeconds,
}: FrrInterface): number =>
	protocol === 'openfabric' ? (helloSeconds ?? 3) * (helloMultiplier ?? 10) : (deadSeconds ?? 40);

function timersOf(
	protocol: LoopbackRouting['protocol'],
	timers: FrrInterface | undefined,
): Partial<RoutingSpec> {
	const {helloSeconds = null, helloMultiplier = null, deadSeconds = null} = timers ?? {};
	return stated({
		helloInterval: inSeconds(helloSeconds),
		helloMultiplier: protocol === 'openfabric' ? helloMultiplier : null,
		deadInterval: protocol === 'ospf' ? inSeconds(deadSeconds) : null,
	});
}

const timersText = ({helloInterval, helloMultiplier, deadInterval}: Partial<RoutingSpec>): string =>
	[
		...(helloInterval === undefined ? [] : [`hellos every ${helloInterval}`]),
		...(helloMultiplier === undefined ? [] : [`${helloMultiplier} may be missed`]),
		...(deadInterval === undefined ? [] : [`dead after ${deadInterval}`]),
	].join(', ') || 'defaults';

/** OSPF takes nobody for a neighbour whose timers differ (RFC 2328, 10.5); OpenFabric does, and notices later. */
function compareTimers(routers: readonly MeshRouter[], notes: Notes): void {
	const known = routers.flatMap(({node: {name, spoken}}) => {
		const nics = (spoken?.timers ?? []).map(nic => ({
			at: `${name}.${nic.name}`,
			text: timersText(timersOf(spoken?.protocol ?? 'static', nic)),
		}));
		return uniq(nics.map(({text}) => text)).length === 1 ? {at: name, text: nics[0]?.text} : nics;
	});
	if (uniq(known.map(({text}) => text)).length > 1) {
		const values = known.map(({at, text = ''}) => `${text} on ${at}`);
		const meaning = routers.some(({node}) => node.spoken?.protocol === 'ospf')
			? 'OSPF takes no neighbour whose timers differ.'
			: 'The design has the slowest.';
		noteSerious(notes, `FRR’s timers differ: ${listed(values, 8)}. ${meaning}`);
	}
}
