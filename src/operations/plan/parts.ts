/** The parts that people stop, found by their names in the design. */
import {uniqBy} from 'es-toolkit/array';
import {joined} from '../../core/text.ts';
import {usage} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import {suggest} from '../../core/nearest.ts';
import {shortened} from '../../core/visible.ts';
import {nameInId} from '../../model/network/failure-ids.ts';
import {chassisName} from '../../model/design/arrays.ts';
import type {FailureDomain, Network} from '../../model/network/network.types.ts';
import {combineFailures} from '../../outcome/catalogue/combine.ts';
import type {Failure} from '../../outcome/catalogue/failure.types.ts';
import {findFailure, tableFailuresOf} from '../../outcome/catalogue/failures.ts';
import {failureFrom} from '../../outcome/catalogue/small-parts.ts';
import {stepsOfDomain} from '../../outcome/catalogue/steps.ts';
import {portKey} from '../../model/network/queries/lookup.ts';
import type {Removal} from '../../model/network/queries/removal.ts';
import {removalOfDamage} from '../../outcome/forecast/damage.ts';

export const formatPartNames = (parts: readonly Failure[]): string => joined(parts.map(nameInId));

export const isServer = ({kind}: Failure): boolean => kind === 'server' || kind === 'arbiter';

/**
 * Takes `node2`, `server:node2`, `node:node2`, or a NIC such as `node2.eth0` for its cable.
 *
 * @throws RingproofError (64) for a name that the design lacks, or has twice
 */
export function findPart(network: Network, name: string): Failure {
	const id = name.replace(/^(node|arbiter):/, 'server:').replace(/^power:/, 'shared-risk:');
	const domains = network.failureDomains.filter(({kind}) => kind !== 'overlay');
	const chassis = `shared-risk:${chassisName(name.replace(/^array:/, ''))}`;
	const found = domains.filter(
		domain => [id, chassis].includes(domain.id) || nameInId(domain) === id,
	);
	const [domain, ...others] = found.length > 0 ? found : cableAt(network, name);
	if (domain === undefined) {
		throw usage(
			'unknown-name',
			`The design "${network.name}" has no server, switch, cable, power feed or site "${shortened(name)}".`,
			suggest(name, domains.map(nameInId), 'Valid'),
		);
	}
	if (others.length > 0) {
		const ids = found.map(candidate => `\`${candidate.id}\``);
		throw usage(
			'ambiguous-name',
			`Several parts of the design are called "${name}".`,
			`Write ${joined(ids, 'or')}.`,
		);
	}
	return partOf(network, domain);
}

export const serverPart = (network: Network, server: DeviceId): Failure =>
	findPart(network, `server:${server}`);

function cableAt({cables, failureDomains}: Network, nic: string): readonly FailureDomain[] {
	const cable = cables.find(({a, b}) => [a, b].some(end => portKey(end) === nic));
	return failureDomains.filter(({id}) => cable !== undefined && id === `${cable.kind}:${cable.id}`);
}

/** Returns a part as a failure. The catalogue of failures leaves out virtual parts and those that nothing depends on, so it builds those itself. */
function partOf(network: Network, domain: FailureDomain): Failure {
	const {id, kind, title, devices, cables} = domain;
	return (
		findFailure(network, id) ??
		failureFrom({
			id,
			kind: kind === 'cable' ? 'cable' : 'server',
			title,
			damage: {devices, cables},
			steps: stepsOfDomain(network, domain),
		})
	);
}

const NOTHING = failureFrom({id: 'nothing', kind: 'combination', title: '', damage: {}, steps: []});

/** Combines any number of parts into one failure. */
export function combineParts(network: Network, [first, ...others]: readonly Failure[]): Failure {
	if (first === undefined) {
		return NOTHING;
	}
	return others.length === 0 ? first : combineFailures(network, first, others);
}

export const uniqueParts = (parts: readonly Failure[]): readonly Failure[] =>
	uniqBy(parts, ({id}) => id);

export const includesPart = (parts: readonly Failure[], {id}: Failure): boolean =>
	parts.some(part => part.id === id);

export const isLostWith = (parts: readonly Failure[], device: DeviceId): boolean =>
	parts.some(({dead}) => dead.has(device));

/** The network's devices and cables that are missing without these parts. */
export const removalOf = (network: Network, parts: readonly Failure[]): Removal =>
	removalOfDamage([combineParts(network, parts).damage]);

/** The failures of the impact table, apart from these parts. */
export const otherFailures = (network: Network, parts: readonly Failure[]): readonly Failure[] =>
	tableFailuresOf(network).filter(failure => !includesPart(parts, failure));
