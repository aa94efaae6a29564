/** A second array at another site, which mirrors the first synchronously. */
import type {DesignSpec} from '../design/design.types.ts';
import {moveInto, takenMachineNames, withControllersAsServers} from './arrays.ts';
import {setSupplies, suppliesOf} from './power.ts';
import {longestRoute} from './routes.ts';
import {addServer} from './servers.ts';
import {
	copyOf,
	endsFrom,
	entryOf,
	isSwitch,
	linesAt,
	nextName,
	refuseEdit,
	writtenNodes,
} from './spec.ts';
import {addNetwork} from './switches.ts';

type Place = {readonly site: string; readonly witness: string};

/** Adds a mirror array and returns its name. It is sized like the first array, and powered like the nodes of its site. */
export function addMirrorArray(spec: DesignSpec, name: string, {site, witness}: Place): string {
	const first = entryOf(spec.arrays, name);
	const partner = nextName(name, takenMachineNames(spec));
	const second = copyOf({...first, title: undefined, site, controllers: {}});
	const neighbour = writtenNodes(spec).find(node => spec.servers[node]?.site === site) ?? '';
	setSupplies(second, suppliesOf(entryOf(spec.servers, neighbour)));
	(spec.arrays ??= {})[partner] = second;
	const over = Object.keys(first.controllers).map((like, index) => {
		const [added, port] = withControllersAsServers(spec, () => {
			const copy = nextName(like, takenMachineNames(spec));
			addServer(spec, like, copy);
			const settings = moveToSite(spec, copy, site);
			return [copy, addNetwork(spec, {servers: [like, copy], nic: `sync${index + 1}`, settings})];
		});
		moveInto(spec, entryOf(spec.arrays, partner), added);
		return port;
	});
	first.mirror = {with: partner, over, witness};
	return partner;
}

/**
 * Plugs each cable of a controller into the switch at the other end of the line between the sites.
 * Returns the rate and route of a sync link, which is as fast as the controller's ports and as long as the longest such line.
 */
function moveToSite(spec: DesignSpec, controller: string, site: string) {
	const isAtSite = (end: string): boolean => spec.switches?.[end]?.site === site;
	const cables = linesAt(spec, controller);
	const lines = cables.map(cable => {
		const [controllerEnd, old] = endsFrom(cable, controller);
		const line =
			linesAt(spec, old).find(candidate => {
				const [, far] = endsFrom(candidate, old);
				return isSwitch(spec, far) && isAtSite(far) !== isAtSite(old);
			}) ?? refuseEdit(`No line leads from \`${old}\` to a switch at ${site}.`);
		entryOf(spec.cables, cable.name).ends = [controllerEnd, endsFrom(line, old)[1]];
		return entryOf(spec.cables, line.name);
	});
	return {rate: cables[0]?.settings['rate'], ...longestRoute(lines)};
}
