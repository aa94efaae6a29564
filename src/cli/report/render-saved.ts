/** Renders what `report` was given: a saved run, or the answer of a what-if. */
import {usage} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import {REPORT_FORMATS} from '../../report/index.ts';
import {terminalSummary} from '../../report/terminal.ts';
import {whatIfText} from '../../report/what-if.ts';
import {withExploration} from '../runs/read-exploration.ts';
import {readRun} from '../runs/read-run.ts';
import {readWhatIf} from '../runs/read-what-if.ts';

type Wanted = {
	readonly format: string;
	readonly exploration: string | undefined;
	readonly screen: {readonly width: number; readonly colour: boolean; readonly verbose: boolean};
};

export async function renderSaved(
	path: string,
	{format, exploration, screen}: Wanted,
): Promise<string> {
	const whatIf = await readWhatIf(path);
	if (whatIf === null) {
		const kept = await readRun(path);
		const input = exploration === undefined ? kept : await withExploration(kept, exploration);
		const chosen = REPORT_FORMATS.find(({id}) => id === format);
		return chosen?.render(input) ?? terminalSummary(input.result, {...screen, reportPath: null});
	}
	if (format === 'terminal') return `${whatIfText(whatIf.network, whatIf.answer, screen)}\n`;
	if (format === 'json') return `${stableJson(whatIf.answer, 2)}\n`;
	throw usage(
		'usage',
		`${path} is the answer of a what-if, which has only the formats terminal and json.`,
		'For the others, save its run with `ringproof what-if --out`, and name that folder.',
	);
}
