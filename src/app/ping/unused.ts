/** Says when a ping between two sites changes nothing for corosync, and with which options it would. */
import {pingOn} from '../../model/network/delays/pinged.ts';
import type {Network} from '../../model/network/network.types.ts';
import {overlaysOn} from '../../model/network/queries/figures.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import type {Path} from '../../model/network/queries/path.types.ts';
import {ringPath} from '../../model/network/queries/reach.ts';
import type {PingPlace} from '../../operations/pings/paths.ts';

export function unusedNotes(network: Network, {between}: PingPlace): readonly string[] {
	const ping = network.delays.pings.findLast(
		candidate => String(candidate.between) === String(between),
	);
	if (ping?.isOfSites !== true || ping.ends[0] === ping.ends[1]) {
		return [];
	}
	const paths = (network.cluster?.rings ?? []).flatMap(({addresses}) => {
		const [froms = [], tos = []] = ping.ends.map(site =>
			addresses.filter(({device}) => deviceOf(network, device).site === site),
		);
		return froms.flatMap(from => tos.flatMap(to => ringPath(network, {from, to}) ?? []));
	});
	const [first] = paths;
	if (first === undefined || paths.some(path => isPinged(network, path))) {
		return [];
	}
	const over = overlaysOn(network, first)[0]?.id ?? first.fromPort.port;
	return [
		'This ping did not take corosync’s path, so the answer on latency does not use it. ' +
			`If it stands for that path, add it with \`--between ${ping.ends.join(' ')} --over ${over}\`.`,
	];
}

const isPinged = (network: Network, path: Path): boolean =>
	pingOn(network, path) !== undefined ||
	path.steps.some(step => step.kind === 'tunnel' && isPinged(network, step.path));
