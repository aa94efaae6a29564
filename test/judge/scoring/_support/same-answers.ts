/** Every format shows the same answers, word for word, and the details show the findings behind them. */
import {listTellings} from '../../../report/_support/whole-table.ts';
import {report} from '../../../../src/app/index.ts';
import type {ReportInput} from '../../../../src/report/report.types.ts';
import {terminalSummary} from '../../../../src/report/terminal.ts';
import {TONE_MARKS} from '../../../../src/report/words.ts';
import {prepareResultForPage} from '../../../../src/studio/play/assessment.ts';
import {answersAboveTable, leadingAnswersOf} from '../../../../src/report/summary/answers.ts';

/** Leaves the letters and digits, which no format wraps, escapes or marks up. */
const bare = (text: string): string =>
	text
		.replaceAll(/<\/?(?:a|code|bdi|span|strong|wbr)\b[^>]*>|&#?\w+;|%0A/g, '')
		.replaceAll(/[^\p{L}\p{N}]/gu, '');

export async function differingFormats(run: ReportInput): Promise<readonly string[]> {
	const {result} = run;
	const screen = terminalSummary(result, {width: 80, colour: false, reportPath: null});
	const verbose = terminalSummary(result, {
		width: 80,
		colour: false,
		reportPath: null,
		verbose: true,
	});
	const formats: Record<string, string> = {
		screen,
		verbose,
		studio: prepareResultForPage(result)
			.answers.map(({text}) => text)
			.join(' '),
	};
	for (const format of ['html', 'markdown', 'junit', 'github'] as const) {
		formats[format] = await report(run, format);
	}
	const answers = Object.entries(result.answers).flatMap(([name, answer]) =>
		answer === undefined ? [] : {name, ...answer},
	);
	const findings = result.findings.filter(({id}) => id !== 'untested');
	const causes = answersAboveTable(result).map(({cause}) => cause);
	const differing = leadingAnswersOf(result).flatMap(({label, tone, word, text}, index) => [
		...Object.entries(formats).flatMap(([format, shown]) =>
			bare(shown).includes(bare(format === 'screen' ? label + word + (causes[index] ?? '') : text))
				? []
				: `${format} lacks the answer on ${label}: ${text}`,
		),
		...(screen.includes(`${TONE_MARKS[tone]} ${label}`)
			? []
			: [`the screen has another mark for ${label}`]),
	]);
	const hidden = answers.flatMap(({name, findings: ids}) =>
		findings
			.filter(({id, state}) => ids.includes(id) && state !== 'accepted')
			.filter(
				finding => !listTellings(finding, result).some(text => bare(verbose).includes(bare(text))),
			)
			.map(({id}) => `the details hide ${id}, which is behind ${name}`),
	);
	return [...differing, ...hidden];
}
