/** Writes the title of `second-switch`: all that it takes to add a second switch, or to cable servers to one that the design has. */
import {uniq} from 'es-toolkit/array';
import {intersects, maxOf} from '../../../core/lists.ts';
import {groupBy} from '../../../core/group-by.ts';
import {formatRateBps} from '../../../core/quantity-text.ts';
import {joined, oneOrMany} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {writtenCablesAndUplinks} from '../../../model/edit/spec.ts';
import {bondOf, cablesToMove, type SecondLeg} from './_bond.ts';
import {findMovableLine, isSwitch} from './_cabling.ts';
import type {DesignAsWritten} from '../_change.ts';
import {movesText, portsText, serversText, switchText} from '../_names.ts';
import {switchRateBps} from '../_new-parts.ts';
import {switchRate} from '../../../model/edit/speeds.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {listEntries, writtenRateBps} from '../_sections.ts';
import {joinSentences} from '../../checks/_sentences.ts';

/** A switch that is bought to stand beside a present one. */
export type NewPartnerSwitch = {
	/** The switch that gets a second one. */
	readonly old: string;
	readonly name: string;
	readonly join: keyof typeof JOINS;
	/** Whether the old switch has trunks or uplinks, which the new one gets too. */
	readonly hasUplinks: boolean;
	/** Whether the old switch has lines to a provider that the new one does not get. */
	readonly sparesUplinks: boolean;
	readonly needsRstp: boolean;
};

type SecondSwitchWork = {
	readonly newSwitches: readonly NewPartnerSwitch[];
	readonly legs: readonly SecondLeg[];
	/** The aggregating bonds that become active-backup. */
	readonly splitBonds: readonly {readonly server: string; readonly nic: string}[];
	/** The switches at which the design has users, who then have to be at the new one too. */
	readonly userSwitches: readonly string[];
	/** The pairs of switches between which no new line is laid. */
	readonly sparedLines: readonly (readonly [string, string])[];
	/** Whether users come in over a cable that the design does not show, and need a second one. */
	readonly hasUserCable: boolean;
};

const JOINS = {
	lag: (old: string) => `joined to ${old} by a two-cable LAG`,
	cable: (old: string) => `joined to ${old} by one cable`,
	mlag: (old: string) => `joined to ${old} as an MLAG peer by two cables`,
};

export function secondSwitchText(
	design: DesignAsWritten,
	{newSwitches, legs, splitBonds, sparedLines, userSwitches, hasUserCable}: SecondSwitchWork,
	after: DesignSpec,
): string {
	const {spec, network} = design;
	const added = legs.filter(leg => cablesToMove(spec, leg).length === 0);
	const targetOf = ({to}: SecondLeg): string => (isSwitch(spec, to) ? switchText(design, to) : '');
	const bonds = groupBy(
		added.filter(({portals}) => portals === undefined),
		leg => {
			const target = targetOf(leg);
			const cable = `with a second cable${target === '' ? '' : ` to ${target}`}`;
			const isToNewSwitch = target === '' && !leg.to.includes('.');
			return `${isToNewSwitch ? 'across both' : cable} (${modeOf(after, leg)})`;
		},
	);
	const moves = legs.flatMap(leg =>
		cablesToMove(spec, leg).map(lead => ({lead, target: targetOf(leg) || 'the new one'})),
	);
	const portals = groupBy(
		added.filter(leg => leg.portals !== undefined),
		targetOf,
	);
	return joinSentences(
		newSwitches.length > 0 && describeNewSwitches(after, newSwitches),
		describeMovedLines(spec, sparedLines),
		splitBonds.length > 0 && `Run ${portsText(network, splitBonds)} as active-backup.`,
		moves.length > 0 && movesText(network, moves),
		...[...bonds].map(([how, bondLegs]) => `Bond ${portsText(network, bondLegs)} ${how}.`),
		...[...portals].map(([target, portalLegs]) => {
			const servers = portalLegs.map(({server}) => server);
			return `Give ${serversText(network, servers)} ${target === '' ? 'a port on each of the two switches' : `a second port, on ${target}`}.`;
		}),
		describeRoute(spec, [
			...newSwitches.flatMap(({old, hasUplinks}) => (hasUplinks ? old : [])),
			...added.map(({server, nic}) => `${server}.${nic}`),
		]),
		(hasUserCable || userSwitches.length > 0) && describeUsersUplink(userSwitches),
		describeLinesLeftOut(spec, {newSwitches, sparedLines}),
	);
}

