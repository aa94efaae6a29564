/** Writes measured pings and link speeds into a design's text. What was not measured stays as it is. */
import {groupBy} from '../../core/group-by.ts';
import {minOf} from '../../core/lists.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {editDesignData} from '../../model/edit/edit-design.ts';
import type {Network} from '../../model/network/network.types.ts';
import {answersOf} from '../../operations/acceptance/match.ts';
import type {Measured} from '../../operations/acceptance/measure.ts';
import {pingIn, roundTripPing, samplesOf} from '../../operations/acceptance/read/pings.ts';
import {measurementsOf, putPings, type SentRun} from '../../operations/pings/entries.ts';

export function withMeasurements(text: string, measured: Measured): string {
	const {network} = measured;
	const ratesBps = speedsOf(measured);
	return editDesignData(text, spec => {
		putPings(spec, network, measurementsOf(network, runsOf(measured)).measurements);
		for (const [id, cable] of Object.entries(spec.cables ?? {})) {
			const rateBps = ratesBps.get(id);
			if (rateBps !== undefined) {
				cable.rate = rateBps < 1e9 ? `${rateBps / 1e6}Mbit` : `${rateBps / 1e9}Gbit`;
				delete cable.reverse?.rate;
			}
		}
		confirmSpeeds(spec, network, ratesBps);
	});
}

const runsOf = ({pairs, pinged, network}: Measured): readonly SentRun[] =>
	pairs.flatMap(pair => {
		const ping = pingIn(answersOf(pinged, pair.from), roundTripPing(pair, samplesOf(network)));
		return ping === undefined
			? []
			: {from: pair.from.server.id, run: ping.run, source: 'ringproof audit --measure'};
	});

/** Returns the measured speed of each cable. Uplinks are left out, because their rate is set by a contract and not by the NIC. */
function speedsOf({nics}: Measured): ReadonlyMap<string, number> {
	const read = nics.flatMap(({cable, node, name}) => {
		const speed = node.machine?.facts.speeds.find(speed => speed.nic === name);
		return speed === undefined || cable.kind === 'uplink'
			? []
			: {id: cable.id, bps: speed.megabits * 1e6};
	});
	return new Map(
		[...groupBy(read, ({id}) => id)].map(([id, ends]) => [id, minOf(ends.map(({bps}) => bps))]),
	);
}

/** Takes the measured cables off the list of those whose speed `init` guessed, and marks that guess as confirmed once none is left. */
function confirmSpeeds(
	{unconfirmed = []}: DesignSpec,
	{guesses}: Network,
	known: ReadonlyMap<string, number>,
): void {
	const cables = guesses['cable-rate'].filter(id => !known.has(id));
	for (const entry of unconfirmed) {
		if (entry.assumption === 'cable-rate' && entry.confirmed !== true) {
			Object.assign(entry, cables.length === 0 ? {confirmed: true} : {cables});
		}
	}
}
