/** How often a failure domain fails: the part's own figure, or else the design's figure for its kind, or else the tool's assumption. */
import {bug} from '../../../core/errors.ts';
import {type DocumentPath, formatPath} from '../../../core/places.ts';
import {parseDurationMs} from '../../../core/units.ts';
import type {DesignSpec} from '../../design/design.types.ts';
import {RELIABILITY_PRESETS, type ReliabilityKind} from '../../design/presets/reliability.ts';
import {failureKind, nameInId} from '../failure-ids.ts';
import type {Reliability} from '../network.types.ts';
import {entryAt, reportMistake, type Compilation} from './compilation.ts';

type Written = NonNullable<DesignSpec['reliability']>[ReliabilityKind];

type Place = {
	/** The part of the document that names such things. */
	readonly part:
		| 'servers'
		| 'switches'
		| 'cables'
		| 'uplinks'
		| 'providers'
		| 'sites'
		| 'overlays'
		| 'power'
		| 'sharedRisks';
	/** `null`: there is no figure for the kind as a whole. */
	readonly kind: ReliabilityKind | null;
};

/** The section of the design that has a failure domain, by the first word of its id. */
const PLACES: Readonly<Record<string, Place>> = {
	server: {part: 'servers', kind: 'server'},
	switch: {part: 'switches', kind: 'switch'},
	cable: {part: 'cables', kind: 'cable'},
	uplink: {part: 'uplinks', kind: 'uplink'},
	provider: {part: 'providers', kind: 'provider'},
	site: {part: 'sites', kind: 'site'},
	'overlay-server': {part: 'overlays', kind: 'overlay'},
	'shared-risk': {part: 'sharedRisks', kind: null},
};

export function reliabilityOf(compilation: Compilation, domainId: string): Reliability | null {
	const {spec} = compilation;
	const word = failureKind({id: domainId});
	const name = nameInId({id: domainId});
	const place =
		placeNamed(spec, word, name) ?? bug(`No figures for the failure domain ${domainId}.`);
	const {part, kind} = place;
	const things: Readonly<Record<string, {reliability?: Written}>> = spec[part] ?? {};
	const path = [part, name, 'reliability'];
	return (
		read(compilation, entryAt(things, name)?.reliability, path) ??
		(kind && read(compilation, spec.reliability?.[kind], ['reliability', kind])) ??
		(kind && RELIABILITY_PRESETS[kind])
	);
}

function placeNamed(spec: DesignSpec, word: string, name: string): Place | undefined {
	const isFeed = word === 'shared-risk' && entryAt(spec.power, name) !== undefined;
	return isFeed ? {part: 'power', kind: null} : entryAt(PLACES, word);
}

/** Returns `null` if no figures are written there, or if they are invalid. Invalid ones are reported. */
function read(compilation: Compilation, written: Written, path: DocumentPath): Reliability | null {
	if (written === undefined) {
		return null;
	}
	const mtbfMs = parseDurationMs(written.mtbf) ?? 0;
	const place = [...path, 'mtbf'];
	if (mtbfMs === 0) {
		// The figure for a kind is read again for each part of that kind, but a mistake in it is reported only once.
		const isReported = compilation.problems.some(
			problem => formatPath(problem.path) === formatPath(place),
		);
		if (isReported) {
			return null;
		}
		reportMistake(compilation, place, {
			code: 'reliability-without-time',
			message: 'A mean time between failures of 0 is no time in which anything works.',
			remedy: 'Write the mean time from a repair to the next failure, such as `20000h`.',
		});
		return null;
	}
	return {mtbfMs, mttrMs: parseDurationMs(written.mttr) ?? 0, source: 'the design'};
}
