/** Where the figures come from, and the command that repeats the run. */
import {uniq} from 'es-toolkit/array';
import {formatDurationMs} from '../../core/units.ts';
import {daemonsIn} from '../../model/network/queries/daemons-in.ts';
import {EVIDENCE_MEANINGS, valueEntries} from '../words.ts';
import {commands, facts, list, section} from '../document/blocks.ts';
import type {SectionBlock} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';

/** How many notes are shown. The rest are in the histories. */
const NOTES_MAX = 40;

export function provenanceSection({result, network, runs}: ReportInput): SectionBlock {
	const {design, engine, command, seed, durationMs} = result;
	const versions = valueEntries(engine.versions)
		.filter(([name]) => daemonsIn(network)[name] !== false)
		.map(pair => pair.join(' '));
	const run = `It took ${formatDurationMs(durationMs)}. The same design and seed ${seed} inject the same faults in the same places.`;
	// The engine's notes report how late the lab delivered packets, and which processes died unexpectedly.
	const inLab = runs.filter(({evidence}) => evidence === 'measured');
	const notes = inLab.flatMap(({title, events}) =>
		uniq(
			events.flatMap(event => (event.kind === 'note' ? `${event.text} \`${event.topic}\`` : [])),
		).map(text => ({label: title, text})),
	);
	const about = facts([
		{label: 'Evidence', text: evidenceText(result)},
		{label: 'Run', text: runs.length === 0 ? '' : run},
		{label: 'Versions', text: versions.join(', ')},
	]);
	return {
		...section(
			'Reproduce',
			commands([command]),
			facts([
				{label: 'Design', text: `${design.file}, SHA-256 \`${design.sha256}\``},
				{label: 'Ringproof', text: engine.versions['ringproof'] ?? ''},
			]),
			{...section('About this run', about), role: 'folded'},
			{...section('Notes from the lab', list(notes, NOTES_MAX)), role: 'folded'},
		),
		id: 'repeat',
	};
}

function evidenceText({engine, scenarios}: ReportInput['result']): string {
	const hasRuns = (kind: string): boolean => scenarios.some(({evidence}) => evidence === kind);
	return hasRuns('measured') && hasRuns('simulated')
		? 'Partly run in the lab, which ran the real daemons and emulated the design’s delays, and partly simulated. Each result says which.'
		: EVIDENCE_MEANINGS[engine.evidence];
}
