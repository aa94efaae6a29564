import {uniq} from 'es-toolkit/array';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import {proxmoxVersion} from '../../../model/network/queries/release.ts';
import {NOTHING_REMOVED} from '../../../model/network/queries/removal.ts';
import {isCable, isTunnel, lanesOf} from '../../../model/workload/traffic/channels.ts';
import {flowsOf} from '../../../model/workload/traffic/flows.ts';
import {listLongestJobs} from '../../../model/workload/traffic/jobs.ts';
import {LIMIT_FIELDS, formatRateLimit} from '../../../model/workload/traffic/limit-text.ts';
import {
	type RepairKind,
	listWrittenNetworks,
	type DesignAsWritten,
	type Repair,
} from '../_change.ts';
import {proposeTrafficMove} from './_move-traffic.ts';
import {changeKey} from '../_repair.ts';
import {proposeFasterCables} from '../cabling/_upgrade.ts';

type Kind = 'backup' | 'replication';

const SPEEDS_GBIT = [1, 2.5, 10, 25, 100];
/** The spare speed that leaves a pause between two runs of a job. */
const MARGIN = 1.25;

/** Speeds up a backup or replication that takes longer than its interval, with a higher limit, another network or faster cables. */
export const fasterJobs: RepairKind = design =>
	listLongestJobs(design.network).flatMap(({kind, bottleneck, repeat}) => {
		// No network shortens the time that jobs take besides sending.
		const idleMs = repeat?.idle?.durationMs ?? 0;
		if (
			(kind !== 'backup' && kind !== 'replication') ||
			!repeat ||
			repeat.durationMs <= repeat.everyMs ||
			idleMs >= repeat.everyMs
		) {
			return [];
		}
		const factor = (MARGIN * (repeat.durationMs - idleMs)) / (repeat.everyMs - idleMs);
		// Without a bottleneck, the job's own limit is what slows it.
		if (bottleneck === null) {
			return [higherLimit(design, kind, factor)];
		}
		const neededBps = factor * (bottleneck.rateBps ?? Infinity);
		return [...otherNetworks(design, kind), ...fasterCables(design, kind, neededBps)];
	});

function higherLimit({network}: DesignAsWritten, kind: Kind, factor: number): Repair {
	const megabits = Number(((factor * (network.traffic[kind]?.limitBps ?? 0)) / 1e6).toPrecision(2));
	const inBits = `${megabits} Mbit/s`;
	const limit =
		proxmoxVersion(network) === 0 ? inBits : `${formatRateLimit(kind, megabits * 1e6)} (${inBits})`;
	return {
		id: `faster-jobs:${kind}:limit`,
		title: `Raise the limit of ${LIMIT_FIELDS[kind].what} to ${limit}.`,
		change: changeKey(['traffic', kind, 'limit'], `${megabits}Mbit`),
	};
}

function otherNetworks(design: DesignAsWritten, kind: Kind): readonly Repair[] {
	const [server] = design.network.traffic.backup?.ends ?? [];
	const receivers = kind === 'backup' && server !== undefined ? [server.device] : undefined;
	return listWrittenNetworks(design, receivers).map(({name, over}) =>
		proposeTrafficMove(design, {id: `faster-jobs:${kind}:${name}`, kind, over}),
	);
}

function fasterCables(design: DesignAsWritten, kind: Kind, neededBps: number): readonly Repair[] {
	const {network} = design;
	const flows = flowsOf(network).filter(flow => flow.kind === kind);
	const channels = lanesOf(network, NOTHING_REMOVED).flatMap(lane =>
		flows.flatMap(flow => lane(flow)?.channels ?? []),
	);
	const gbit = SPEEDS_GBIT.find(speed => speed * 1e9 >= neededBps);
	const isTunnelTooSlow = channels.filter(isTunnel).some(({rateBps}) => rateBps < neededBps);
	if (gbit === undefined || isTunnelTooSlow) {
		return [];
	}
	const slow = uniq(
		channels
			.filter(isCable)
			.filter(({rateBps}) => (rateBps ?? Infinity) < gbit * 1e9)
			.map(channel => channel.cable),
	);
	const id = `faster-jobs:${kind}:${gbit}Gbit`;
	return [proposeFasterCables({id, slow: slow.map(cable => cableOf(network, cable)), gbit})];
}
