/** Reads a design's file once, so that the text that is compiled is also the one that a run saves. */
import type {Design} from '../../app/design/design.ts';
import {invalid} from '../../core/errors.ts';
import {visibleLine} from '../../core/visible.ts';
import {readYaml} from '../../core/yaml.ts';
import type {Terminal} from '../text/terminal.ts';
import {documentKind} from '../../engines/scenario/document-kind.ts';
import {readInput} from '../../core/files/read.ts';
import {withSlashes} from '../../core/files/windows.ts';
import {loadNetwork} from '../../app/design/load-network.ts';
import {withRttGate} from '../../model/network/rtt-gate.ts';

/** @throws RingproofError (65) with every mistake of the file */
export async function readDesign(
	path: string,
	maxRttMs?: number,
	settings?: readonly string[],
): Promise<Design> {
	const written = await readAsWritten(path);
	const design =
		settings === undefined
			? written
			: (await import('../../app/design/settings.ts')).withSettings(written, settings);
	return {...design, network: withRttGate(design.network, maxRttMs)};
}

async function readAsWritten(path: string): Promise<Design> {
	const file = withSlashes(path);
	const text = await readInput(file, 'design');
	try {
		return {file, text, network: loadNetwork(text, file)};
	} catch (error) {
		if (documentKind(text) !== 'scenario') {
			throw error;
		}
		throw invalid(
			'not-a-design',
			`${file} is a scenario, not a design.`,
			'Run it on a design: `ringproof prove DESIGN --scenario SCENARIO`.',
		);
	}
}

/** Says how the design's doubtful values were read, and returns the design. */
export function withNotesShown(design: Design, terminal: Terminal): Design {
	const {file, text} = design;
	for (const [line, note] of readYaml(text, file).notes) {
		terminal.err(visibleLine(`${file}:${line}: note: ${note}`));
	}
	return design;
}
