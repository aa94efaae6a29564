/** Finds the ping that measures a path, and the options under which `ringproof ping` takes it for that path. */
import {formatCommand} from '../../../core/design-commands.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {settlingPing} from '../../design/schema/pings.ts';
import type {Network} from '../network.types.ts';
import {deviceOf} from '../queries/lookup.ts';
import {pathTo} from '../queries/path.ts';
import type {Path} from '../queries/path.types.ts';
import {crossingsOn, hopsOf} from './crossings.ts';
import {makeUpOf, pingOn} from './pinged.ts';

export type PingedEnds = {
	readonly from: {readonly device: DeviceId};
	readonly to: {readonly device: DeviceId; readonly address: string};
	readonly path: Path;
};

export type SettlingPing = {
	readonly on: DeviceId;
	readonly command: string;
	/** The command that reads its output. */
	readonly reader: string;
};

/** Returns `null` if no ping takes the path: it carries no IP, or is used only after a failure. */
export function settlingPingOf(
	network: Network,
	{from, to, path}: PingedEnds,
): SettlingPing | null {
	const taken = pathTo(network, {from: from.device, address: to.address});
	const cablesOf = (candidate: Path): string =>
		hopsOf(network, candidate)
			.map(({cable}) => cable.id)
			.join(' ');
	const isIp = addressesOf(network, to.device).includes(to.address);
	if (!isIp || taken === null || cablesOf(taken) !== cablesOf(path)) return null;
	const site = siteStoodFor(network, from.device, taken);
	const between = site === null ? `${from.device} ${to.device}` : `${site} ${site}`;
	return {
		on: from.device,
		command: settlingPing(to.address),
		reader: `${formatCommand('ping', network)} --between ${between} --over ${overOf(taken)}`,
	};
}

const addressesOf = (network: Network, device: DeviceId): readonly string[] =>
	deviceOf(network, device).ports.flatMap(({addresses}) => addresses.map(({address}) => address));

const overOf = ({steps, fromPort}: Path): string =>
	steps.find(step => step.kind === 'tunnel')?.overlay ?? fromPort.port;

/** Returns the site that one ping can stand for, or `null`. The path has to stay in it, and be made like the sender's paths to its other servers. */
function siteStoodFor(network: Network, from: DeviceId, path: Path): string | null {
	const {site} = deviceOf(network, from);
	const isWithin = hopsOf(network, path).every(({to}) => (to.site ?? site) === site);
	const target = deviceOf(network, path.devices.at(-1) ?? from);
	const leavesSite = crossingsOn(network, path).some(({carrier}) => carrier === 'cable');
	const isServersName = network.devices.some(({id}) => String(id) === site);
	if (site === null || target.site !== site || !isWithin || leavesSite || isServersName)
		return null;
	// A pair's own ping goes before that of its site, so only another of that pair replaces it.
	if (pingOn(network, path)?.between.includes(from) === true) return null;
	const paths = network.devices
		.filter(device => device.kind === 'server' && device.site === site && device.id !== from)
		.flatMap(({id}) => addressesOf(network, id))
		.flatMap(address => pathTo(network, {from, address}) ?? [])
		.filter(candidate => overOf(candidate) === overOf(path));
	return paths.every(candidate => makeUpOf(network, candidate) === makeUpOf(network, path))
		? site
		: null;
}
