/** Two Fibre Channel fabrics, each with a switch in every place and a port in every node and controller. */
import type {Answers} from './answers.types.ts';
import {trunkRoute} from './distance.ts';
import {draftMachines} from './machines.ts';
import type {DraftWiring} from './wiring.types.ts';

const RATE = '32Gbit';

export function withFibreChannel(wiring: DraftWiring, answers: Answers): DraftWiring {
	if (answers.protocol !== 'fc') {
		return wiring;
	}
	const {servers, switches = {}, cables = {}} = structuredClone(wiring);
	const users = draftMachines(answers).filter(({kind}) => kind === 'node' || kind === 'controller');
	for (const fabric of [1, 2]) {
		const fabricSwitches = new Set<string>();
		for (const {name} of users) {
			const {site, interfaces = {}} = servers[name] ?? {};
			const to = `${site === undefined ? '' : `${site}-`}fc-switch${fabric}`;
			fabricSwitches.add(to);
			switches[to] = site === undefined ? {} : {site};
			interfaces[`fc${fabric}`] = {kind: 'hba'};
			cables[`${name}-fc${fabric}`] = {ends: [`${name}.fc${fabric}`, to], rate: RATE};
		}
		if (fabricSwitches.size > 1) {
			cables[`fc-line${fabric}`] = {
				ends: [...fabricSwitches],
				length: trunkRoute(answers).length,
				rate: RATE,
			};
		}
	}
	return {...wiring, servers, switches, cables, forStorage: ['fc1', 'fc2']};
}
