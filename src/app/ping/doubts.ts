/** Finds reasons to doubt that a run of `ping` was between the servers, and over the path, that it is taken for. */
import type {Network} from '../../model/network/network.types.ts';
import {memberIds, serversOf} from '../../model/network/queries/lookup.ts';
import type {PingRun} from '../../operations/pings/output/ping-run.types.ts';
import type {PingPlace} from '../../operations/pings/paths.ts';
import {pingTargetOf} from '../../operations/pings/runs.ts';
import {endNamed, endsWithin} from '../../operations/pings/servers.ts';

const LOOPBACK = /^(?:127\.[\d.]+|0\.0\.0\.0|::1|(?:ip6-)?localhost(?:\.localdomain)?)$/i;

/** The name under which systemd resolves the default gateway. */
const GATEWAY_NAME = '_gateway';

/** Says why a run stands for no pair of servers at all. */
export function whyNoPair(network: Network, run: PingRun): string | null {
	const to = endNamed(network, run.to)?.server;
	const isOwn =
		run.to.some(name => LOOPBACK.test(name) || run.from.includes(name)) ||
		(to !== undefined && to === endNamed(network, run.from)?.server);
	if (isOwn) return `${pingTargetOf(run)} is the sender itself`;
	return to === undefined && run.to.some(name => isGateway(network, name))
		? `${pingTargetOf(run)} is the gateway`
		: null;
}

const isGateway = (network: Network, name: string): boolean =>
	name === GATEWAY_NAME ||
	serversOf(network).some(({ports}) => ports.some(({gateway}) => gateway === name));

/** Returns where the design's addresses contradict the stated pair or path (`over`). These are no errors, since the owner may know better. */
export function doubtsOf(
	network: Network,
	{run, between, over: found}: PingPlace & {readonly run: PingRun},
	over: string | undefined,
): readonly string[] {
	const to = endNamed(network, run.to)?.server;
	const ends = endsWithin(network, run, between);
	if (to !== undefined && ends === null) {
		const from = endNamed(network, run.from)?.server;
		const sender = from === undefined ? '' : `from ${from.id} `;
		return [
			`By the design’s addresses, this ping went ${sender}to ${to.id}, and not between ${between[0]} and ${between[1]}.`,
		];
	}
	const [byAddress, byName] = [found, over].map(
		name => network.overlays.find(({id}) => id === name)?.id,
	);
	const address = ends?.to.address ?? null;
	return address === null || byName === undefined || byName === byAddress
		? []
		: [`By the design’s addresses, a ping to ${address} does not go through ${byName}.`];
}

/** Says if a Windows ping was taken for a node's only because no other server could have sent it. */
export function senderDoubts(
	network: Network,
	{run, between: [sender]}: PingPlace & {readonly run: PingRun},
): readonly string[] {
	const isNode = memberIds(network).some(id => id === sender);
	return run.program === 'windows' && run.from.length === 0 && isNode
		? [`This ping was sent from Windows, which the node ${sender} does not run.`]
		: [];
}

/** Says if the last row of an `mtr` is not known to be the target in its command, as when the rows below it were cut off. */
export function hopDoubts(network: Network, run: PingRun): readonly string[] {
	const {number, asked = null} = run.hop ?? {};
	if (asked === null || run.to.some(name => isNameOf(name, asked))) return [];
	const [reached, wanted] = [run.to, [asked]].map(names => endNamed(network, names)?.server);
	return reached !== undefined && (wanted ?? reached) === reached
		? []
		: [`mtr was asked for ${asked}, but its last row is hop ${number}, ${pingTargetOf(run)}.`];
}

/** Whether a hop's name is the target. mtr cuts long names off, and hosters name a server after its address, as in `static.3.0.1.10.clients.example.net`. */
function isNameOf(name: string, asked: string): boolean {
	const octets = /^[\d.]+$/.test(asked) ? asked.split('.') : [];
	const numbers = `.${name.match(/\d+/g)?.join('.')}.`;
	const hasOctets = [octets, octets.toReversed()].some(order =>
		numbers.includes(`.${order.join('.')}.`),
	);
	const isCutOff = name.length >= NAME_CHARACTERS_SHOWN && asked.startsWith(name);
	return name === asked || name.startsWith(`${asked}.`) || isCutOff || hasOctets;
}

/** A report without `--report-wide` shows at least this much of a name. */
const NAME_CHARACTERS_SHOWN = 20;