/** The edit puts no new cable into the shared risks of the present ones at these ends, such as a duct, so the step has to ask for that. */
function describeRoute(spec: DesignSpec, ends: readonly string[]): string | false {
	const present = writtenCablesAndUplinks(spec)
		.filter(line => intersects(line.ends, ends))
		.map(({name}) => name);
	const risks = listEntries(spec.sharedRisks).flatMap(([name, {cables = []}]) =>
		intersects(cables, present) ? name : [],
	);
	return (
		risks.length > 0 &&
		`Lay the new cables outside the shared ${oneOrMany(risks, 'risk', 'risks')} ${formatNamesBriefly(risks)}.`
	);
}

function describeUsersUplink(switches: readonly string[]): string {
	const move = `, and move users who are plugged into ${formatNamesBriefly(switches)} behind it`;
	return `Connect the users’ uplink to both switches${switches.length > 0 ? move : ''}.`;
}

export const describeUsersLeft = (switches: readonly string[]): string =>
	`Users who stay plugged into ${formatNamesBriefly(switches)} still lose every guest if ${oneOrMany(switches, 'it', 'their switch')} fails.`;

function describeMovedLines(
	spec: DesignSpec,
	pairs: SecondSwitchWork['sparedLines'],
): string | false {
	const moved = pairs.flatMap(pair => findMovableLine(spec, pair)?.name ?? []);
	return (
		moved.length > 0 &&
		`Move the present line ${formatNamesBriefly(moved)} over, instead of laying a new one.`
	);
}

function describeLinesLeftOut(
	spec: DesignSpec,
	{newSwitches, sparedLines}: Pick<SecondSwitchWork, 'newSwitches' | 'sparedLines'>,
): string | false {
	const lines = [
		...sparedLines
			.filter(pair => findMovableLine(spec, pair) === undefined)
			.map(pair => `between ${formatNamesBriefly(pair)}`),
		...newSwitches.flatMap(({old, sparesUplinks}) =>
			sparesUplinks ? `from ${old} to its provider` : [],
		),
	];
	return lines.length > 0 && `This step needs no second line ${lines.join(', or ')}.`;
}

function modeOf(spec: DesignSpec, {server, nic}: SecondLeg): string {
	const mode = bondOf(spec, server, nic)?.mode ?? 'active-backup';
	return mode === '802.3ad' ? 'LACP' : mode;
}

function describeNewSwitches(after: DesignSpec, newSwitches: readonly NewPartnerSwitch[]): string {
	const sentences = [...groupBy(newSwitches, ({join}) => join)].map(([join, sameJoin]) => {
		const [rateBps = 0, ...otherRates] = uniq(
			sameJoin.map(({name}) => writtenRateBps(switchRate(after, [name]))),
		);
		const speed = otherRates.length === 0 && rateBps > 0 ? ` of ${formatRateBps(rateBps)}` : '';
		const oldNames = formatNamesBriefly(sameJoin.map(({old}) => old));
		const place = sameJoin.length === 1 ? '' : ` beside each of ${oldNames}`;
		const fastestBps = maxOf(sameJoin.map(({name}) => switchRateBps(after, name)));
		const uplinkSpeed =
			speed !== '' && fastestBps > rateBps ? ` (${formatRateBps(fastestBps)})` : '';
		const extras = [
			...(sameJoin.some(({hasUplinks}) => hasUplinks) ? [`the same uplinks${uplinkSpeed}`] : []),
			...(sameJoin.some(({needsRstp}) => needsRstp) ? ['RSTP'] : []),
		];
		const rest = extras.length === 0 ? '' : `, with ${joined(extras)}`;
		return `Add a second switch${speed}${place}, ${JOINS[join](oneOrMany(sameJoin, oldNames, 'it'))}${rest}.`;
	});
	return sentences.join(' ');
}
