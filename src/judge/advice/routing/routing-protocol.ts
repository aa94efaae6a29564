import type {RepairKind} from '../_change.ts';
import {setKeys} from '../_sections.ts';

/** Proposes dynamic routing with short timers. Static routes never fail over, and FRR's defaults take 30 to 40 s to notice a silent cable. */
export const routingProtocol: RepairKind = ({spec: {stack}}, {cause}) => {
	const {routing} = stack;
	if (cause === 'repaired-cable-used') {
		return [
			{
				id: 'routing-protocol:multiplier',
				title: 'Set OpenFabric’s `hello-multiplier` to 3.',
				change: draft => setKeys(draft.stack.routing, {helloMultiplier: 3}),
			},
		];
	}
	if (routing === undefined || (routing.protocol !== 'static' && routing.helloInterval === '1s')) {
		return [];
	}
	const protocol = routing.protocol === 'ospf' ? 'ospf' : 'openfabric';
	const timers = protocol === 'ospf' ? {deadInterval: '4s'} : {helloMultiplier: 3};
	return [
		{
			id: 'routing-protocol',
			title:
				routing.protocol === 'static'
					? 'Route the mesh with OpenFabric (FRR) instead of static routes, with a hello every second.'
					: `Let ${protocol === 'ospf' ? 'OSPF' : 'OpenFabric'} send a hello every second.`,
			change: draft => setKeys(draft.stack.routing, {protocol, helloInterval: '1s', ...timers}),
		},
	];
};
