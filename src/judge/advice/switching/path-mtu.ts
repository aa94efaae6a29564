import {uniq} from 'es-toolkit/array';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {pathFigures} from '../../../model/network/queries/figures.ts';
import {lookupOf, portOf} from '../../../model/network/queries/lookup.ts';
import {carriedBytesMax} from '../../../model/overlays/index.ts';
import {storagePaths, storageDetours} from '../../../model/workload/storage-paths.ts';
import {nicsBeneath, isSwitch} from '../cabling/_cabling.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {cablesOn, lineNamed} from '../cabling/_lines.ts';
import {withControllers} from '../cabling/_machines.ts';
import {portsText} from '../_names.ts';
import {changeKey, formatNamesBriefly} from '../_repair.ts';
import {findInterface, setKeys} from '../_sections.ts';

/** Repairs storage paths that drop large packets, by raising the path's MTU or lowering the senders'. */
export const pathMtuRepair: RepairKind = withControllers(design => {
	const narrowPaths = findNarrowPaths(design.network);
	return [
		...withoutJumboFrames(design),
		...(narrowPaths.length === 0
			? []
			: [...raise(design, narrowPaths), lower(design, narrowPaths)]),
	];
});

/** Lowers the MTU of each tunnel whose software carries less. */
const withoutJumboFrames = ({network}: DesignAsWritten): readonly Repair[] =>
	network.overlays
		.filter(overlay => carriedBytesMax(overlay) < overlay.innerMtuBytes)
		.map(({id}) => ({
			id: `path-mtu:tunnel:${id}`,
			title: `Lower the MTU of ${id} to 1500.`,
			change: changeKey(['overlays', id, 'mtu'], 1500),
		}));

type NarrowPaths = ReturnType<typeof findNarrowPaths>;

function findNarrowPaths(network: Network) {
	return [...storagePaths(network), ...storageDetours(network)]
		.map(way => ({
			...way,
			sentBytes: Math.min(portOf(network, way.from).mtuBytes, portOf(network, way.to).mtuBytes),
			passesBytes: pathFigures(network, way.path).mtuBytes,
		}))
		.filter(({sentBytes, passesBytes}) => passesBytes < sentBytes);
}

/** Raises the MTU of the paths, if they use only the owner's switches and cables. */
function raise({spec, network}: DesignAsWritten, narrowPaths: NarrowPaths): readonly Repair[] {
	const mtu = narrowPaths.reduce((most, {sentBytes}) => Math.max(most, sentBytes), 0);
	const crossed = cablesOn(
		network,
		narrowPaths.map(({path}) => path),
	);
	const switches = uniq(crossed.flatMap(({a, b}) => [a.device, b.device])).filter(
		name => isSwitch(spec, name) && (spec.switches?.[name]?.mtu ?? 1500) < mtu,
	);
	const cables = crossed.map(({id}) => id).filter(id => (lineNamed(spec, id).mtu ?? mtu) < mtu);
	const isOwnersHardware =
		crossed.every(({kind}) => kind === 'cable') &&
		narrowPaths.every(({path}) => path.steps.every(({kind}) => kind === 'cable'));
	const change = (draft: DesignSpec): void => {
		[
			...switches.map(name => draft.switches?.[name] ?? {}),
			...cables.map(id => lineNamed(draft, id)),
		].forEach(part => Object.assign(part, {mtu}));
	};
	const title = `Raise the MTU of ${formatNamesBriefly([...switches, ...cables])} to ${mtu}.`;
	return isOwnersHardware && switches.length + cables.length > 0
		? [{id: 'path-mtu:raise', title, change}]
		: [];
}

function lower({network}: DesignAsWritten, narrowPaths: NarrowPaths): Repair {
	const mtu = narrowPaths.reduce((least, {passesBytes}) => Math.min(least, passesBytes), Infinity);
	const titles = new Set(narrowPaths.map(({title}) => title));
	const all = storagePaths(network).filter(({title}) => titles.has(title));
	const ends: readonly PortRef[] = uniq(all.flatMap(({from, to}) => [from, to]));
	const ports = ends.map(({device, port}) => ({server: device, nic: port}));
	return {
		id: 'path-mtu:lower',
		title: `Lower the MTU of ${portsText(network, ports)} to ${mtu}.`,
		weakens: 'Smaller packets take more processor time for the same throughput.',
		change(draft) {
			for (const end of ends) {
				const {overlay = null, over = null} =
					lookupOf(network).ports.get(`${end.device}.${end.port}`) ?? {};
				const lowered = over?.kind === 'bond' ? [end, ...nicsBeneath(network, end)] : [end];
				const parts =
					overlay === null
						? lowered.map(({device, port}) => findInterface(draft, device, port))
						: [draft.overlays?.[overlay]];
				parts.forEach(part => setKeys(part, {mtu}));
			}
		},
	};
}
