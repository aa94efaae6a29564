import {uniq} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import {siteOf} from '../../../model/edit/routes.ts';
import {copyOf} from '../../../model/edit/spec.ts';
import {MEDIUM_DELAYS} from '../../../model/network/delays/table.ts';
import type {Cable, Impairment} from '../../../model/network/network.types.ts';

import {slowMediumOf} from '../../checks/latency/_distance-advice.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {cablesOn, lineNamed, pathsFor, withSiblings} from './_lines.ts';

import {formatNamesBriefly} from '../_repair.ts';
import {proposeFasterCables} from './_upgrade.ts';
import {writtenRateBps} from '../_sections.ts';

const STORAGE_RATE_BPS = 10e9;

/** Replaces lines that lose packets, jitter or have too low a rate, and radios or power lines. No purchase shortens a distance. */
export const betterLines: RepairKind = (design, {cause}) => {
	const {network} = design;
	const cables = withSiblings(network, cablesOn(network, pathsFor(network, cause)));
	const cablesWhere = (isBad: (impairment: Impairment) => boolean) =>
		cables.filter(({impairment}) => isBad(impairment.aToB) || isBad(impairment.bToA));
	const lossy = proposeReplacement(
		cablesWhere(
			({lossRatio, burstLoss, corruptRatio}) => lossRatio + corruptRatio > 0 || burstLoss !== null,
		),
		{
			id: 'loss',
			title: names => `Repair or replace ${names}, where packets are lost.`,
			keys: line => ({...NO_LOSS, loss: '0%', reverse: reverseWith(line, NO_LOSS)}),
		},
	);
	if (cause.endsWith('-loss')) {
		return lossy;
	}
	if (cause === 'storage-rate') {
		return [...proposeEthernet(design, cables), ...proposeFasterLines(design, cables)];
	}
	if (cause === 'ring-under-load') {
		return proposeEthernet(design, cables);
	}
	const withoutJitter = proposeReplacement(
		cablesWhere(({jitterMs}) => jitterMs > 0).filter(cable => !isProvidersLine(design, cable)),
		{
			id: 'jitter',
			title: names => `Replace ${names} by dedicated lines without jitter.`,
			keys: () => ({jitter: '0ms'}),
		},
	);
	return [
		...(cause === 'figures-after-failure' ? lossy : []),
		...proposeEthernet(design, cables),
		...withoutJitter,
	];
};

const NO_LOSS = {loss: undefined, burstLoss: undefined, corrupt: undefined};
const NO_DELAY = {oneWayDelay: undefined, jitter: undefined};

/** Returns a line's `reverse` with these keys changed, or `undefined` if nothing is left of it. */
function reverseWith({reverse}: Line, keys: object): object | undefined {
	const changed = copyOf({...reverse, ...keys});
	return Object.keys(changed).length === 0 ? undefined : changed;
}

const isProvidersLine = ({spec}: DesignAsWritten, {kind, a, b}: Cable): boolean =>
	kind === 'uplink' || siteOf(spec, a.device) !== siteOf(spec, b.device);

/** Replaces radios and power lines with Ethernet. A line between two sites that states its delay is left alone, since that may be their distance. */
function proposeEthernet(design: DesignAsWritten, cables: readonly Cable[]): readonly Repair[] {
	const {spec, network} = design;
	const slowMedia = cables
		.filter(cable => slowMediumOf(network, cable) !== undefined)
		.filter(
			cable =>
				!isProvidersLine(design, cable) || lineNamed(spec, cable.id).oneWayDelay === undefined,
		);
	const media = uniq(slowMedia.flatMap(cable => slowMediumOf(network, cable) ?? []));
	const titles = joined(media.map(medium => MEDIUM_DELAYS[medium].title));
	return proposeReplacement(slowMedia, {
		id: 'cable',
		title: names => `Lay an Ethernet cable for ${names}, in place of ${titles}.`,
		keys: line => ({
			...NO_DELAY,
			medium: undefined,
			rate: wiredRate(line),
			reverse: reverseWith(line, NO_DELAY),
		}),
	});
}

/** Returns the rate of the cable that replaces a radio or power line: 1 Gbit/s, or the old rate if that was higher. */
const wiredRate = ({rate = ''}: Line): string => (writtenRateBps(rate) > 1e9 ? rate : '1Gbit');

function proposeFasterLines(design: DesignAsWritten, cables: readonly Cable[]): readonly Repair[] {
	const slow = cables
		.filter(cable => slowMediumOf(design.network, cable) === undefined)
		.filter(({impairment: {aToB, bToA}}) =>
			[aToB, bToA].some(({rateBps}) => (rateBps ?? Infinity) < STORAGE_RATE_BPS),
		);
	return slow.length === 0
		? []
		: [proposeFasterCables({id: 'better-lines:rate', slow, gbit: STORAGE_RATE_BPS / 1e9})];
}

type Line = ReturnType<typeof lineNamed>;

type Replacement = {
	readonly id: string;
	readonly title: (names: string) => string;
	readonly keys: (line: Line) => object;
};

function proposeReplacement(
	cables: readonly Cable[],
	{id, title, keys}: Replacement,
): readonly Repair[] {
	return cables.length === 0
		? []
		: [
				{
					id: `better-lines:${id}`,
					title: title(formatNamesBriefly(cables.map(({id}) => id))),
					suffices: 'cable',
					change: draft =>
						cables
							.map(cable => lineNamed(draft, cable.id))
							.forEach(line => Object.assign(line, keys(line))),
				},
			];
}
