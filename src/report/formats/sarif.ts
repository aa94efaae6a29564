/**
 * SARIF 2.1.0 (OASIS, March 2020): what speaks against the design, at the line of its file, for code scanning. A check
 * without an answer is an open question (`kind: open`), which viewers do not count as a finding, unless it fails the pipeline.
 */
import {sha256} from '@noble/hashes/sha2.js';
import {bytesToHex, utf8ToBytes} from '@noble/hashes/utils.js';
import type {Location, Log, ReportingDescriptor, Result as SarifResult} from 'sarif';
import type {Place} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import {isAccessUnchecked} from '../../judge/scoring/answers/unchecked-access.ts';
import {pipelineOf} from '../../judge/scoring/pipeline.ts';
import type {CheckResult} from '../../judge/scoring/result.types.ts';
import {type Alert, alertsOf} from './_alerts.ts';
import {visibleText} from '../markup.ts';
import {categoryTitle} from '../words.ts';
import type {ReportFormat, ReportInput} from '../report.types.ts';
import {NO_GUEST_NETWORK} from '../../judge/impact/users-summary.ts';

export const sarif: ReportFormat = {
	id: 'sarif',
	fileName: 'design.sarif',
	title: 'Findings at the lines of the design, for code scanning',
	render: input => `${stableJson(logOf(input), 2)}\n`,
};

const OTHER_RULES: readonly ReportingDescriptor[] = [
	{id: 'expectation', shortDescription: {text: 'A scenario’s expectation does not hold'}},
	{id: 'finding', shortDescription: {text: 'Something blocks the design or needs a decision'}},
	{id: 'verdict', shortDescription: {text: 'The design is not shown to be ready'}},
];

function logOf(input: ReportInput): Log {
	const {result} = input;
	const alerts = alertsOf(input);
	const others = OTHER_RULES.filter(({id}) => alerts.some(({rule}) => rule === id));
	const rules = [...result.checks.map(ruleOf), ...others];
	return {
		$schema: 'https://json.schemastore.org/sarif-2.1.0.json',
		version: '2.1.0',
		runs: [
			{
				tool: {driver: {name: 'Ringproof', rules}},
				invocations: [
					{
						commandLine: visibleText(result.command),
						executionSuccessful: true,
						exitCode: pipelineOf(result).exitCode,
						startTimeUtc: result.startedAt,
						...(isAccessUnchecked(result) && {
							toolExecutionNotifications: [{level: 'note', message: {text: NO_GUEST_NETWORK}}],
						}),
					},
				],
				columnKind: 'utf16CodeUnits',
				results: alerts.map(alert =>
					resultOf(
						alert,
						rules.findIndex(({id}) => id === alert.rule),
						result.seed,
					),
				),
			},
		],
	};
}

function ruleOf(check: CheckResult): ReportingDescriptor {
	return {
		id: check.id,
		shortDescription: {text: visibleText(check.title)},
		fullDescription: {text: visibleText(`${check.title}. ${check.source}`)},
		defaultConfiguration: {level: check.gate ? 'error' : 'warning'},
		properties: {tags: [categoryTitle(check.category)], gate: check.gate},
	};
}

function resultOf(alert: Alert, ruleIndex: number, seed: number): SarifResult {
	const {id, rule, level, place, related, evidence} = alert;
	const claim = rule === 'expectation' ? `${id}. ` : '';
	const remedy = alert.remedy === null ? '' : ` Remedy: ${alert.remedy}`;
	const hash = bytesToHex(sha256(utf8ToBytes(`${place.file} ${id}`))).slice(0, 16);
	return {
		ruleId: rule,
		ruleIndex,
		...(level === 'open' ? {kind: 'open', level: 'none'} : {kind: 'fail', level}),
		message: {text: messageText(claim + alert.reason + remedy)},
		locations: [locationOf(place)],
		...(related.length > 0 && {relatedLocations: related.map(locationOf)}),
		// An alert stays the same when its line or figures change. GitHub reads only the second key.
		partialFingerprints: {checkId: visibleText(id), primaryLocationLineHash: `${hash}:1`},
		properties: {evidence, seed},
	};
}

/** In a message, `[text](address)` is a link and `{0}` a placeholder (sections 3.11.5 and 3.11.6). */
const messageText = (text: string): string =>
	visibleText(text)
		.replaceAll(/[\\[\]]/g, String.raw`\$&`)
		.replaceAll(/\{\d+\}/g, '{$&}');

function locationOf({file, line, column}: Place): Location {
	return {
		physicalLocation: {
			artifactLocation: {uri: uriOf(file)},
			region: {startLine: line, startColumn: column},
		},
	};
}

/** Returns a file's URI. Relative paths stay relative, so that they are looked up in the repository. */
function uriOf(file: string): string {
	const encoded = visibleText(file).split('/').map(encodeURIComponent).join('/');
	if (/^[A-Za-z]:\//.test(file)) return `file:///${encoded.replace('%3A', ':')}`;
	return file.startsWith('/') ? `file://${encoded}` : encoded;
}
